package io.coordination.operation;

import io.coordination.runtime.BriefSpin;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import io.coordination.time.TimeSource;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The lock of an executor. Steps of the {@link Lifecycle} run under it, one at a time, and their effects after it. */
final class StepLock {

    @FunctionalInterface
    interface Action<R extends @Nullable Object> {
        R run(Moment now, AfterStep after);
    }

    final Lifecycle lifecycle;
    final ShutDown shutDown;
    final TimeSource time;
    final Alarm alarm;
    final ObserverQueue observers;
    final AfterStep.Targets targets;

    final ReentrantLock lock = new ReentrantLock();
    /** Signalled when an operation has ended or its caller was told, or a place or a key may be free. */
    private final Condition moved = lock.newCondition();

    private int waiting;

    StepLock(
            Lifecycle lifecycle,
            ShutDown shutDown,
            TimeSource time,
            ObserverQueue observers,
            Alarm alarm,
            Executor callbacks,
            Consumer<OperationCall<?>> workers) {
        this.lifecycle = lifecycle;
        this.shutDown = shutDown;
        this.time = time;
        this.observers = observers;
        this.alarm = alarm;
        this.targets = new AfterStep.Targets(lifecycle, observers, alarm, callbacks, workers, this::moved);
    }

    <R extends @Nullable Object> R step(Action<R> action) {
        AfterStep after = new AfterStep(targets, false);
        R result = step(action, after);
        after.run();
        return result;
    }

    /** A step after which the caller has to run {@code after}. */
    <R extends @Nullable Object> R step(Action<R> action, AfterStep after) {
        // Steps are shorter than it takes to park a thread, least of all the one that has the only turn.
        if (!BriefSpin.until(lock::tryLock)) {
            lock.lock();
        }
        try {
            Moment now = time.now();
            R result = action.run(now, after);
            lifecycle.endStep(now, after);
            if (shutDown.isUnderWay && lifecycle.isIdle()) {
                after.endShutDown(shutDown.end());
            }
            return result;
        } finally {
            lock.unlock();
        }
    }

    /** Reads or writes something under the lock that has no consequences. */
    <R extends @Nullable Object> R locked(Supplier<R> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }

    void moved() {
        if (waiting > 0) {
            moved.signalAll();
        }
    }

    /** Waits for a move. Under this lock, which is free meanwhile. Returns the time that is left. */
    @SuppressWarnings("WaitNotInLoop") // callers loop
    long awaitMove(long nanos) throws InterruptedException {
        waiting++;
        try {
            return moved.awaitNanos(nanos);
        } finally {
            waiting--;
        }
    }

    /** Waits until the turn of an operation has come, or never will. */
    void awaitTurn(OperationCall<?> call) throws InterruptedException {
        lock.lock();
        try {
            while (call.hasNotBegun()) {
                if (call.granted == null) {
                    call.granted = lock.newCondition();
                }
                call.granted.await();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Waits for a condition that is checked under this lock. An interrupt ends the wait, and is kept for later. */
    void awaitAtMost(long nanos, BooleanSupplier done) {
        lock.lock();
        try {
            long left = nanos;
            while (left > 0 && !done.getAsBoolean()) {
                left = awaitMove(left);
            }
        } catch (InterruptedException e) {
            InterruptibleThread.interruptAgain();
        } finally {
            lock.unlock();
        }
    }

    /** Waits for a condition that is checked under this lock. An interrupt is kept for later. */
    void awaitUninterruptibly(BooleanSupplier done) {
        lock.lock();
        waiting++;
        try {
            while (!done.getAsBoolean()) {
                moved.awaitUninterruptibly();
            }
        } finally {
            waiting--;
            lock.unlock();
        }
    }
}
