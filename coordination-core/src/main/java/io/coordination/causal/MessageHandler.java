package io.coordination.causal;

/** Handles the messages of a topic. */
@FunctionalInterface
public interface MessageHandler<T> {

    /**
     * Handles one message. If this method throws, the message is redelivered and dependent messages wait.
     *
     * <p>Called on the synchronizer's executor, one call at a time unless the subscriber allows concurrency. The method
     * may block and may publish. It is interrupted if it runs longer than {@link SubscriberOptions#timeout}.
     */
    void handle(ReceivedMessage<T> message) throws Exception;
}
