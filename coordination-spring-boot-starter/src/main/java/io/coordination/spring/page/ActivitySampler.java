package io.coordination.spring.page;

import io.coordination.Internal;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessagesStatus;
import io.coordination.durable.DurableListeners;
import io.coordination.durable.ListenerBacklog;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.OperationCounts;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.SerialTask;
import io.coordination.runtime.Workers;
import io.coordination.spring.actuate.RingBuffer;
import io.coordination.spring.page.Activity.Gauges;
import io.coordination.spring.page.Activity.Sample;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Samples this instance every 5 s and retains 15 minutes of samples, so that the charts are already filled when the
 * dashboard is first opened. Thread-safe.
 *
 * @hidden
 */
@Internal
public final class ActivitySampler implements SmartLifecycle {

    private static final Logger log = SanitizingLogger.named("io.coordination.page");

    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final int SAMPLES_PER_MINUTE = 12;
    private static final int SAMPLES_PER_BACKLOG_QUERY = 6;

    private final ActivityCounters counters;
    private final TimeSource time;
    private final List<AtomicOperationExecutor> executors;
    private final List<CrossInstanceSynchronizer> synchronizers;
    private final @Nullable DurableListeners durable;
    private final Executor executor = Workers.onDemand("coordination-page-sampler");
    private final AtomicBoolean isQuerying = new AtomicBoolean();
    private final RingBuffer<Sample> samples =
            new RingBuffer<>((int) Activity.STEP.multipliedBy(Activity.STEPS).dividedBy(INTERVAL) + 1);

    /** The stored backlog of each topic; null until it has been read from the database. */
    private volatile @Nullable Map<String, Long> storedBacklogs;

    /** Does not run on the timer thread, which renews leases and must not block on another component's lock. */
    private final SerialTask sampling;

    private volatile boolean isRunning;

    /** Used only by the task. */
    private long nextTick;

    /** @param beans provides the executors, synchronizers and durable listeners to sample */
    public ActivitySampler(ActivityCounters counters, BeanFactory beans, TimeSource time, Scheduler scheduler) {
        this.counters = counters;
        this.time = time;
        this.sampling = new SerialTask("Sampling the activity", this::tick, executor, time, scheduler);
        executors =
                beans.getBeanProvider(AtomicOperationExecutor.class).stream().toList();
        synchronizers =
                beans.getBeanProvider(CrossInstanceSynchronizer.class).stream().toList();
        durable = beans.getBeanProvider(DurableListeners.class).getIfUnique();
        samples.add(new Sample(time.nanos(), Activity.Counts.ZERO, Gauges.ZERO));
    }

    @Override
    public void start() {
        isRunning = true;
        sampling.resume();
        sampling.requestAfter(Duration.ZERO);
    }

    @Override
    public void stop() {
        isRunning = false;
        sampling.cancel();
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    /** Returns the recent activity, reading only in-memory state. */
    Activity read(int maxContended) {
        List<Sample> recentSamples = new ArrayList<>(samples.newestFirst());
        Sample now = sample();
        recentSamples.add(0, now);
        return new Activity(Activity.steps(recentSamples), now.gauges(), counters.contended.top(maxContended));
    }

    /** @param byTopic the number of pending durable messages for each topic, freshly read from the database */
    void updateStoredBacklogs(Map<String, Long> byTopic) {
        storedBacklogs = byTopic;
    }

    private void tick() {
        long tickNumber = nextTick++;
        if (tickNumber > 0 && tickNumber % SAMPLES_PER_MINUTE == 0) {
            counters.contended.startNextMinute();
        }
        if (durable != null && tickNumber % SAMPLES_PER_BACKLOG_QUERY == 0 && isQuerying.compareAndSet(false, true)) {
            executor.execute(() -> queryStoredBacklogs(durable));
        }
        try {
            samples.add(sample());
        } finally {
            sampling.requestAfter(INTERVAL);
        }
    }

    private void queryStoredBacklogs(DurableListeners listeners) {
        try {
            updateStoredBacklogs(listeners.backlogs().stream()
                    .collect(Collectors.toMap(ListenerBacklog::topic, ListenerBacklog::messages, Long::sum)));
        } catch (RuntimeException failure) {
            log.debug("The backlog could not be read. Its chart keeps the previous value.", failure);
        } finally {
            isQuerying.set(false);
        }
    }

    private Sample sample() {
        Map<String, Long> stored = storedBacklogs;
        Gauges gauges = new Gauges(
                counters.waiters(),
                executors.stream()
                        .mapToLong(operations -> queued(operations.counts()))
                        .sum(),
                synchronizers.stream()
                        .mapToLong(synchronizer -> backlog(synchronizer.status(), stored))
                        .sum(),
                stored == null ? null : stored.values().stream().reduce(0L, Long::sum));
        return new Sample(time.nanos(), counters.totals(), gauges);
    }

    private static long queued(OperationCounts counts) {
        return counts.waiting()
                + counts.queued().values().stream()
                        .mapToLong(Integer::longValue)
                        .sum();
    }

    /** Excludes durable topics, because the stored backlog already includes their messages. */
    private static long backlog(MessagesStatus status, @Nullable Map<String, Long> stored) {
        return status.heldBackMessages()
                + status.subscribers().stream()
                        .filter(subscriber -> stored == null || !stored.containsKey(subscriber.topic()))
                        .mapToLong(MessagesStatus.SubscriberProgress::waiting)
                        .sum();
    }
}
