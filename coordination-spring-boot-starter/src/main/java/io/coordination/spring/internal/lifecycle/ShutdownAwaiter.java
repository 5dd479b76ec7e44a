package io.coordination.spring.internal.lifecycle;

import io.coordination.lock.Acquisition;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockStatus;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.OperationState;
import io.coordination.runtime.RunningBody;
import io.coordination.runtime.Workers;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Determines how long the application waits during shutdown: for work that can still complete, and briefly for the
 * store.
 */
public final class ShutdownAwaiter implements AutoCloseable {

    /**
     * The total timeout for all store calls. Closing the store, and closing links that do not respond, may take another
     * three seconds.
     */
    private static final long STORE_TIMEOUT_MILLIS = 1_500;

    private static final long POLL_MILLIS = 100;

    private final Executor pollExecutor =
            CompletableFuture.delayedExecutor(POLL_MILLIS, TimeUnit.MILLISECONDS, ShutdownAwaiter::startThread);
    private final CompletableFuture<Boolean> storeTimeout = new CompletableFuture<>();
    private volatile boolean isClosed;

    /**
     * Returns a future that completes when the operations have finished, except those running on the calling thread.
     * Must be called on the thread that closes the application.
     */
    public CompletableFuture<?> whenOperationsFinish(AtomicOperationExecutor executor) {
        CompletableFuture<?> finished = executor.finish();
        if (executor.current().isEmpty()) {
            return finished;
        }
        String closingThread = RunningBody.threadName();
        // Queued operations may be waiting for the execution slot that the closing thread occupies
        return pollUntil(() -> executor.operations().stream()
                .filter(operation ->
                        operation.state() != OperationState.WAITING && operation.state() != OperationState.QUEUED)
                .allMatch(operation -> closingThread.equals(operation.thread())));
    }

    /**
     * Returns a future that completes when the locks have been released. Does not wait for minimum hold times, which
     * the store enforces after the manager has closed. Must be called on the thread that closes the application.
     */
    public CompletableFuture<?> whenLocksReleased(DistributedLockManager locks) {
        // Outside a lock scope, the closing thread may have passed its leases to other threads
        Thread closingThread = locks.current().isPresent() ? Thread.currentThread() : null;
        Predicate<Thread> isStuck = thread -> thread.equals(closingThread) || RunningBody.isExiting(thread);
        CompletableFuture<?> released = locks.whenIdle();
        return pollUntil(() -> locks.locks().stream().noneMatch(lock -> hasWork(lock, locks, isStuck)))
                .thenCompose(ignored ->
                        withStoreTimeout(locks.locks().isEmpty() ? released : CompletableFuture.completedFuture(true)));
    }

    private static boolean hasWork(LockStatus lock, DistributedLockManager locks, Predicate<Thread> isStuck) {
        LockStatus.Held held = lock.held();
        if (held == null || held.state() == LeaseState.RELEASED) {
            return lock.waiting() > 0;
        }
        return locks.acquisitions(lock.resource(), 1).stream()
                .map(Acquisition::thread)
                .filter(Objects::nonNull)
                .noneMatch(isStuck);
    }

    /**
     * Returns a future that completes with the call, or when the shared timeout expires. The timeout starts with the
     * first call of this method.
     */
    public CompletableFuture<Object> withStoreTimeout(CompletableFuture<?> call) {
        return CompletableFuture.anyOf(
                call, storeTimeout.completeOnTimeout(true, STORE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS));
    }

    private CompletableFuture<Boolean> pollUntil(BooleanSupplier condition) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        poll(condition, result);
        return result;
    }

    private void poll(BooleanSupplier condition, CompletableFuture<Boolean> result) {
        if (condition.getAsBoolean()) {
            result.complete(true);
        } else if (!isClosed) {
            pollExecutor.execute(() -> poll(condition, result));
        }
    }

    /** Runs the task on a new thread, because a pooled thread would outlive the application. */
    private static void startThread(Runnable task) {
        Workers.newThread("coordination-shutdown", task).start();
    }

    /** Stops polling for work that is still running after the application has closed. */
    @Override
    public void close() {
        isClosed = true;
    }
}
