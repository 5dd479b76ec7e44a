package io.coordination.channel;

import io.coordination.ProcessId;
import java.util.List;
import java.util.function.Consumer;

/**
 * Carries messages between the processes of a cluster. A message may be lost, may come twice after a link broke, and may overtake messages
 * of another lane. Within one lane of one link the order is kept.
 *
 * <p>Threads: any. Blocking: never. Failure: a message that cannot be sent is lost, and counted.
 */
public interface Channel {

    /** {@return whether the message was taken: the node is linked, and the lane has room} It may still be lost. */
    boolean send(String node, Lane lane, Destination destination, Body body);

    /**
     * Sets the receiver of messages for a destination.
     *
     * @throws IllegalStateException if there is one already
     */
    void receive(Destination destination, Receiver receiver);

    /**
     * {@return whether a linked node had a receiver for a destination when its link opened} Without one it warns of a message. Releases 0.1 and 0.2 do not name their
     * receivers, so ask only for a destination that they do not have. By default true.
     */
    default boolean hasReceiver(String node, Destination destination) {
        return true;
    }

    /** Tells the watcher of each change of a member from now on, one after another. It must not block or throw. */
    Subscription watch(Consumer<? super MemberChange> watcher);

    /** {@return the other nodes that are configured or have been linked of late, by node id} */
    List<Member> members();

    /** {@return whether members are discovered} Then a process without members is alone, and need not wait for others. */
    default boolean discovers() {
        return false;
    }

    /**
     * {@return whether this process has looked for the other nodes, and none seems to run} It is false while a link is open or is being opened, and by default.
     * Takes no lock.
     */
    default boolean isAlone() {
        return false;
    }

    /**
     * Takes messages.
     *
     * <p>Threads: one at a time for each linked process, different ones at once. Must not block.
     */
    @FunctionalInterface
    interface Receiver {

        /** Takes a message. If it throws {@link MalformedMessageException}, that is counted, and the message is dropped. */
        void received(ProcessId from, Body body) throws MalformedMessageException;
    }

    /** Takes all messages that came at once in one call, which can be faster. */
    interface BulkReceiver extends Receiver {

        /** Takes messages, in their order, and passes on the errors of malformed ones. */
        void received(ProcessId from, List<Body> bodies, Consumer<? super MalformedMessageException> malformed);
    }

    @FunctionalInterface
    interface Subscription extends AutoCloseable {

        @Override
        void close();
    }
}
