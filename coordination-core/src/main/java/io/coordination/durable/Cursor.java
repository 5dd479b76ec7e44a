package io.coordination.durable;

/**
 * A position in the log of a topic, and who holds it.
 *
 * @param listener empty for the cursors of the topic itself
 * @param node empty unless the cursor is that of an instance
 * @param seenAt the last heartbeat of an instance; otherwise when the cursor was created or registered
 */
public record Cursor(Kind kind, String topic, String listener, String node, long position, long seenAt) {

    public enum Kind {
        /** The last position that was given. */
        HEAD,
        /** Messages up to here may be deleted. The first listener of a topic begins after it. */
        START,
        /** A listener that runs on each instance: some instance has handled each message up to here. */
        EACH,
        /** A listener that runs once for the application: each message up to here is handled, or has a delivery. */
        ONCE,
        /** One instance of a listener that runs on each. */
        READER,
        /** One instance of a listener that runs once. Its position means nothing. */
        WORKER
    }

    /** {@return whether this is the cursor of a listener name} */
    public boolean isListener() {
        return kind == Kind.EACH || kind == Kind.ONCE;
    }

    /** {@return whether this is the cursor of a listener on one instance} */
    public boolean isInstance() {
        return kind == Kind.READER || kind == Kind.WORKER;
    }

    Cursor at(long newPosition) {
        return new Cursor(kind, topic, listener, node, newPosition, seenAt);
    }
}
