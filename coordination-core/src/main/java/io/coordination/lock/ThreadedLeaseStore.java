package io.coordination.lock;

import io.coordination.Internal;
import io.coordination.lock.CallQueue.Limits;
import io.coordination.lock.internal.FreeLockPolling;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.Outage;
import io.coordination.runtime.SanitizingLogger;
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
 * Calls a blocking store on a small dedicated thread pool, and always responds within the timeout. If the store
 * supports {@link LeaseBatches}, requests that arrive during a call are sent together in the next call. Acquisitions
 * and releases of one resource keep their order. If too many are waiting, further requests immediately get an unknown
 * response.
 *
 * <p>Renewals never wait for other calls. While they are behind schedule, no lock is granted.
 *
 * <p>A grant or renewal that succeeds after an unknown response is still reported, because only the manager knows
 * whether it is still valid.
 */
public final class ThreadedLeaseStore implements LeaseStore, AutoCloseable {

    private static final int MAX_CONCURRENT_SINGLE_CALLS = 4;

    /** The limit for blocking batches is low, because each one needs its own connection. */
    private static final int MAX_CONCURRENT_BLOCKING_BATCHES = 2;

    /**
     * Asynchronous batches share a connection. With a lower limit, the server, the network and this process wait for
     * each other; with a higher limit, the batches become too small.
     */
    private static final int MAX_CONCURRENT_ASYNC_BATCHES = 12;

    /** Twice the default resource limit, because each resource may have both a release and an acquisition pending. */
    private static final int MAXIMUM_WAITING = 200_000;

    private final BlockingLeaseStore store;
    private final Duration timeout;
    private final ExecutorService callExecutor;
    private final ExecutorService checkExecutor;
    private final BatchSender sender;
    private final BatchDispatcher dispatcher;

    private volatile @Nullable Throwable problem;

    /** The latest exception thrown by the store itself. A call often times out before the store reports the cause. */
    private volatile @Nullable Throwable lastFailure;

    /**
     * Creates a store that reports the outcome of a call as unknown after {@code timeout}. The scheduler and the time
     * source must use the same clock.
     */
    public ThreadedLeaseStore(
            BlockingLeaseStore store, String name, Duration timeout, TimeSource time, Scheduler scheduler) {
        this.store = store;
        this.timeout = timeout;
        this.sender = new BatchSender(store);
        Limits limits = sender.supportsBatches()
                ? new Limits(
                        LeaseBatches.MAXIMUM_SIZE,
                        sender.isBlocking() ? MAX_CONCURRENT_BLOCKING_BATCHES : MAX_CONCURRENT_ASYNC_BATCHES,
                        MAXIMUM_WAITING,
                        timeout)
                : new Limits(1, MAX_CONCURRENT_SINGLE_CALLS, MAXIMUM_WAITING, timeout);
        this.callExecutor = Workers.atMost(limits.batches() + 1, limits.batches() + 1, name);
        this.checkExecutor = Workers.atMost(1, 100, name + "-check");
        Outage outage = new Outage("Locking", "store", SanitizingLogger.named("io.coordination.lock"));
        this.dispatcher = new BatchDispatcher(
                sender,
                limits,
                sender.isBlocking() ? callExecutor : Runnable::run,
                time,
                scheduler,
                new BatchDispatcher.Listener() {
                    @Override
                    public void finished(@Nullable Throwable failure) {
                        lastFailure = failure;
                        problem = failure;
                        if (failure == null) {
                            outage.onSuccess();
                        } else {
                            outage.onFailure(failure, time.nanos());
                        }
                    }

                    @Override
                    public Throwable onTimeout() {
                        Throwable timedOut = recordTimeout();
                        outage.onFailure(timedOut, time.nanos());
                        return timedOut;
                    }
                });
    }

    /**
     * Lets the polling follow the store's answers.
     *
     * @hidden
     */
    @Internal
    public void pollWith(FreeLockPolling polling) {
        sender.polling = polling;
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
        String storeBottleneck = store.bottleneck();
        if (storeBottleneck != null || lastFailure != null || !dispatcher.hasOverdueRenewals()) {
            return storeBottleneck;
        }
        return "The store does not keep up with the renewals of the held leases, which take priority."
                + " Check the store, hold fewer leases, or make them longer.";
    }

    /** {@return the failure of the latest call, or null if the store responded} */
    public @Nullable Throwable problem() {
        return problem;
    }

    /** {@return the load, for meters} */
    public StoreCounts counts() {
        return dispatcher.counts();
    }

    /**
     * {@return how many failed requests for a permit were forgotten, because there were too many} A permit that such a request has obtained expires with its lease.
     *
     * @hidden
     */
    @Internal
    public long forgottenPermitRequests() {
        return sender.forgottenSearches();
    }

    /**
     * Returns a description of a risk to leases in a store that is responding, with its remedy, or null if none is
     * known. Blocks until the store responds.
     */
    public @Nullable String warning() {
        if (problem != null) {
            return null;
        }
        try {
            return checkExecutor
                    .submit(() -> Optional.ofNullable(store.warning()))
                    .get(timeout.toNanos(), TimeUnit.NANOSECONDS)
                    .orElse(null);
        } catch (ExecutionException failed) {
            problem = failed.getCause();
        } catch (TimeoutException timedOut) {
            recordTimeout();
        } catch (RejectedExecutionException closed) {
            problem = closed;
        } catch (InterruptedException interrupted) {
            InterruptibleThread.interruptAgain();
        }
        return null;
    }

    /** Stops accepting calls, and waits up to one second for pending calls to complete. */
    @Override
    public void close() {
        dispatcher.close();
        callExecutor.shutdown();
        checkExecutor.shutdown();
    }

    private TimeoutException recordTimeout() {
        String bottleneck = bottleneck();
        Throwable previousFailure = lastFailure;
        TimeoutException timedOut = new TimeoutException("no answer within " + timeout.toMillis() + " ms"
                + (previousFailure == null ? "" : "; an earlier call failed: " + previousFailure)
                + (bottleneck == null ? "" : ". " + bottleneck));
        problem = timedOut;
        return timedOut;
    }
}
