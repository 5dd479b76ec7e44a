package io.coordination.spring.adapter;

import io.coordination.lock.LockOptions;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/** All ways to take a lock of Spring Integration, by way of one. */
interface TimedLock extends Lock {
    /** @param ttl null for that of the registry */
    boolean enter(Duration wait, @Nullable Duration ttl) throws InterruptedException;

    default void enterUninterruptibly(@Nullable Duration ttl) {
        require(Uninterruptible.get(() -> enter(LockOptions.LONGEST, ttl)));
    }

    @Override
    default void lock() {
        enterUninterruptibly(null);
    }

    @Override
    default void lockInterruptibly() throws InterruptedException {
        require(enter(LockOptions.LONGEST, null));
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
        throw new UnsupportedOperationException("A distributed lock has no conditions. Publish a message instead.");
    }

    private void require(boolean isEntered) {
        if (!isEntered) {
            throw new ConcurrentModificationException("This thread has lost the lock " + this
                    + " that it enters again. Check what it has written meanwhile.");
        }
    }
}
