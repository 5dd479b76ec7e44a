package io.coordination.channel;

import io.coordination.ProcessId;
import java.util.List;
import java.util.function.Consumer;

/**
 * Transports messages between the processes of a cluster. A message may be lost, may be duplicated after a link breaks,
 * and may overtake messages in another lane. Order is preserved within one lane of one link.
 *
 * <p>Thread-safe and non-blocking. A message that cannot be sent is dropped and counted.
 */
public interface Channel {

    /**
     * {@return whether the message was accepted, which requires a link to the instance and capacity in the lane} An
     * accepted message may still be lost.
     */
    boolean send(String node, Lane lane, Destination destination, Body body);

    /**
     * Registers the receiver of messages for a destination.
     *
     * @throws IllegalStateException if the destination already has a receiver
     */
    void receive(Destination destination, Receiver receiver);

    /**
     * {@return whether a linked instance had a receiver for a destination when its link opened} An instance logs a
     * warning if it has no receiver for a message. The default implementation returns true.
     */
    default boolean hasReceiver(String node, Destination destination) {
        return true;
    }

    /**
     * Notifies the watcher of all subsequent member changes, one at a time. The watcher must not block or throw
     * exceptions.
     */
    Subscription watch(Consumer<? super MemberChange> watcher);

    /** {@return the other instances that are configured or were linked recently, sorted by node id} */
    List<Member> members();

    /**
     * {@return whether members are discovered at runtime rather than configured} If so, an instance without members is
     * the only one and need not wait for others.
     */
    default boolean discovers() {
        return false;
    }

    /**
     * {@return whether this instance has searched for other instances and none appears to be running} Returns false
     * while a link is open or opening, and by default. Does not acquire any lock.
     */
    default boolean isAlone() {
        return false;
    }

    /**
     * Receives messages.
     *
     * <p>Calls are sequential for each linked process, but may be concurrent for different processes. Implementations
     * must not block.
     */
    @FunctionalInterface
    interface Receiver {

        /**
         * Receives a message. If this method throws {@link MalformedMessageException}, the failure is counted and the
         * message is dropped.
         */
        void received(ProcessId from, Body body) throws MalformedMessageException;
    }

    /** Receives all messages that arrived together in a single call, which can be faster. */
    interface BulkReceiver extends Receiver {

        /** Receives messages in order, and reports each malformed message to the given callback. */
        void received(ProcessId from, List<Body> bodies, Consumer<? super MalformedMessageException> malformed);
    }

    @FunctionalInterface
    interface Subscription extends AutoCloseable {

        @Override
        void close();
    }
}
