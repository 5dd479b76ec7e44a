package io.coordination.causal;

import java.util.List;

/** The result of passing a message to a {@link VectorClockManager}. */
public sealed interface Reception<M> {

    /** The message can be handled, along with any messages that were waiting for it. The list is in causal order. */
    record Deliverable<M>(List<M> messages) implements Reception<M> {

        public Deliverable {
            messages = List.copyOf(messages);
        }
    }

    /** The message is held back until the given causally earlier message from another member can be handled. */
    record Buffered<M>(String member, long number) implements Reception<M> {}

    /** The message was already received. */
    record Duplicate<M>() implements Reception<M> {}

    /** The message was not accepted, and may be passed in again. */
    record Refused<M>(Why why) implements Reception<M> {}

    enum Why {
        /** Too many messages are held back. */
        NO_ROOM,
        /** The sender is unknown or has left, or the message's vector clock names a member that was never known. */
        UNKNOWN_MEMBER,
        /**
         * The message's vector clock does not count the message itself, or counts messages that this member has not
         * sent.
         */
        IMPOSSIBLE
    }
}
