package io.coordination.spring.metrics;

import static io.coordination.spring.metrics.MetersByName.increment;
import static io.coordination.spring.metrics.MetersByName.time;

import io.coordination.lock.EndedLease;
import io.coordination.lock.FencingToken;
import io.coordination.lock.LeaseLoss;
import io.coordination.lock.LockNotAcquiredException.Reason;
import io.coordination.lock.LockObserver;
import io.coordination.lock.Resource;
import io.coordination.spring.method.LockNameListener;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The meters of locks, tagged with the name of the lock and never with a key. After 1000 names, all further ones share the name {@code (other)}. An event before
 * {@link #bindTo} is in the gauges, but not in timers and counters.
 */
public final class LockMeters implements LockObserver, LockNameListener {

    private final MetersByName<OfName> byName = new MetersByName<>("lock", "name", OfName::new, OfName::registerIn);

    /**
     * Registers the meters, those of names known by now and those to come.
     *
     * @throws IllegalStateException if they are in a registry already
     */
    public void bindTo(MeterRegistry target) {
        byName.bindTo(new Meters(target, "coordination.lock."));
    }

    /** Registers the meters of a name at zero. */
    @Override
    public void lockNamed(String name) {
        byName.of(name);
    }

    @Override
    public void lockNamed(String name, int permits) {
        byName.of(name).permits.set(permits);
    }

    @Override
    public void permitsRequested(Resource lock, int permits) {
        lockNamed(lock.name(), permits);
    }

    @Override
    public void waiting(Resource resource) {
        OfName meters = byName.of(resource.name());
        meters.waiting.incrementAndGet();
        increment(meters.contended);
    }

    @Override
    public void acquired(Resource resource, FencingToken token, Duration waited, boolean contended) {
        OfName meters = byName.of(resource.name());
        meters.leavesQueue(contended);
        meters.active.incrementAndGet();
        time(meters.acquired, waited);
    }

    @Override
    public void notAcquired(Resource resource, Duration waited, boolean contended, @Nullable Reason reason) {
        OfName meters = byName.of(resource.name());
        meters.leavesQueue(contended);
        time(meters.notAcquired(reason), waited);
    }

    @Override
    public void deadlocked(Resource resource) {
        increment(byName.of(resource.name()).deadlocks);
    }

    @Override
    public void ended(EndedLease ended) {
        OfName meters = byName.of(ended.resource().name());
        meters.active.decrementAndGet();
        time(meters.held, ended.heldFor());
    }

    @Override
    public void lost(LeaseLoss loss) {
        increment(byName.of(loss.resource().name()).lost);
    }

    /** Made once for each name, so that nothing is looked up while locks are taken. */
    private static final class OfName {

        private final AtomicInteger active = new AtomicInteger();
        private final AtomicInteger waiting = new AtomicInteger();
        private final AtomicInteger permits = new AtomicInteger(1);
        private volatile @Nullable Timer acquired;
        private volatile @Nullable Timer busy;
        private volatile @Nullable Timer cancelled;
        private volatile @Nullable Timer failed;
        private volatile @Nullable Timer held;
        private volatile @Nullable Counter contended;
        private volatile @Nullable Counter lost;
        private volatile @Nullable Counter deadlocks;

        void registerIn(Meters meters) {
            acquired = acquire(meters, "acquired");
            busy = acquire(meters, "busy");
            cancelled = acquire(meters, "cancelled");
            failed = acquire(meters, "failed");
            held = meters.timer("held", "For how long leases were held");
            contended = meters.counter("contended", "Acquisitions that had to wait");
            lost = meters.counter("lost", "Leases that ended before they were released");
            deadlocks = meters.counter("deadlocks", "Acquisitions that were refused to break a deadlock");
            meters.gauge("active", "Leases held now", active, AtomicInteger::get);
            meters.gauge("waiting", "Acquisitions that wait now", waiting, AtomicInteger::get);
            meters.gauge(
                    "permits",
                    "Callers that may hold one key at once, on all instances together",
                    permits,
                    AtomicInteger::get);
        }

        private void leavesQueue(boolean hasWaited) {
            if (hasWaited) {
                waiting.decrementAndGet();
            }
        }

        private static Timer acquire(Meters meters, String outcome) {
            return meters.with("outcome", outcome).timer("acquire", "Time from asking for a lease to the answer");
        }

        private @Nullable Timer notAcquired(@Nullable Reason reason) {
            if (reason == null) {
                return cancelled;
            }
            return reason == Reason.BUSY ? busy : failed;
        }
    }
}
