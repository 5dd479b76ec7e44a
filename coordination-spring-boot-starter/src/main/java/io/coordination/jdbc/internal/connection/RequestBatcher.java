package io.coordination.jdbc.internal.connection;

import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.runtime.internal.Delays;
import io.coordination.runtime.internal.Futures;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Collects the requests that arrive during a database call and sends them as one batch in the next call, without a
 * timer. Callers block, so their number bounds the queue. The calls run on a worker thread, so that interrupting one
 * caller does not break the shared connection. Thread-safe.
 */
public final class RequestBatcher<T, R extends @Nullable Object> {

    /** A request that has waited for less does not fail with an earlier call, because the database may be back. */
    private static final long SHORT_WAIT_NANOS = Duration.ofSeconds(1).toNanos();

    private record Request<T, R extends @Nullable Object>(T item, CompletableFuture<R> result, long queuedAt) {}

    private final Executor executor;
    private final int maxBatchSize;
    private final Function<List<T>, Function<T, R>> batchCall;
    private final Deque<Request<T, R>> pendingRequests = new ArrayDeque<>();
    private boolean isSending;

    /** @param batchCall sends a batch and returns a function that maps each item to its result */
    public RequestBatcher(Executor executor, int maxBatchSize, Function<List<T>, Function<T, R>> batchCall) {
        this.executor = executor;
        this.maxBatchSize = maxBatchSize;
        this.batchCall = batchCall;
    }

    /** Waits uninterruptibly for the result, preserving the thread's interrupt status. */
    public R send(T item) {
        return Futures.join(submit(item));
    }

    /** Like {@link #send}, but returns null after the given time. The request is still sent. */
    public @Nullable R trySend(T item, Duration maxWait) {
        CompletableFuture<R> result = submit(item);
        Delays.completeOnTimeout(result.handle((value, failure) -> true), false, maxWait)
                .join();
        return result.isDone() ? Futures.join(result) : null;
    }

    private CompletableFuture<R> submit(T item) {
        Request<T, R> request = new Request<>(item, new CompletableFuture<>(), System.nanoTime());
        boolean shouldStart;
        synchronized (pendingRequests) {
            pendingRequests.add(request);
            shouldStart = !isSending;
            isSending = true;
        }
        if (shouldStart) {
            startSending();
        }
        return request.result();
    }

    private void startSending() {
        try {
            executor.execute(this::sendAll);
        } catch (RuntimeException | Error rejected) {
            sendAll();
        }
    }

    private void sendAll() {
        for (List<Request<T, R>> batch = takeNextBatch(); !batch.isEmpty(); batch = takeNextBatch()) {
            sendBatch(batch);
        }
    }

    private List<Request<T, R>> takeNextBatch() {
        synchronized (pendingRequests) {
            List<Request<T, R>> batch = new ArrayList<>();
            while (batch.size() < maxBatchSize && !pendingRequests.isEmpty()) {
                batch.add(pendingRequests.remove());
            }
            isSending = !batch.isEmpty();
            return batch;
        }
    }

    private void sendBatch(List<Request<T, R>> batch) {
        try {
            Function<T, R> results =
                    batchCall.apply(batch.stream().map(Request::item).toList());
            batch.forEach(request -> request.result().complete(results.apply(request.item())));
        } catch (RuntimeException | Error failure) {
            if (failure instanceof RuntimeException statementFailure && SqlErrors.isStatementError(statementFailure)) {
                splitAndRetry(batch, statementFailure);
                return;
            }
            // The database is unavailable. Fail the queued requests too, rather than making them wait for another
            // timeout.
            List<Request<T, R>> failedRequests = new ArrayList<>(batch);
            synchronized (pendingRequests) {
                while (!pendingRequests.isEmpty()
                        && System.nanoTime() - pendingRequests.element().queuedAt() > SHORT_WAIT_NANOS) {
                    failedRequests.add(pendingRequests.remove());
                }
            }
            failedRequests.forEach(request -> request.result().completeExceptionally(failure));
        }
    }

    /** Retries each half separately, so that one locked or rejected row does not fail the whole batch. */
    private void splitAndRetry(List<Request<T, R>> batch, RuntimeException failure) {
        if (batch.size() == 1) {
            batch.get(0).result().completeExceptionally(failure);
        } else {
            sendBatch(batch.subList(0, batch.size() / 2));
            sendBatch(batch.subList(batch.size() / 2, batch.size()));
        }
    }
}
