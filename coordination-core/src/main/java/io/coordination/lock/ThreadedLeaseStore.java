package io.coordination.lock;

import io.coordination.lock.BatchSender.Sent;
import io.coordination.lock.CallQueue.Batch;
import io.coordination.lock.CallQueue.Limits;
import io.coordination.lock.CallQueue.Reply;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.Workers;
import io.coordination.time.Alarm;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls a blocking store on a few threads of its own, and answers in time in any case. If the store has {@link LeaseBatches}, requests that arrive
 * during a call go out together in the next one. Acquisitions and releases of one resource keep their order. If too many of them wait, further ones are
 * answered as unknown at once.
 *
 * <p>One thread is always free for renewals. While they are behind, they get all threads, and no lock is granted.
 *
 * <p>A grant or a renewal that succeeds after an unknown answer is told as well: only the manager knows whether it still counts.
 */
public final class ThreadedLeaseStore implements LeaseStore, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private static final int SINGLE_CALLS_AT_ONCE = 4;
    private static final int BATCHES_AT_ONCE = 2;

    /** Twice the default limit of resources: each may have a release and an acquisition. */
    private static final int MAXIMUM_WAITING = 200_000;

    /**
     * The load of a store.
     *
     * @param waiting requests that wait to be sent now, and acquisitions and releases under way
     * @param requests sent since the start
     * @param batches calls of the store that have carried these requests
     * @param timeouts requests that were not answered in time
     * @param rejections requests that were refused because too many waited
     */
    public record Counts(int waiting, long requests, long batches, long timeouts, long rejections) {}

    private final BlockingLeaseStore store;
    private final BatchSender sender;
    private final Limits limits;
    private final TimeSource time;
    private final ExecutorService threads;
    private final ExecutorService checks;

    /** One for all calls: a timer for each would cost more than the call of a quick store. */
    private final Alarm alarm;

    private final ReentrantLock lock = new ReentrantLock();

    // Guarded by the lock
    private final CallQueue queue;
    private int workers;
    private boolean isWorkerStarting;
    private long requests;
    private long batches;
    private long timeouts;
    private long rejections;

    private volatile @Nullable Throwable problem;

    /** The latest exception of the store itself: a call often runs out of time before the store says why. */
    private volatile @Nullable Throwable lastFailure;

    /** Answers a call as unknown after {@code patience}. Scheduler and time source have the same clock. */
    public ThreadedLeaseStore(
            BlockingLeaseStore store, String name, Duration patience, TimeSource time, Scheduler scheduler) {
        this.store = store;
        this.sender = new BatchSender(store);
        this.limits = sender.sendsSeveral()
                ? new Limits(LeaseBatches.MAXIMUM_SIZE, BATCHES_AT_ONCE, MAXIMUM_WAITING, patience)
                : new Limits(1, SINGLE_CALLS_AT_ONCE, MAXIMUM_WAITING, patience);
        this.queue = new CallQueue(limits);
        this.time = time;
        this.alarm = new Alarm(scheduler, this::expire);
        this.threads = Workers.atMost(limits.batches() + 1, limits.batches() + 1, name);
        this.checks = Workers.atMost(1, 100, name + "-check");
    }

    @Override
    public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
        submit(StoreCall.acquire(request, reply));
    }

    @Override
    public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
        submit(StoreCall.renew(request, reply));
    }

    @Override
    public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
        submit(StoreCall.release(resource, ticket, reply));
    }

    @Override
    public @Nullable String bottleneck() {
        String ofStore = store.bottleneck();
        if (ofStore != null || lastFailure != null || !locked(() -> queue.renewalsAreBehind(time.nanos()))) {
            return ofStore;
        }
        return "The store does not keep up with the renewals of the held leases, which go first. Check the store, hold fewer leases, or make them longer.";
    }

    /** {@return what went wrong with the latest call; null if it was answered} */
    public @Nullable Throwable problem() {
        return problem;
    }

    /** {@return the load, for meters} */
    public Counts counts() {
        return locked(() -> new Counts(queue.size(), requests, batches, timeouts, rejections));
    }

    /** Returns what endangers leases although the store answers, with the remedy; null if nothing is known. Blocks until the store has answered. */
    public @Nullable String warning() {
        if (problem != null) {
            return null;
        }
        try {
            return checks.submit(() -> Optional.ofNullable(store.warning()))
                    .get(limits.timeout().toNanos(), TimeUnit.NANOSECONDS)
                    .orElse(null);
        } catch (ExecutionException failed) {
            problem = failed.getCause();
        } catch (TimeoutException late) {
            problem = timeout();
        } catch (RejectedExecutionException closed) {
            problem = closed;
        } catch (InterruptedException interrupted) {
            InterruptibleThread.interruptAgain();
        }
        return null;
    }

    /** Takes no more calls. Waits until the earlier ones are answered, but no longer than for any answer. */
    @Override
    public void close() {
        threads.shutdown();
        checks.shutdown();
        try {
            boolean unused = threads.awaitTermination(limits.timeout().toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException interrupted) {
            InterruptibleThread.interruptAgain();
        }
        alarm.close();
    }

    private void submit(StoreCall call) {
        StoreCall.Caller caller = call.latestCaller();
        boolean isAdded;
        boolean needsWorker;
        lock.lock();
        try {
            long now = time.nanos();
            isAdded = !threads.isShutdown() && queue.add(call, now);
            rejections += isAdded ? 0 : 1;
            needsWorker = reserveWorker(now);
        } finally {
            lock.unlock();
        }
        if (needsWorker) {
            startWorker();
        }
        if (isAdded) {
            alarm.ringNoLaterThan(caller.deadline);
        } else {
            Throwable full = new RejectedExecutionException(
                    "More than " + MAXIMUM_WAITING + " calls wait for the store, or it is closed.");
            problem = full;
            caller.reply.accept(StoreCall.unknown(call.kind, full));
        }
    }

    /** One worker starts at a time, and takes what has arrived by then. */
    private boolean reserveWorker(long now) {
        if (isWorkerStarting || workers > limits.batches() || !queue.hasBatch(now)) {
            return false;
        }
        isWorkerStarting = true;
        workers++;
        return true;
    }

    private void startWorker() {
        try {
            threads.execute(this::work);
        } catch (RejectedExecutionException closed) {
            // The running workers send the rest
            locked(() -> {
                isWorkerStarting = false;
                return --workers;
            });
        }
    }

    private void work() {
        locked(() -> isWorkerStarting = false);
        for (Batch batch = take(); batch != null; batch = take()) {
            List<Sent> answered = new ArrayList<>();
            for (Sent sent : sender.send(batch)) {
                if (sent.answer().isDone()) {
                    answered.add(sent);
                } else {
                    Object unused = sent.answer().whenComplete((answer, failure) -> answer(null, List.of(sent)));
                }
            }
            answer(batch, answered);
        }
    }

    /** Returns null if this worker ends. */
    private @Nullable Batch take() {
        Batch batch;
        boolean needsWorker;
        lock.lock();
        try {
            long now = time.nanos();
            batch = queue.take(now);
            if (batch == null) {
                workers--;
                return null;
            }
            batches++;
            requests += batch.calls().size();
            needsWorker = reserveWorker(now);
        } finally {
            lock.unlock();
        }
        if (needsWorker) {
            startWorker();
        }
        return batch;
    }

    /** @param returned the batch whose call has just returned; null for an answer that came after that */
    private void answer(@Nullable Batch returned, List<Sent> answered) {
        List<Object> answers = new ArrayList<>(answered.size());
        Throwable failure = null;
        boolean hasSuccess = false;
        for (Sent sent : answered) {
            try {
                answers.add(Objects.requireNonNull(sent.answer().join(), "The store has returned no answer."));
                hasSuccess = true;
            } catch (RuntimeException failed) {
                failure =
                        failed instanceof CompletionException && failed.getCause() != null ? failed.getCause() : failed;
                answers.add(StoreCall.unknown(sent.call().kind, failure));
            }
        }
        if (!answered.isEmpty()) {
            lastFailure = hasSuccess ? null : failure;
            problem = hasSuccess ? null : failure;
        }
        List<Reply> replies = new ArrayList<>(answered.size());
        boolean needsWorker = locked(() -> {
            for (int i = 0; i < answered.size(); i++) {
                queue.answered(answered.get(i).call(), answers.get(i), replies);
            }
            if (returned != null) {
                queue.returned(returned);
            }
            return returned == null && reserveWorker(time.nanos());
        });
        if (needsWorker) {
            startWorker();
        }
        tell(replies);
    }

    private long expire() {
        long now = time.nanos();
        if (locked(queue::due) <= now) {
            Throwable timeout = timeout();
            List<Reply> replies = new ArrayList<>();
            locked(() -> {
                queue.expire(now, timeout, replies);
                return timeouts += replies.size();
            });
            if (!replies.isEmpty()) {
                problem = timeout;
            }
            tell(replies);
        }
        return locked(queue::due);
    }

    private TimeoutException timeout() {
        String bottleneck = bottleneck();
        Throwable before = lastFailure;
        return new TimeoutException("no answer within " + limits.timeout().toMillis() + " ms"
                + (before == null ? "" : "; a call before has failed: " + before)
                + (bottleneck == null ? "" : ". " + bottleneck));
    }

    private static void tell(List<Reply> replies) {
        for (Reply reply : replies) {
            try {
                reply.caller().reply.accept(reply.answer());
            } catch (RuntimeException | Error broken) {
                log.error(
                        "The answer {} could not be handled. Later steps still run. Please report this as a bug.",
                        reply.answer(),
                        broken);
            }
        }
    }

    private <T> T locked(Supplier<T> step) {
        lock.lock();
        try {
            return step.get();
        } finally {
            lock.unlock();
        }
    }
}
