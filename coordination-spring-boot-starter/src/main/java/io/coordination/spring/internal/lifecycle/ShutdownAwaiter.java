package io.coordination.spring.internal.lifecycle;

import io.coordination.runtime.Workers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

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
     * Returns a future that completes with the call, or when the shared timeout expires. The timeout starts with the
     * first call of this method.
     */
    public CompletableFuture<Object> withStoreTimeout(CompletableFuture<?> call) {
        return CompletableFuture.anyOf(
                call, storeTimeout.completeOnTimeout(true, STORE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS));
    }

    public CompletableFuture<Boolean> pollUntil(BooleanSupplier condition) {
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
