package io.coordination.lock;

import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.Workers;
import io.coordination.time.Alarm;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Looks once a second, in one call, which of the awaited locks are free. So waiters learn of a release in time where no wake-up comes: behind a
 * connection pooler, without rights to a channel, or from a store that sends none.
 *
 * <p>Threads, blocking and failure: as the store behind it. A look that fails is repeated a second later.
 */
public final class PolledLeaseStore implements BlockingLeaseStore, AutoCloseable {

    private static final Logger log = SanitizingLogger.named("io.coordination.lock");

    private static final long INTERVAL = TimeUnit.SECONDS.toNanos(1);

    /** Replaces a wait of zero: the look brings the next attempt forward, unless it fails. */
    private static final Duration UNTIL_THE_LOOK_FAILS = Duration.ofSeconds(5);

    private final BlockingLeaseStore store;
    private final Look look;
    private final SharedWakeUps wakeUps;
    private final TimeSource time;
    private final Alarm alarm;
    private final Executor worker;

    /** The ticket of the latest refused attempt. */
    private final Map<Resource, Ticket> awaited = new ConcurrentHashMap<>();

    /** Finds locks that are free. */
    @FunctionalInterface
    public interface Look {

        /** Returns the locks that are free. Throws if there is no answer. */
        Collection<Resource> free(List<Resource> awaited) throws Exception;
    }

    /** Looks for free locks with {@code look}, and tells the listeners of {@code wakeUps}. Scheduler and time source have the same clock. */
    public PolledLeaseStore(
            BlockingLeaseStore store,
            Look look,
            SharedWakeUps wakeUps,
            String name,
            TimeSource time,
            Scheduler scheduler) {
        this.store = store;
        this.look = look;
        this.wakeUps = wakeUps;
        this.time = time;
        this.worker = Workers.onDemand(name);
        this.alarm = new Alarm(scheduler, () -> {
            worker.execute(this::look);
            return Alarm.NEVER;
        });
    }

    @Override
    public AcquireAnswer acquire(LeaseRequest request) throws Exception {
        return watched(request, store.acquire(request));
    }

    private AcquireAnswer watched(LeaseRequest request, AcquireAnswer answer) {
        if (answer instanceof AcquireAnswer.Busy busy) {
            awaited.put(request.resource(), request.ticket());
            alarm.ringNoLaterThan(time.nanos() + INTERVAL);
            return busy.remaining().isZero()
                    ? new AcquireAnswer.Busy(UNTIL_THE_LOOK_FAILS, busy.holder(), busy.elsewhere())
                    : busy;
        }
        awaited.remove(request.resource(), request.ticket());
        return answer;
    }

    @Override
    public AcquireAnswer.@Nullable Granted reacquire(Ticket released, LeaseRequest request) throws Exception {
        return store.reacquire(released, request);
    }

    @Override
    public RenewAnswer renew(LeaseRequest request) throws Exception {
        return store.renew(request);
    }

    @Override
    public void release(Resource resource, Ticket ticket) throws Exception {
        awaited.remove(resource, ticket);
        store.release(resource, ticket);
    }

    @Override
    public @Nullable String warning() throws Exception {
        return store.warning();
    }

    @Override
    public @Nullable String bottleneck() {
        return store.bottleneck();
    }

    @Override
    public @Nullable LeaseBatches batches() {
        LeaseBatches batches = store.batches();
        return batches == null ? null : new WatchedBatches(batches);
    }

    @Override
    public void close() {
        alarm.close();
    }

    private void look() {
        try {
            for (Resource free : look.free(List.copyOf(awaited.keySet()))) {
                // A waiter that is woken asks the store again, and is added again if it is refused
                awaited.remove(free);
                wakeUps.mayBeFree(free);
            }
        } catch (Exception e) {
            log.debug("Free locks could not be looked for, which is tried again in a second", e);
        }
        if (!awaited.isEmpty()) {
            alarm.ringNoLaterThan(time.nanos() + INTERVAL);
        }
    }

    private final class WatchedBatches implements LeaseBatches {

        private final LeaseBatches batches;

        WatchedBatches(LeaseBatches batches) {
            this.batches = batches;
        }

        @Override
        public boolean isAsynchronous() {
            return batches.isAsynchronous();
        }

        @Override
        public List<CompletableFuture<AcquireAnswer>> acquire(List<LeaseRequest> requests) throws Exception {
            List<CompletableFuture<AcquireAnswer>> answers = batches.acquire(requests);
            return IntStream.range(0, requests.size())
                    .mapToObj(i -> answers.get(i).thenApply(answer -> watched(requests.get(i), answer)))
                    .toList();
        }

        @Override
        public List<CompletableFuture<RenewAnswer>> renew(List<LeaseRequest> requests) throws Exception {
            return batches.renew(requests);
        }

        @Override
        public List<CompletableFuture<ReleaseAnswer>> release(List<LeaseRelease> releases) throws Exception {
            releases.forEach(release -> awaited.remove(release.resource(), release.ticket()));
            return batches.release(releases);
        }
    }
}
