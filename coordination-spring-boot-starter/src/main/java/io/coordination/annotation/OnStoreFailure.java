package io.coordination.annotation;

/** The policy for the call of a method whose lock is not obtained because the store that arbitrates does not answer. */
public enum OnStoreFailure {
    /** The call ends with {@link io.coordination.lock.LockNotAcquiredException}. */
    FAIL,
    /** The method is not run; the call ends without a result. */
    SKIP,
    /** The method runs without its lock, with a warning in the log: for work that must be done, and may be done by several at once. */
    PROCEED
}
