package io.coordination.lock;

import io.coordination.Internal;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.SerialTask;
import io.coordination.runtime.Workers;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Polls the store, in a single call, to find out which awaited locks are free. It polls once a second while wake-ups
 * arrive. It polls every 10 to 100 ms while they may be missing, for example behind a connection pooler, without
 * permission to use a channel, or with a store that sends none.
 *
 * <p>Threading, blocking and failure behavior are those of the underlying store. A failed poll is retried a second
 * later.
 *
 * @hidden
 */
@Internal
public final class PolledLeaseStore implements BlockingLeaseStore, AutoCloseable {

    private static final Logger log = SanitizingLogger.named("io.coordination.lock");

    private static final Duration MIN_PAUSE = Duration.ofMillis(10);
    private static final Duration MAX_PAUSE = Duration.ofMillis(100);
    private static final Duration PAUSE_WITH_WAKE_UPS = Duration.ofSeconds(1);

    /** Followers wait for this lock as long as they run, so quick polls would never end. */
    private static final String LEADER_LOCK = "leader";

    /**
     * The wait that is reported instead of zero for a busy lock. A successful poll triggers the next attempt earlier.
     */
    private static final Duration FALLBACK_WAIT = Duration.ofSeconds(5);

    private final BlockingLeaseStore store;
    private final Look freeLockQuery;
    private final SharedWakeUps wakeUps;
    private final SerialTask polling;
    private final TimeSource time;

    /** The ticket of the latest rejected attempt for each resource. */
    private final Map<Resource, Ticket> awaited = new ConcurrentHashMap<>();

    private volatile long refusedAt;
    private volatile boolean hasPollFailed;

    /** The time of the last poll, or at which the first waiter arrived. */
    private volatile long polledAt;

    /**
     * A query that polls the store for free locks.
     *
     * @hidden
     */
    @FunctionalInterface
    public interface Look {

        /** Returns the given locks that are free. Throws an exception if the store does not respond. */
        Collection<Resource> free(List<Resource> awaited) throws Exception;
    }

    /**
     * Creates a store that finds free locks with the given query and notifies the listeners of {@code wakeUps}. The
     * scheduler and the time source must use the same clock.
     */
    public PolledLeaseStore(
            BlockingLeaseStore store,
            Look freeLockQuery,
            SharedWakeUps wakeUps,
            String name,
            TimeSource time,
            Scheduler scheduler) {
        this.store = store;
        this.freeLockQuery = freeLockQuery;
        this.wakeUps = wakeUps;
        this.time = time;
        this.polling =
                new SerialTask("Polling for free locks", this::pollIfDue, Workers.onDemand(name), time, scheduler);
    }

    @Override
    public AcquireAnswer acquire(LeaseRequest request) throws Exception {
        return track(request, store.acquire(request));
    }

    private AcquireAnswer track(LeaseRequest request, AcquireAnswer answer) {
        if (answer instanceof AcquireAnswer.Busy busy) {
            refusedAt = time.nanos();
            hasPollFailed = false;
            if (awaited.isEmpty()) {
                polledAt = refusedAt;
            }
            awaited.put(request.resource(), request.ticket());
            schedulePoll();
            return busy.remaining().isZero()
                    ? new AcquireAnswer.Busy(FALLBACK_WAIT, busy.holder(), busy.elsewhere())
                    : busy;
        }
        awaited.remove(request.resource(), request.ticket());
        // Without wake-ups, the holder does not learn of later waiters
        return answer instanceof AcquireAnswer.Granted granted && !wakeUps.isReceiving()
                ? new AcquireAnswer.Granted(granted.tokenBase(), granted.countsFrom(), true)
                : answer;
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
        return batches == null ? null : new TrackingBatches(batches);
    }

    @Override
    public void close() {
        polling.cancel();
    }

    private boolean needsQuickPolls() {
        return !hasPollFailed && !(wakeUps.reachesAll() && wakeUps.isReceiving()) && hasCallers();
    }

    private boolean hasCallers() {
        return awaited.keySet().stream().anyMatch(lock -> !lock.name().equals(LEADER_LOCK));
    }

    /** The pause grows with the wait and with the number of locks, which bounds the load on the store. */
    private void schedulePoll() {
        if (hasCallers()) {
            long pause = Math.max((time.nanos() - refusedAt) / 10, MIN_PAUSE.toNanos() * awaited.size());
            polling.requestAfter(
                    pause < MAX_PAUSE.toNanos() && needsQuickPolls() ? Duration.ofNanos(pause) : MAX_PAUSE);
        } else if (!awaited.isEmpty()) {
            polling.requestAfter(PAUSE_WITH_WAKE_UPS.minusNanos(time.nanos() - polledAt));
        }
    }

    private void pollIfDue() {
        if (!awaited.isEmpty() && (needsQuickPolls() || time.nanos() - polledAt >= PAUSE_WITH_WAKE_UPS.toNanos())) {
            polledAt = time.nanos();
            poll();
        }
        schedulePoll();
    }

    private void poll() {
        hasPollFailed = false;
        try {
            for (Resource free : freeLockQuery.free(List.copyOf(awaited.keySet()))) {
                // A woken waiter retries, and is added again if the store rejects it
                awaited.remove(free);
                wakeUps.notifyLocalListeners(free);
            }
        } catch (Exception e) {
            hasPollFailed = true;
            log.debug("Polling for free locks failed; retrying in one second", e);
        }
    }

    private final class TrackingBatches implements LeaseBatches {

        private final LeaseBatches batches;

        TrackingBatches(LeaseBatches batches) {
            this.batches = batches;
        }

        @Override
        public boolean isAsynchronous() {
            return batches.isAsynchronous();
        }

        @Override
        public List<CompletableFuture<AcquireAnswer>> acquire(List<LeaseRequest> requests) throws Exception {
            List<CompletableFuture<AcquireAnswer>> answers = batches.acquire(requests);
            List<CompletableFuture<AcquireAnswer>> tracked = new ArrayList<>();
            for (LeaseRequest request : requests) {
                tracked.add(answers.get(tracked.size()).thenApply(answer -> track(request, answer)));
            }
            return tracked;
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
