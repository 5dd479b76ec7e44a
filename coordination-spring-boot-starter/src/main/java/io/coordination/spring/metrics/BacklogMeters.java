package io.coordination.spring.metrics;

import io.coordination.durable.DurableListeners;
import io.coordination.durable.ListenerBacklog;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.Workers;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.SmartLifecycle;

/**
 * The gauges for listeners of durable topics. A background thread queries the database, so a scrape reads only from
 * memory. Does nothing if there is no durable topic.
 */
public final class BacklogMeters implements SmartLifecycle {

    private static final Logger log = SanitizingLogger.named("io.coordination.durable");

    private static final long MIN_PAUSE = Duration.ofSeconds(5).toNanos();
    private static final long MAX_PAUSE = Duration.ofSeconds(30).toNanos();
    private static final int PAUSE_PER_QUERY_TIME = 10;
    private static final long MAX_AGE = Duration.ofMinutes(2).toNanos();

    private final BeanFactory beans;
    private final TimeSource time;
    private final Scheduler scheduler;
    private final Executor thread = Workers.onDemand("coordination-backlog-meters");

    /** Guards {@link #gauges}, because a query from before a restart of this bean may still be running. */
    private final ReentrantLock updating = new ReentrantLock();

    private final Map<Name, List<Meter>> gauges = new HashMap<>();
    private volatile Reading latest = new Reading(Map.of(), 0);
    private volatile @Nullable Poller poller;

    /** @param beans provides the registry and the {@link DurableListeners} at application startup */
    public BacklogMeters(BeanFactory beans, TimeSource time, Scheduler scheduler) {
        this.beans = beans;
        this.time = time;
        this.scheduler = scheduler;
    }

    @Override
    public void start() {
        beans.getBeanProvider(DurableListeners.class).ifUnique(listeners -> {
            Poller started = new Poller(listeners, beans.getBean(MeterRegistry.class));
            poller = started;
            thread.execute(started::poll);
        });
    }

    @Override
    public void stop() {
        poller = null;
    }

    @Override
    public boolean isRunning() {
        return poller != null;
    }

    /** Returns the number of stored dead letters of all registered listeners, as of the last query. */
    long deadLetters() {
        return latest.figures.values().stream().mapToLong(Figures::deadLetters).sum();
    }

    private void update(List<ListenerBacklog> backlogs, MeterRegistry registry) {
        Map<Name, Figures> figures = new HashMap<>();
        for (ListenerBacklog backlog : backlogs) {
            Name name = figures.size() < LimitedNames.MOST ? Name.of(backlog) : Name.OTHER;
            figures.merge(name, Figures.of(backlog), Figures::plus);
        }
        updating.lock();
        try {
            latest = new Reading(figures, time.nanos());
            gauges.forEach((name, meters) -> {
                if (!figures.containsKey(name)) {
                    meters.forEach(registry::remove);
                }
            });
            gauges.keySet().retainAll(figures.keySet());
            figures.keySet().forEach(name -> gauges.computeIfAbsent(name, added -> register(added, registry)));
        } finally {
            updating.unlock();
        }
    }

    private List<Meter> register(Name name, MeterRegistry registry) {
        Meters meters = new Meters(registry, MessageMeters.PREFIX)
                .with("topic", name.topic)
                .with("listener", name.listener);
        return List.of(
                meters.gauge("backlog", "Durable messages waiting for a listener", this, of(name, Figures::messages)),
                meters.nanos("backlog.age", "Age of the oldest waiting message", this, of(name, Figures::ageNanos)),
                meters.gauge(
                        "dead.letters.stored", "Dead letters in the database", this, of(name, Figures::deadLetters)));
    }

    /**
     * Reports NaN for outdated readings, so that an instance that cannot reach the database does not contradict the
     * other instances for long.
     */
    private static ToDoubleFunction<BacklogMeters> of(Name name, ToDoubleFunction<Figures> value) {
        return meters -> {
            Reading reading = meters.latest;
            Figures figures = reading.figures.get(name);
            boolean isOutdated = meters.time.nanos() - reading.atNanos > MAX_AGE;
            return figures == null || isOutdated ? Double.NaN : value.applyAsDouble(figures);
        };
    }

    /** Polls the backlogs repeatedly from start until stop. */
    private final class Poller {

        private final DurableListeners listeners;
        private final MeterRegistry registry;
        private boolean hasWarned;

        Poller(DurableListeners listeners, MeterRegistry registry) {
            this.listeners = listeners;
            this.registry = registry;
        }

        void poll() {
            if (poller != this) {
                return;
            }
            long began = time.nanos();
            try {
                update(listeners.backlogs(), registry);
                hasWarned = false;
            } catch (RuntimeException failure) {
                if (!hasWarned && poller == this) {
                    log.warn(
                            "The meters of durable listeners will not be updated until the database is" + " available again: {}",
                            failure.toString());
                }
                hasWarned = true;
            }
            // Every instance polls, so back off after a slow query to leave the database time for other work
            long ended = time.nanos();
            long pause = Math.min(MAX_PAUSE, Math.max(MIN_PAUSE, PAUSE_PER_QUERY_TIME * (ended - began)));
            Scheduler.Scheduled unused = scheduler.at(ended + pause, () -> thread.execute(this::poll));
        }
    }

    private record Reading(Map<Name, Figures> figures, long atNanos) {}

    private record Name(String topic, String listener) {

        static final Name OTHER = new Name(LimitedNames.OTHER, LimitedNames.OTHER);

        /** Prometheus treats an empty label as missing. */
        static Name of(ListenerBacklog backlog) {
            return new Name(backlog.topic(), backlog.listener().isEmpty() ? "(none)" : backlog.listener());
        }
    }

    private record Figures(long messages, long ageNanos, long deadLetters) {

        static Figures of(ListenerBacklog backlog) {
            return new Figures(backlog.messages(), backlog.oldest().toNanos(), backlog.deadLetters());
        }

        Figures plus(Figures other) {
            return new Figures(
                    messages + other.messages, Math.max(ageNanos, other.ageNanos), deadLetters + other.deadLetters);
        }
    }
}
