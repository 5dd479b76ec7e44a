package io.coordination.annotation;

/** The policy for a call whose lock cannot be acquired because another caller holds it. */
public enum WhenBusy {
    /** The call fails with {@link io.coordination.lock.LockNotAcquiredException}. */
    FAIL,
    /** The method is skipped, and the call returns without a result. */
    SKIP
}
