package io.coordination.lock;

import io.coordination.lock.BatchSender.SentCall;
import io.coordination.lock.CallQueue.Batch;
import io.coordination.lock.CallQueue.Limits;
import io.coordination.lock.CallQueue.Reply;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.Futures;
import io.coordination.runtime.internal.Mutex;
import io.coordination.time.Alarm;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Runs a {@link CallQueue} under a lock: sends its batches on the threads of an executor, and dispatches its replies.
 * Thread-safe.
 */
final class BatchDispatcher {

    private static final Logger log = SanitizingLogger.named("io.coordination.lock");

    /**
     * After this time, a slow server in a cluster no longer delays the other responses of its batch, or the next batch.
     */
    private static final long BATCH_COMPLETION_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Receives the outcome of calls. */
    interface Listener {

        /**
         * Called when a call has ended.
         *
         * @param failure the failure, or null if at least one request of the call got a response
         */
        void finished(@Nullable Throwable failure);

        /** Returns the cause to report to callers whose deadline has passed. */
        Throwable onTimeout();
    }

    /** A batch whose call has returned before all its responses have arrived. */
    private record InFlightBatch(Batch batch, List<SentCall> sent, long deadline) {}

    private final BatchSender sender;
    private final Limits limits;
    private final Executor executor;
    private final TimeSource time;
    private final Listener listener;

    /**
     * One timer for the deadlines of all calls, because a timer per call would cost more than a call to a fast store.
     */
    private final Alarm alarm;

    private final CompletableFuture<Boolean> drained = new CompletableFuture<>();
    private final Mutex lock = new Mutex();

    // Guarded by the lock
    private final CallQueue queue;
    private final List<InFlightBatch> inFlightBatches = new ArrayList<>();
    private int workerCount;
    private boolean isWorkerStarting;
    private boolean isClosed;
    private long requestCount;
    private long batchCount;
    private long timeoutCount;
    private long rejectionCount;

    /**
     * Creates a dispatcher.
     *
     * @param executor the executor, which must be able to run one more task concurrently than the batch limit
     */
    BatchDispatcher(
            BatchSender sender,
            Limits limits,
            Executor executor,
            TimeSource time,
            Scheduler scheduler,
            Listener listener) {
        this.sender = sender;
        this.limits = limits;
        this.executor = executor;
        this.time = time;
        this.listener = listener;
        this.queue = new CallQueue(limits);
        this.alarm = new Alarm(scheduler, this::tick);
    }

    void submit(StoreCall call) {
        StoreCall.Caller caller = call.latestCaller();
        boolean isAdded;
        boolean needsWorker;
        lock.lock();
        try {
            long now = time.nanos();
            isAdded = !isClosed && queue.add(call, now);
            rejectionCount += isAdded ? 0 : 1;
            needsWorker = reserveWorker(now);
        } finally {
            lock.unlock();
        }
        if (isAdded) {
            alarm.ringNoLaterThan(caller.deadline);
        } else {
            Throwable rejection = new RejectedExecutionException(
                    "More than " + limits.waiting() + " calls are waiting for the store, or the store is closed.");
            listener.finished(rejection);
            caller.responseHandler.accept(StoreCall.createUnknownAnswer(call.kind, rejection));
        }
        startWorker(needsWorker);
    }

    boolean hasOverdueRenewals() {
        return lock.call(() -> queue.hasOverdueRenewals(time.nanos()));
    }

    StoreCounts counts() {
        return lock.call(() -> new StoreCounts(queue.size(), requestCount, batchCount, timeoutCount, rejectionCount));
    }

    /** Stops accepting calls, and waits up to one second for the responses to earlier calls. */
    void close() {
        if (!lock.call(this::stop)) {
            Futures.await(drained, Collections.min(List.of(limits.timeout(), Duration.ofSeconds(1))));
        }
        alarm.close();
    }

    /** Stops accepting calls, and returns whether the queue is already idle. */
    private boolean stop() {
        isClosed = true;
        return queue.isIdle();
    }

    /**
     * Reserves a worker if one is needed, and returns whether it did. Only one worker starts at a time, and it takes
     * all calls that have arrived by then.
     */
    private boolean reserveWorker(long now) {
        if (isWorkerStarting || workerCount > limits.batches() || !queue.hasBatch(now)) {
            return false;
        }
        isWorkerStarting = true;
        workerCount++;
        return true;
    }

    private void startWorker(boolean isReserved) {
        try {
            if (isReserved) {
                executor.execute(this::runWorker);
            }
        } catch (RejectedExecutionException closed) {
            log.debug("Some store calls were still pending when the store was closed", closed);
        }
    }

