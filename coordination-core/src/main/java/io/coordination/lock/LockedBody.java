package io.coordination.lock;

/** Work that runs under a lease. {@code X} is its checked exception, or {@code RuntimeException} if it has none. */
@FunctionalInterface
public interface LockedBody<T extends @org.jspecify.annotations.Nullable Object, X extends Exception> {

    /** Performs the work. The lease is closed automatically when this method returns. */
    T run(Lease lease) throws X;
}
