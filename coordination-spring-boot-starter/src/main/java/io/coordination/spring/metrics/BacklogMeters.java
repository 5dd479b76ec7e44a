package io.coordination.spring.metrics;

import io.coordination.Internal;
import io.coordination.durable.DurableListeners;
import io.coordination.durable.DurableTopics;
import io.coordination.durable.ListenerBacklog;
import io.coordination.runtime.Outage;
import io.coordination.runtime.SerialTask;
import io.coordination.runtime.Workers;
import io.coordination.runtime.internal.Mutex;
import io.coordination.spring.internal.context.LimitedNames;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.SmartLifecycle;

/**
 * The gauges for listeners of durable topics. A background thread queries the database, so a scrape reads only from
 * memory. Does nothing if there is no durable topic.
 *
 * @hidden
 */
@Internal
public final class BacklogMeters implements SmartLifecycle {

    private static final long MIN_POLL_DELAY_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long MAX_POLL_DELAY_NANOS = Duration.ofSeconds(30).toNanos();
    private static final int DELAY_TO_QUERY_TIME_RATIO = 10;
    private static final long MAX_AGE_NANOS = Duration.ofMinutes(2).toNanos();

    private final BeanFactory beans;
    private final TimeSource time;
    private final Scheduler scheduler;
    private final Executor executor = Workers.onDemand("coordination-backlog-meters");

    /** Guards {@link #gauges}, because a query from before a restart of this bean may still be running. */
    private final Mutex updateLock = new Mutex();

    private final Map<ListenerKey, List<Meter>> gauges = new HashMap<>();
    private volatile Reading latest = new Reading(Map.of(), 0);
    private volatile @Nullable Poller poller;

    /**
     * Creates the meters.
     *
     * @param beans provides the registry and the {@link DurableListeners} at application startup
     */
    public BacklogMeters(BeanFactory beans, TimeSource time, Scheduler scheduler) {
        this.beans = beans;
        this.time = time;
        this.scheduler = scheduler;
    }

    @Override
    public void start() {
        UsedBeans used = UsedBeans.of(beans);
        if (used.isUsed(DurableTopics.class)) {
            beans.getBeanProvider(DurableListeners.class).ifUnique(this::poll);
        } else {
            used.whenUsed(DurableTopics.class, topics -> poll(topics.listeners()));
        }
    }

    private void poll(DurableListeners listeners) {
        stop();
        Poller started = new Poller(listeners, beans.getBean(MeterRegistry.class));
        poller = started;
        started.task.request();
    }

    @Override
    public void stop() {
        Poller stopped = poller;
        poller = null;
        if (stopped != null) {
            stopped.task.cancel();
        }
    }

    @Override
    public boolean isRunning() {
        return poller != null;
    }

    /** Returns the number of stored dead letters of all registered listeners, as of the last query. */
    long deadLetters() {
        return latest.stats.values().stream()
                .mapToLong(BacklogStats::deadLetters)
                .sum();
    }

    private void update(List<ListenerBacklog> backlogs, MeterRegistry registry) {
        Map<ListenerKey, BacklogStats> stats = new HashMap<>();
        for (ListenerBacklog backlog : backlogs) {
            ListenerKey key = stats.size() < LimitedNames.MAX_NAMES ? ListenerKey.from(backlog) : ListenerKey.OTHER;
            stats.merge(key, BacklogStats.from(backlog), BacklogStats::plus);
        }
        updateLock.run(() -> {
            latest = new Reading(stats, time.nanos());
            gauges.forEach((key, meters) -> {
                if (!stats.containsKey(key)) {
                    meters.forEach(registry::remove);
                }
            });
            gauges.keySet().retainAll(stats.keySet());
            stats.keySet().forEach(key -> gauges.computeIfAbsent(key, added -> register(added, registry)));
        });
    }

    private List<Meter> register(ListenerKey key, MeterRegistry registry) {
        Meters meters = new Meters(registry, MessageMeters.PREFIX)
                .with("topic", key.topic)
                .with("listener", key.listener);
        var stats = new StatusMeters<>(meters, this, source -> source.currentStats(key));
        return List.of(
                stats.gauge("backlog", "Durable messages waiting for a listener", orNaN(BacklogStats::messages)),
                stats.timeGauge("backlog.age", "Age of the oldest waiting message", orNaN(BacklogStats::ageNanos)),
                stats.gauge("dead.letters.stored", "Dead letters in the database", orNaN(BacklogStats::deadLetters)),
                stats.gauge("listener.paused", "1 if the listener is paused", orNaN(now -> now.isPaused() ? 1 : 0)));
    }

    /**
     * Returns nothing for an outdated reading, so that an instance that cannot reach the database does not contradict
     * the other instances for long.
     */
    private Optional<BacklogStats> currentStats(ListenerKey key) {
        Reading reading = latest;
        boolean isOutdated = time.nanos() - reading.atNanos > MAX_AGE_NANOS;
        return isOutdated ? Optional.empty() : Optional.ofNullable(reading.stats.get(key));
    }

    private static ToDoubleFunction<Optional<BacklogStats>> orNaN(ToDoubleFunction<BacklogStats> value) {
        return stats -> stats.map(value::applyAsDouble).orElse(Double.NaN);
    }

    /** Polls the backlogs repeatedly from start until stop. */
    private final class Poller {

        private final DurableListeners listeners;
        private final MeterRegistry registry;
        private final SerialTask task = new SerialTask("The query of backlogs", this::poll, executor, time, scheduler);
        private final Outage outage = new Outage("The update of the backlog meters");

        Poller(DurableListeners listeners, MeterRegistry registry) {
            this.listeners = listeners;
            this.registry = registry;
        }

        void poll() {

            long startNanos = time.nanos();
            try {
                update(listeners.backlogs(), registry);
                outage.onSuccess();
            } catch (RuntimeException failure) {
                outage.onFailure(failure, time.nanos());
            }
            // Every instance polls, so back off after a slow query to leave the database time for other work
            long endNanos = time.nanos();
            long delayNanos = Math.min(
                    MAX_POLL_DELAY_NANOS,
                    Math.max(MIN_POLL_DELAY_NANOS, DELAY_TO_QUERY_TIME_RATIO * (endNanos - startNanos)));
            task.requestAfter(Duration.ofNanos(delayNanos));
        }
    }

    private record Reading(Map<ListenerKey, BacklogStats> stats, long atNanos) {}

    private record ListenerKey(String topic, String listener) {

        static final ListenerKey OTHER = new ListenerKey(LimitedNames.OTHER, LimitedNames.OTHER);

        /**
         * Creates the key for a backlog. An empty listener name becomes "(none)", because Prometheus treats an empty
         * label as missing.
         */
        static ListenerKey from(ListenerBacklog backlog) {
            return new ListenerKey(backlog.topic(), backlog.listener().isEmpty() ? "(none)" : backlog.listener());
        }
    }

    private record BacklogStats(long messages, long ageNanos, long deadLetters, boolean isPaused) {

        static BacklogStats from(ListenerBacklog backlog) {
            return new BacklogStats(
                    backlog.messages(), backlog.oldest().toNanos(), backlog.deadLetters(), backlog.pause() != null);
        }

        BacklogStats plus(BacklogStats other) {
            return new BacklogStats(
                    messages + other.messages,
                    Math.max(ageNanos, other.ageNanos),
                    deadLetters + other.deadLetters,
                    isPaused || other.isPaused);
        }
    }
}