    private void runWorker() {
        for (Batch batch = takeBatch(true); batch != null; batch = takeBatch(false)) {
            List<SentCall> sent = sender.send(batch);
            List<CompletableFuture<?>> pending = new ArrayList<>();
            sent.forEach(call -> pending.add(call.response()));
            pending.removeIf(CompletableFuture::isDone);
            if (pending.isEmpty()) {
                dispatchReplies(recordResponses(batch, sent));
            } else {
                InFlightBatch inFlight = new InFlightBatch(batch, sent, time.nanos() + BATCH_COMPLETION_TIMEOUT_NANOS);
                lock.run(() -> inFlightBatches.add(inFlight));
                alarm.ringNoLaterThan(inFlight.deadline());
                Object unusedStage = CompletableFuture.allOf(pending.toArray(CompletableFuture<?>[]::new))
                        .whenComplete((ignored, failure) -> completeBatch(inFlight));
            }
        }
    }

    /** Returns the next batch, or null if this worker must stop. */
    private @Nullable Batch takeBatch(boolean isFirst) {
        Batch batch;
        boolean needsWorker;
        lock.lock();
        try {
            isWorkerStarting &= !isFirst;
            long now = time.nanos();
            batch = queue.take(now);
            if (batch == null) {
                workerCount--;
                completeIfDrained();
                return null;
            }
            batchCount++;
            requestCount += batch.calls().size();
            needsWorker = sender.isBlocking() && reserveWorker(now);
        } finally {
            lock.unlock();
        }
        startWorker(needsWorker);
        return batch;
    }

    /**
     * Frees the slot of a batch, and dispatches the responses received so far. The remaining responses are dispatched
     * as they arrive.
     */
    private void completeBatch(InFlightBatch inFlight) {
        if (!lock.call(() -> inFlightBatches.remove(inFlight))) {
            return;
        }
        Map<Boolean, List<SentCall>> byDone = inFlight.sent().stream()
                .collect(Collectors.partitioningBy(sent -> sent.response().isDone()));
        startWorkerAndDispatch(recordResponses(inFlight.batch(), byDone.getOrDefault(true, List.of())));
        for (SentCall delayed : byDone.getOrDefault(false, List.of())) {
            Object unused = delayed.response()
                    .whenComplete(
                            (response, failure) -> startWorkerAndDispatch(recordResponses(null, List.of(delayed))));
        }
    }

    private void startWorkerAndDispatch(List<Reply> replies) {
        startWorker(lock.call(() -> reserveWorker(time.nanos())));
        dispatchReplies(replies);
    }

    /**
     * Records responses, and returns the replies to dispatch.
     *
     * @param finishedBatch the batch that releases its slot; null for a response that arrived after the slot was
     *     released
     */
    private List<Reply> recordResponses(@Nullable Batch finishedBatch, List<SentCall> completedCalls) {
        List<Object> responses = new ArrayList<>(completedCalls.size());
        Throwable failure = null;
        boolean hasSuccess = false;
        for (SentCall sent : completedCalls) {
            try {
                responses.add(Objects.requireNonNull(sent.response().join(), "The store returned no response."));
                hasSuccess = true;
            } catch (RuntimeException failed) {
                failure = Futures.unwrap(failed);
                responses.add(StoreCall.createUnknownAnswer(sent.call().kind, failure));
            }
        }
        if (!completedCalls.isEmpty()) {
            listener.finished(hasSuccess ? null : failure);
        }
        return lock.call(() -> {
            List<Reply> replies = new ArrayList<>(completedCalls.size());
            for (int i = 0; i < completedCalls.size(); i++) {
                queue.onResponse(completedCalls.get(i).call(), responses.get(i), replies);
            }
            if (finishedBatch != null) {
                queue.onBatchReturned(finishedBatch);
            }
            completeIfDrained();
            return replies;
        });
    }

    private void completeIfDrained() {
        if (isClosed && queue.isIdle()) {
            drained.complete(true);
        }
    }

    private long tick() {
        long now = time.nanos();
        lock.call(() -> inFlightBatches.stream()
                        .filter(inFlight -> inFlight.deadline() <= now)
                        .toList())
                .forEach(this::completeBatch);
        if (lock.call(queue::nextDeadline) <= now) {
            Throwable timeout = listener.onTimeout();
            dispatchReplies(lock.call(() -> {
                List<Reply> replies = new ArrayList<>();
                queue.expire(now, timeout, replies);
                timeoutCount += replies.size();
                return replies;
            }));
        }
        return lock.call(() ->
                inFlightBatches.stream().mapToLong(InFlightBatch::deadline).reduce(queue.nextDeadline(), Math::min));
    }

    private static void dispatchReplies(List<Reply> replies) {
        for (Reply reply : replies) {
            try {
                reply.caller().responseHandler.accept(reply.response());
            } catch (RuntimeException | Error handlerFailure) {
                log.error(
                        "The response {} could not be handled. Later steps still run."
                                + " Please report this as a bug.",
                        reply.response(),
                        handlerFailure);
            }
        }
    }
}
