package io.coordination.causal;

import java.util.List;

/** The result of giving a message to a {@link VectorClockManager}. */
public sealed interface Reception<M> {

    /** The message may be handled, and so may others that waited for it. The list is in causal order. */
    record Deliverable<M>(List<M> messages) implements Reception<M> {

        public Deliverable {
            messages = List.copyOf(messages);
        }
    }

    /** The message is held back until this one of another member, which happened before it, may be handled. */
    record Buffered<M>(String member, long number) implements Reception<M> {}

    /** The message came before. */
    record Duplicate<M>() implements Reception<M> {}

    /** The message was not taken, and may be handed over again. */
    record Refused<M>(Why why) implements Reception<M> {}

    enum Why {
        /** Too many messages are held back. */
        NO_ROOM,
        /** Its sender is unknown or has left, or its stamp names a member that was never known. */
        UNKNOWN_MEMBER,
        /** Its stamp does not count the message itself, or counts messages that this member has not sent. */
        IMPOSSIBLE
    }
}
