package io.coordination.spring.metrics;

import static io.coordination.spring.metrics.MetersByName.increment;
import static io.coordination.spring.metrics.MetersByName.recordTime;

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
 * The meters for locks, tagged with the lock name and never with a key. After 1000 names, all further locks share the
 * name {@code (other)}. Events before {@link #bindTo} are reflected in the gauges, but not in timers and counters.
 */
public final class LockMeters implements LockObserver, LockNameListener {

    private final MetersByName<NameMeters> byName =
            new MetersByName<>("lock", "name", NameMeters::new, NameMeters::registerIn);

    /**
     * Registers the meters for all current and future names.
     *
     * @throws IllegalStateException if the meters are already bound to a registry
     */
    public void bindTo(MeterRegistry target) {
        byName.bindTo(new Meters(target, "coordination.lock."));
    }

    /** Registers the meters for a name, with an initial value of zero. */
    @Override
    public void lockNamed(String name) {
        byName.getOrCreate(name);
    }

    @Override
    public void lockNamed(String name, int permits) {
        byName.getOrCreate(name).permits.set(permits);
    }

    @Override
    public void onPermitsRequested(Resource lock, int permits) {
        lockNamed(lock.name(), permits);
    }

    @Override
    public void waiting(Resource resource) {
        NameMeters meters = byName.getOrCreate(resource.name());
        meters.waiting.incrementAndGet();
        increment(meters.contended);
    }

    @Override
    public void acquired(Resource resource, FencingToken token, Duration waited, boolean contended) {
        NameMeters meters = byName.getOrCreate(resource.name());
        meters.decrementWaiting(contended);
        meters.active.incrementAndGet();
        recordTime(meters.acquired, waited);
    }

    @Override
    public void notAcquired(Resource resource, Duration waited, boolean contended, @Nullable Reason reason) {
        NameMeters meters = byName.getOrCreate(resource.name());
        meters.decrementWaiting(contended);
        recordTime(meters.notAcquired(reason), waited);
    }

    @Override
    public void onDeadlock(Resource resource) {
        increment(byName.getOrCreate(resource.name()).deadlocks);
    }

    @Override
    public void ended(EndedLease ended) {
        NameMeters meters = byName.getOrCreate(ended.resource().name());
        meters.active.decrementAndGet();
        recordTime(meters.held, ended.heldFor());
    }

    @Override
    public void lost(LeaseLoss loss) {
        increment(byName.getOrCreate(loss.resource().name()).lost);
    }

    /** The meters of one lock name. Created once per name, so that acquiring a lock requires no registry lookup. */
    private static final class NameMeters {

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
            acquired = createAcquireTimer(meters, "acquired");
            busy = createAcquireTimer(meters, "busy");
            cancelled = createAcquireTimer(meters, "cancelled");
            failed = createAcquireTimer(meters, "failed");
            held = meters.timer("held", "How long leases were held");
            contended = meters.counter("contended", "Acquisitions that had to wait");
            lost = meters.counter("lost", "Leases that ended before they were released");
            deadlocks = meters.counter("deadlocks", "Acquisitions that were refused to break a deadlock");
            meters.gauge("active", "Leases currently held", active, AtomicInteger::get);
            meters.gauge("waiting", "Acquisitions currently waiting", waiting, AtomicInteger::get);
            meters.gauge(
                    "permits",
                    "Maximum concurrent holders of one key, across all instances",
                    permits,
                    AtomicInteger::get);
        }

        private void decrementWaiting(boolean hasWaited) {
            if (hasWaited) {
                waiting.decrementAndGet();
            }
        }

        private static Timer createAcquireTimer(Meters meters, String outcome) {
            return meters.with("outcome", outcome).timer("acquire", "Time from requesting a lease to the outcome");
        }

        private @Nullable Timer notAcquired(@Nullable Reason reason) {
            if (reason == null) {
                return cancelled;
            }
            return reason == Reason.BUSY ? busy : failed;
        }
    }
}
