package io.coordination.operation;

import io.coordination.lock.internal.LeaseOwner;
import io.coordination.lock.internal.PoolCheck;
import io.coordination.runtime.BriefSpin;
import io.coordination.runtime.EffectQueue;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.Observers;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import io.coordination.time.TimeSource;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The lock of an executor. Steps (state transitions of the {@link OperationLifecycle}) run under the lock, one at a
 * time, and their effects run after it is released.
 */
final class StepLock {

    @FunctionalInterface
    interface Action<R extends @Nullable Object> {
        R run(Moment now, StepEffects effects);
    }

    final OperationLifecycle lifecycle;
    final ShutdownState shutdown;
    final TimeSource time;
    final Alarm alarm;
    final Executor callbacks;

    /** Runs a started operation on a worker thread. */
    final Consumer<OperationCall<?>> workers;

    /** Added to under the lock, which preserves their order, and run without it. */
    final EffectQueue events = new EffectQueue();

    private final Observers<OperationObserver> observers;

    final ReentrantLock lock = new ReentrantLock();
    /**
     * Signaled when an operation has finished, a caller has been notified, or queue capacity or a key may have become
     * available.
     */
    private final Condition progress = lock.newCondition();

    /** Counts the progress signals. Written under the lock. */
    volatile long progressCount;

    StepLock(
            OperationLifecycle lifecycle,
            ShutdownState shutdown,
            TimeSource time,
            Observers<OperationObserver> observers,
            Alarm alarm,
            Executor callbacks,
            Consumer<OperationCall<?>> workers) {
        this.lifecycle = lifecycle;
        this.shutdown = shutdown;
        this.time = time;
        this.observers = observers;
        this.alarm = alarm;
        this.callbacks = callbacks;
        this.workers = workers;
    }

    void addEvent(Consumer<OperationObserver> event) {
        if (!observers.isEmpty()) {
            events.add(() -> observers.tell(event));
        }
    }

    /** Use it only under this lock. */
    OperationQueue queue() {
        return lifecycle.scheduler.registry.queue;
    }

    <R extends @Nullable Object> R runStep(Action<R> action) {
        StepEffects effects = new StepEffects(this, false);
        R result = runStep(action, effects);
        effects.run();
        return result;
    }

    void run(BiConsumer<Moment, StepEffects> step) {
        runStep((now, effects) -> {
            step.accept(now, effects);
            return now;
        });
    }

    /** Runs a step. The caller must run {@code effects} afterwards. */
    <R extends @Nullable Object> R runStep(Action<R> action, StepEffects effects) {
        // Spin first: a step takes less time than parking a thread, which is especially costly if that thread occupies
        // the only execution slot.
        if (!BriefSpin.until(lock::tryLock)) {
            lock.lock();
        }
        try {
            Moment now = time.now();
            R result = action.run(now, effects);
            lifecycle.endStep(now, effects);
            if (shutdown.isInProgress && lifecycle.isIdle()) {
                effects.completeShutdown(shutdown.end());
            }
            return result;
        } finally {
            lock.unlock();
        }
    }

    /** Runs a read or write under the lock, without the processing that follows a step. */
    <R extends @Nullable Object> R runLocked(Supplier<R> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }

    /** Begins a wait of the calling thread. */
    OperationWait beginWait(OperationWait.Request request, @Nullable PoolCheck poolCheck) {
        List<LeaseOwner> owners = LeaseOwner.enteredByThread();
        owners.addFirst(LeaseOwner.ofThread());
        // Another thread than its own may start a step of an operation
        if (request.lender() != null) {
            request.lender().leaseOwner.addWithOuter(owners);
        }
        OperationWait wait = new OperationWait(time, lock, queue(), owners, request);
        wait.begin(poolCheck);
        return wait;
    }

    void awaitProgressSince(long count, long nanos) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            if (progressCount == count) {
                awaitProgress(nanos);
            }
        } finally {
            lock.unlock();
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // under the lock
    void recordProgress() {
        progressCount++;
        progress.signalAll();
    }

    /**
     * Waits for a progress signal and returns the remaining time. The caller must hold the lock, which is released
     * during the wait.
     */
    @SuppressWarnings("WaitNotInLoop") // callers wait in a loop
    long awaitProgress(long nanos) throws InterruptedException {
        return progress.awaitNanos(nanos);
    }

    /** Waits until the operation starts, or ends without having started. */
    void awaitTurn(OperationCall<?> call) throws InterruptedException {
        lock.lock();
        try {
            while (call.isPending()) {
                if (call.grantedCondition == null) {
                    call.grantedCondition = lock.newCondition();
                }
                call.grantedCondition.await();
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits for a condition that is evaluated under the lock. An interrupt ends the wait, and the interrupt status is
     * restored.
     */
    void awaitAtMost(long nanos, BooleanSupplier condition) {
        lock.lock();
        try {
            long remaining = nanos;
            while (remaining > 0 && !condition.getAsBoolean()) {
                remaining = awaitProgress(remaining);
            }
        } catch (InterruptedException e) {
            InterruptibleThread.interruptAgain();
        } finally {
            lock.unlock();
        }
    }

    /** Waits for a condition that is evaluated under the lock. The interrupt status is preserved. */
    void awaitUninterruptibly(BooleanSupplier condition) {
        lock.lock();
        try {
            while (!condition.getAsBoolean()) {
                progress.awaitUninterruptibly();
            }
        } finally {
            lock.unlock();
        }
    }
}
