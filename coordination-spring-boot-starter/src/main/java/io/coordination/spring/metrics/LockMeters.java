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
import io.micrometer.core.instrument.Gauge;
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

    private final MetersByName<OfName> byName = new MetersByName<>("lock", OfName::new, OfName::registerIn);

    /**
     * Registers the meters, those of names known by now and those to come.
     *
     * @throws IllegalStateException if they are in a registry already
     */
    public void bindTo(MeterRegistry target) {
        byName.bindTo(target);
    }

    /** Registers the meters of a name at zero. */
    @Override
    public void lockNamed(String name) {
        byName.of(name);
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
        time(reason == null ? meters.cancelled : reason == Reason.BUSY ? meters.busy : meters.failed, waited);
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

        private final String name;
        private final AtomicInteger active = new AtomicInteger();
        private final AtomicInteger waiting = new AtomicInteger();
        private volatile @Nullable Timer acquired;
        private volatile @Nullable Timer busy;
        private volatile @Nullable Timer cancelled;
        private volatile @Nullable Timer failed;
        private volatile @Nullable Timer held;
        private volatile @Nullable Counter contended;
        private volatile @Nullable Counter lost;

        OfName(String name) {
            this.name = name;
        }

        void registerIn(MeterRegistry registry) {
            acquired = acquire(registry, "acquired");
            busy = acquire(registry, "busy");
            cancelled = acquire(registry, "cancelled");
            failed = acquire(registry, "failed");
            held = Timer.builder("coordination.lock.held")
                    .description("For how long leases were held")
                    .tag("name", name)
                    .register(registry);
            contended = counter(registry, "coordination.lock.contended", "Acquisitions that had to wait");
            lost = counter(registry, "coordination.lock.lost", "Leases that ended before they were released");
            gauge(registry, "coordination.lock.active", "Leases held now", active);
            gauge(registry, "coordination.lock.waiting", "Acquisitions that wait now", waiting);
        }

        private void leavesQueue(boolean hasWaited) {
            if (hasWaited) {
                waiting.decrementAndGet();
            }
        }

        private Timer acquire(MeterRegistry registry, String outcome) {
            return Timer.builder("coordination.lock.acquire")
                    .description("Time from asking for a lease to the answer")
                    .tag("name", name)
                    .tag("outcome", outcome)
                    .register(registry);
        }

        private Counter counter(MeterRegistry registry, String meter, String description) {
            return Counter.builder(meter)
                    .description(description)
                    .tag("name", name)
                    .register(registry);
        }

        private void gauge(MeterRegistry registry, String meter, String description, AtomicInteger value) {
            Gauge.builder(meter, value, AtomicInteger::get)
                    .description(description)
                    .tag("name", name)
                    .register(registry);
        }
    }
}
