package io.coordination.spring.adapter;

/** A call made on behalf of a third-party interface method that cannot throw {@link InterruptedException}. */
@FunctionalInterface
interface Uninterruptible<T> {
    T call() throws InterruptedException;

    /** Retries the call after each interrupt, and restores the thread's interrupt status afterward. */
    static <T> T get(Uninterruptible<T> call) {
        boolean interrupted = Thread.interrupted();
        try {
            while (true) {
                try {
                    return call.call();
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
