package io.coordination.causal;

/**
 * How one vector clock relates to another.
 *
 * <p>Source: C. Fidge, "Timestamps in message-passing systems that preserve the partial ordering", 1988; F. Mattern,
 * "Virtual time and global states of distributed systems", 1989.
 */
public enum ClockOrder {
    /** This clock happens before the other: no entry is larger, and at least one is smaller. */
    BEFORE,
    /** The other clock happens before this one. */
    AFTER,
    /** All entries are equal. */
    EQUAL,
    /** Neither clock happens before the other. */
    CONCURRENT;

    static ClockOrder of(boolean hasSmallerEntry, boolean hasLargerEntry) {
        if (hasSmallerEntry) {
            return hasLargerEntry ? CONCURRENT : BEFORE;
        }
        return hasLargerEntry ? AFTER : EQUAL;
    }

    /** {@return the same relation from the perspective of the other clock} */
    public ClockOrder reversed() {
        return switch (this) {
            case BEFORE -> AFTER;
            case AFTER -> BEFORE;
            case EQUAL, CONCURRENT -> this;
        };
    }
}
