package io.coordination.lock;

/** The effect of a lost lease on the body. Loss listeners are called in either case. */
public enum OnLost {
    /**
     * The body keeps running. When it ends, {@link LeaseLostException} is thrown and a transaction under the lock is
     * not committed.
     */
    REPORT,
    /** Like {@link #REPORT}, but the thread that runs the body is also interrupted immediately. */
    INTERRUPT
}
