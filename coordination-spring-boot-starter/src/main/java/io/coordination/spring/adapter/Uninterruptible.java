package io.coordination.spring.adapter;

/** For methods of other libraries that cannot report an interrupt. */
@FunctionalInterface
interface Uninterruptible<T> {
    T call() throws InterruptedException;

    /** Repeats the call after each interrupt, and leaves the thread interrupted. */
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
