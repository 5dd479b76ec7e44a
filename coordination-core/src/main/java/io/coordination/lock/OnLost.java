package io.coordination.lock;

/** The effect of a lost lease on the code that runs under it. Loss listeners are called in either case. */
public enum OnLost {
    /**
     * The code keeps running. When it ends, {@link LeaseLostException} is thrown and a transaction under the lock is
     * not committed.
     */
    REPORT,
    /** Like {@link #REPORT}, but the thread that runs the code is also interrupted immediately. */
    INTERRUPT
}
