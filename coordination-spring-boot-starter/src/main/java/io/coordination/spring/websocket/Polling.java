package io.coordination.spring.websocket;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Blocks a thread at the start or the stop of the application until a condition holds. */
final class Polling {
    private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(10);

    private Polling() {}

    /**
     * Returns false if the deadline has passed first, or the thread is interrupted.
     *
     * @param deadline on the scale of {@link System#nanoTime}
     */
    static boolean until(long deadline, BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline >= 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(PAUSE);
        }
        return true;
    }
}
