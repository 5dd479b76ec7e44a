package io.coordination.causal;

/** Handles the messages of a topic. */
@FunctionalInterface
public interface MessageHandler<T> {

    /**
     * Handles one message. After an exception the message is given again, and messages that depend on it wait.
     *
     * <p>Threads: those of the synchronizer's executor; one call at a time, unless the subscriber allows more. May block, and may
     * publish. Is interrupted if it takes longer than {@link SubscriberOptions#timeout}.
     */
    void handle(ReceivedMessage<T> message) throws Exception;
}
