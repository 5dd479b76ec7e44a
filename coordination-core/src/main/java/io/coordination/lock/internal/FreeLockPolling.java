package io.coordination.lock.internal;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;
import io.coordination.lock.Ticket;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.SerialTask;
import io.coordination.runtime.Workers;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/**
 * Polls the store, in a single call, to find out which awaited locks are free. It polls once a second while wake-ups
 * arrive. It polls every 10 to 100 ms while they may be missing, for example behind a connection pooler, without
 * permission to use a channel, or with a store that sends none.
 *
 * <p>Thread-safe. A failed poll is retried a second
 * later.
 */
public final class FreeLockPolling implements AutoCloseable {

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

    public final BlockingLeaseStore store;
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
     */
    @FunctionalInterface
    public interface Look {

        /** Returns the given locks that are free. Throws an exception if the store does not respond. */
        Collection<Resource> free(List<Resource> awaited) throws Exception;
    }

    /**
     * Finds free locks with the given query and notifies the listeners of {@code wakeUps}. The
     * scheduler and the time source must use the same clock.
     */
    public FreeLockPolling(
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

    /** Follows the answers of the store. Returns the answer for the lock manager. */
    public AcquireAnswer track(LeaseRequest request, AcquireAnswer answer) {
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

    public void forget(Resource resource, Ticket ticket) {
        awaited.remove(resource, ticket);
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
}
