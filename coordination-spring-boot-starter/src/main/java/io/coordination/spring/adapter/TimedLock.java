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
    boolean tryAcquire(Duration timeout, @Nullable Duration ttl) throws InterruptedException;

    default void acquireUninterruptibly(@Nullable Duration ttl) {
        requireAcquired(Uninterruptible.get(() -> tryAcquire(LockOptions.LONGEST, ttl)));
    }

    @Override
    default void lock() {
        acquireUninterruptibly(null);
    }

    @Override
    default void lockInterruptibly() throws InterruptedException {
        requireAcquired(tryAcquire(LockOptions.LONGEST, null));
    }

    @Override
    default boolean tryLock() {
        return Uninterruptible.get(() -> tryAcquire(Duration.ZERO, null));
    }

    @Override
    default boolean tryLock(long timeout, TimeUnit unit) throws InterruptedException {
        return tryAcquire(Duration.ofNanos(unit.toNanos(timeout)), null);
    }

    @Override
    default Condition newCondition() {
        throw new UnsupportedOperationException(
                "Distributed locks do not support conditions. Publish a message instead.");
    }

    private void requireAcquired(boolean acquired) {
        if (!acquired) {
            throw new ConcurrentModificationException("This thread has lost the lock " + this
                    + " and cannot reenter it. Check what it has written in the meantime.");
        }
    }
}
