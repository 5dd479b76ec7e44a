package io.coordination.lock;

import io.coordination.lock.CallQueue.Limits;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.Workers;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls a blocking store on a few threads of its own, and answers in time in any case. If the store has {@link LeaseBatches}, requests that arrive
 * during a call go out together in the next one. Acquisitions and releases of one resource keep their order. If too many of them wait, further ones are
 * answered as unknown at once.
 *
 * <p>Renewals never wait for other calls. While they are behind, no lock is granted.
 *
 * <p>A grant or a renewal that succeeds after an unknown answer is told as well: only the manager knows whether it still counts.
 */
public final class ThreadedLeaseStore implements LeaseStore, AutoCloseable {

    private static final int SINGLE_CALLS_AT_ONCE = 4;

    /** Each needs a connection. */
    private static final int BLOCKING_BATCHES_AT_ONCE = 2;

    /** They share a connection. With fewer, the server, the network and this process wait for each other; with more, batches get too small. */
    private static final int ASYNCHRONOUS_BATCHES_AT_ONCE = 12;

    /** Twice the default limit of resources: each may have a release and an acquisition. */
    private static final int MAXIMUM_WAITING = 200_000;

    private final BlockingLeaseStore store;
    private final Duration timeout;
    private final ExecutorService threads;
    private final ExecutorService checks;
    private final BatchDispatcher dispatcher;

    private volatile @Nullable Throwable problem;

    /** The latest exception of the store itself: a call often runs out of time before the store says why. */
    private volatile @Nullable Throwable lastFailure;

    /** Answers a call as unknown after {@code patience}. Scheduler and time source have the same clock. */
    public ThreadedLeaseStore(
            BlockingLeaseStore store, String name, Duration patience, TimeSource time, Scheduler scheduler) {
        this.store = store;
        this.timeout = patience;
        BatchSender sender = new BatchSender(store);
        Limits limits = sender.sendsSeveral()
                ? new Limits(
                        LeaseBatches.MAXIMUM_SIZE,
                        sender.blocks() ? BLOCKING_BATCHES_AT_ONCE : ASYNCHRONOUS_BATCHES_AT_ONCE,
                        MAXIMUM_WAITING,
                        patience)
                : new Limits(1, SINGLE_CALLS_AT_ONCE, MAXIMUM_WAITING, patience);
        this.threads = Workers.atMost(limits.batches() + 1, limits.batches() + 1, name);
        this.checks = Workers.atMost(1, 100, name + "-check");
        this.dispatcher = new BatchDispatcher(
                sender,
                limits,
                sender.blocks() ? threads : Runnable::run,
                time,
                scheduler,
                new BatchDispatcher.Listener() {
                    @Override
                    public void ended(@Nullable Throwable failure) {
                        lastFailure = failure;
                        problem = failure;
                    }

                    @Override
                    public Throwable timedOut() {
                        return noteTimeout();
                    }
                });
    }

    @Override
    public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
        dispatcher.submit(StoreCall.acquire(request, reply));
    }

    @Override
    public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
        dispatcher.submit(StoreCall.renew(request, reply));
    }

    @Override
    public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
        dispatcher.submit(StoreCall.release(resource, ticket, reply));
    }

    @Override
    public @Nullable String bottleneck() {
        String ofStore = store.bottleneck();
        if (ofStore != null || lastFailure != null || !dispatcher.renewalsAreBehind()) {
            return ofStore;
        }
        return "The store does not keep up with the renewals of the held leases, which go first. Check the store, hold fewer leases, or make them longer.";
    }

    /** {@return what went wrong with the latest call; null if it was answered} */
    public @Nullable Throwable problem() {
        return problem;
    }

    /** {@return the load, for meters} */
    public StoreCounts counts() {
        return dispatcher.counts();
    }

    /** Returns what endangers leases although the store answers, with the remedy; null if nothing is known. Blocks until the store has answered. */
    public @Nullable String warning() {
        if (problem != null) {
            return null;
        }
        try {
            return checks.submit(() -> Optional.ofNullable(store.warning()))
                    .get(timeout.toNanos(), TimeUnit.NANOSECONDS)
                    .orElse(null);
        } catch (ExecutionException failed) {
            problem = failed.getCause();
        } catch (TimeoutException late) {
            Throwable unused = noteTimeout();
        } catch (RejectedExecutionException closed) {
            problem = closed;
        } catch (InterruptedException interrupted) {
            InterruptibleThread.interruptAgain();
        }
        return null;
    }

    /** Takes no more calls. Waits until the earlier ones are answered, but for a second at most. */
    @Override
    public void close() {
        dispatcher.close();
        threads.shutdown();
        checks.shutdown();
    }

    private TimeoutException noteTimeout() {
        String bottleneck = bottleneck();
        Throwable before = lastFailure;
        TimeoutException late = new TimeoutException("no answer within " + timeout.toMillis() + " ms"
                + (before == null ? "" : "; a call before has failed: " + before)
                + (bottleneck == null ? "" : ". " + bottleneck));
        problem = late;
        return late;
    }
}
