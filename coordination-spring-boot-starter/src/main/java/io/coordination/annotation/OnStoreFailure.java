package io.coordination.annotation;

/** The policy for a call whose lock cannot be acquired because the store is unavailable, strictest first. */
public enum OnStoreFailure {
    /** The call fails with {@link io.coordination.lock.LockNotAcquiredException}. */
    FAIL,
    /** The method is skipped, and the call returns without a result. */
    SKIP,
    /**
     * The method runs without its lock, and a warning is logged. Intended for work that must be done and is safe to run
     * concurrently.
     */
    PROCEED
}
