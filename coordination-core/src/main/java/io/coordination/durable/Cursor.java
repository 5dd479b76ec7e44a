package io.coordination.durable;

import io.coordination.Internal;

/**
 * A position in the log of a topic, and its owner.
 *
 * @param listener the listener name; empty for the cursors of the topic itself
 * @param node the node id; empty unless the cursor belongs to an instance
 * @param seenAt for an instance, the time of its last heartbeat; otherwise the time at which the cursor was created or
 *     registered
 * @hidden
 */
@Internal
public record Cursor(Kind kind, String topic, String listener, String node, long position, long seenAt) {

    /** @hidden */
    public enum Kind {
        /** The last position that was assigned. */
        HEAD,
        /**
         * The start of the log: messages up to this position may be deleted. The first listener of a topic starts after
         * it.
         */
        START,
        /**
         * A listener that runs on each instance. Every message up to this position has been handled by at least one
         * instance.
         */
        EACH,
        /**
         * A listener that runs once per application. Every message up to this position has been handled or has a
         * pending {@linkplain Deliveries delivery}.
         */
        ONCE,
        /** One instance of a listener that runs on each instance. */
        READER,
        /** One instance of a listener that runs once per application. Its position is not used. */
        WORKER,
        /** The pause of a listener. Its node is who has set it, and its time is when. */
        PAUSE,
        /** One instance, with an empty listener. Release 0.6 pauses a listener only if its instances have one. */
        PAUSABLE
    }

    /** {@return whether this cursor belongs to a listener as a whole} */
    public boolean isListener() {
        return kind == Kind.EACH || kind == Kind.ONCE;
    }

    /** {@return whether this cursor belongs to a listener on one instance} */
    public boolean isInstance() {
        return kind == Kind.READER || kind == Kind.WORKER;
    }

    /** {@return whether this cursor is stored apart from the positions, in the scope of pauses} */
    public boolean isAboutPauses() {
        return kind == Kind.PAUSE || kind == Kind.PAUSABLE;
    }

    boolean hasHeartbeat() {
        return isInstance() || kind == Kind.PAUSABLE;
    }

    Cursor withPosition(long newPosition) {
        return new Cursor(kind, topic, listener, node, newPosition, seenAt);
    }
}
