package io.coordination.lock;

/** The effect of a lost lease on the body. Callbacks come in any case. */
public enum OnLost {
    /** The body runs on; when it ends, {@link LeaseLostException} is thrown and a transaction under the lock is not committed. */
    REPORT,
    /** As {@link #REPORT}, and the thread of the body is interrupted at once. */
    INTERRUPT
}
