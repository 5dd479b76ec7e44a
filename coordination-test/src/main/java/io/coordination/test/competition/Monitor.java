package io.coordination.test.competition;

import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets one thread at a time read and change shared state, and wait briefly for other threads to change it. */
final class Monitor {

    /** The default timeout for waits. It is generous, so reaching it indicates a failure. */
    static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

    private final Duration timeout;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    Monitor(Duration timeout) {
        this.timeout = timeout;
    }

    <T extends @Nullable Object> T call(Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            changed.signalAll();
            lock.unlock();
        }
    }

    void run(Runnable action) {
        call(() -> {
            action.run();
            return true;
        });
    }

    /** Waits for a condition, and returns whether it was met before the timeout. */
    boolean await(BooleanSupplier condition) {
        return call(() -> {
            long remaining = timeout.toNanos();
            try {
                while (!condition.getAsBoolean() && remaining > 0) {
                    remaining = changed.awaitNanos(remaining);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return condition.getAsBoolean();
        });
    }
}
