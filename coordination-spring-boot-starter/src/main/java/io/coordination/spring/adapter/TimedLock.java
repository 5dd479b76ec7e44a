package io.coordination.spring.adapter;

import io.coordination.lock.LockOptions;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/** Implements all locking methods of a Spring Integration lock in terms of a single method. */
interface TimedLock extends Lock {
    /**
     * Acquires or reenters the lock, and returns whether it succeeded within the given time.
     *
     * @param ttl the time to live, or null for the registry's default
     */
    boolean enter(Duration wait, @Nullable Duration ttl) throws InterruptedException;

    default void enterUninterruptibly(@Nullable Duration ttl) {
        requireEntered(Uninterruptible.get(() -> enter(LockOptions.LONGEST, ttl)));
    }

    @Override
    default void lock() {
        enterUninterruptibly(null);
    }

    @Override
    default void lockInterruptibly() throws InterruptedException {
        requireEntered(enter(LockOptions.LONGEST, null));
    }

    @Override
    default boolean tryLock() {
        return Uninterruptible.get(() -> enter(Duration.ZERO, null));
    }

    @Override
    default boolean tryLock(long wait, TimeUnit unit) throws InterruptedException {
        return enter(Duration.ofNanos(unit.toNanos(wait)), null);
    }

    @Override
    default Condition newCondition() {
        throw new UnsupportedOperationException(
                "Distributed locks do not support conditions. Publish a message instead.");
    }

    private void requireEntered(boolean isEntered) {
        if (!isEntered) {
            throw new ConcurrentModificationException("This thread has lost the lock " + this
                    + " and cannot reenter it. Check what it has written in the meantime.");
        }
    }
}
