package io.coordination.durable;

import io.coordination.channel.Channel;
import io.coordination.durable.Cursor.Kind;
import io.coordination.durable.internal.WaiverExchange;
import io.coordination.runtime.LogText;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.SerialTask;
import io.coordination.runtime.Workers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Manages the durable topics on this instance: checks that their tables exist, registers their listeners, and runs the
 * heartbeat. Thread-safe.
 */
final class LocalTopics {

    private static final Logger log = SanitizingLogger.named("io.coordination.durable");

    /** The heartbeat interval. Each heartbeat also finds work whose wake-up was lost. */
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(1);

    private static final long ANNOUNCE_INTERVAL_NANOS = Duration.ofHours(1).toNanos();

    final DurableContext context;
    final LogLinks links;
    final WaiverExchange waivers;
    final Confirmations confirmations;
    final Executor executor = Workers.onDemand("coordination-durable");
    final Map<String, DurableTopic> topicsByName = new ConcurrentSkipListMap<>();

    // More threads would only wait for the few connections. Each topic or listener queues at most one task of a kind.
    final Executor pollExecutor = Workers.atMost(4, Integer.MAX_VALUE, "coordination-durable-poll");
    private final Executor logExecutor = Workers.atMost(4, Integer.MAX_VALUE, "coordination-durable-log");
    private final Executor cleanupExecutor = Workers.atMost(1, Integer.MAX_VALUE, "coordination-durable-cleanup");

    private final SerialTask heartbeatTask;
    private volatile boolean needsReceivers;

    /** False until the database has confirmed the tables. */
    private volatile boolean hasTables;

    private final AtomicBoolean isPaused = new AtomicBoolean();

    private volatile boolean isStarted;
    private volatile long nextAnnounceAt = Long.MIN_VALUE;

    /** The time since which this instance's heartbeats have been succeeding. Accessed only by {@link #heartbeat}. */
    private long healthySince;

    private long lastHeartbeatAt;

    LocalTopics(Set<String> topics, DurableContext context, @Nullable Channel channel) {
        this.context = context;
        this.links = new LogLinks(channel);
        this.waivers = new WaiverExchange(context.self(), channel, context.time(), context.scheduler());
        this.confirmations = new Confirmations(context, executor, topic -> {
            onAwaited(topic);
            links.send(LogLinks.AWAITED, topic);
        });
        this.heartbeatTask = context.createTask("The heartbeat of durable topics", this::heartbeat, executor);
        this.healthySince = context.time().nanos();
        this.lastHeartbeatAt = healthySince;
        topics.forEach(topic -> topicsByName.put(topic, create(topic)));
        needsReceivers = !topics.isEmpty();
    }

    private DurableTopic create(String topic) {
        return new DurableTopic(topic, context, links, logExecutor, cleanupExecutor);
    }

    /** Not in the constructor, because its caller may reject the tables and try again with the same channel. */
    void registerReceivers() {
        if (needsReceivers) {
            links.receive(LogLinks.WAKE_UPS, topic -> find(topic).ifPresent(found -> found.wakeExcept(null)));
            links.receive(LogLinks.AWAITED, this::onAwaited);
            waivers.registerReceiver();
        }
    }

    void add(String topic) {
        topicsByName.computeIfAbsent(topic, this::create);
        // A publisher in a transaction might not leave a connection for this check
        findTableProblem().ifPresent(log::error);
        if (isStarted) {
            heartbeatTask.request();
        }
    }

    /** Like {@link #add}, after {@link #registerReceivers} and before the links open. */
    void addBeforeStart(String topic) {
        if (isStarted) {
            throw new IllegalStateException(
                    "The topic \"" + topic
                            + "\" cannot get a listener after startup. Define the listener or the state definition as a bean that is not lazy.");
        }
        add(topic);
        if (!needsReceivers) {
            needsReceivers = true;
            registerReceivers();
        }
    }

    /** Returns why the tables cannot be used, with a remedy. Is empty while the database is unavailable. */
    Optional<String> findTableProblem() {
        try {
            return topicsByName.isEmpty() ? Optional.empty() : checkTables();
        } catch (RuntimeException failure) {
            log.debug("Cannot determine yet whether the database has the tables of durable topics", failure);
            return Optional.empty();
        }
    }

    private Optional<String> checkTables() {
        Optional<String> problem =
                hasTables ? Optional.empty() : context.tableProblem().get();
        hasTables = problem.isEmpty();
        return problem.map("Durable topics need their tables. "::concat);
    }

    /** Throws an exception unless the tables are known to be usable, or the database confirms that now. */
    void requireTables() {
        checkTables().ifPresent(problem -> {
            throw new IllegalStateException(problem);
        });
    }

    /** Returns whether this instance has durable topics. If so, it {@linkplain #requireTables requires their tables}. */
    boolean usesTables() {
        if (topicsByName.isEmpty()) {
            return false;
        }
        requireTables();
        return true;
    }

    boolean isLogListener(String topic, String listener) {
        return hasListener(new ListenerName(topic, listener));
    }

    boolean hasListener(ListenerName name) {
        return allListeners().map(LogListener::name).anyMatch(name::equals);
    }

    /** Like {@link #queryProgress}, after this instance's listeners have passed their unwanted messages. */
    List<TopicProgress> queryBacklogs() {
        topicsByName.values().forEach(topic -> topic.scanner.save(topic.listeners));
        return queryProgress();
    }

    /** Returns the progress of all topics of the application. Blocks. */
    List<TopicProgress> queryProgress() {
        return usesTables() ? context.store().cursors().queryProgress("", List.of()) : List.of();
    }

    Stream<LogListener> allListeners() {
        return topicsByName.values().stream().flatMap(topic -> topic.listeners.stream());
    }

    void onCommit(String topic) {
        find(topic).ifPresent(DurableTopic::onCommit);
    }

    private void onAwaited(String topic) {
        find(topic).ifPresent(found -> found.scanner.request(List.of(), found.listeners));
    }

    private Optional<DurableTopic> find(String topic) {
        return Optional.ofNullable(topicsByName.get(topic));
    }

    void announce() {
        long now = context.time().nanos();
        if (now >= nextAnnounceAt && usesTables()) {
            context.store().log().announce(context.self());
            nextAnnounceAt = now + ANNOUNCE_INTERVAL_NANOS;
        }
    }

    /** Registers the listeners before returning, unless the database is unavailable. */
    void start() {
        isStarted = true;
        try {
            if (hasTables) {
                topicsByName.values().forEach(DurableTopic::register);
            }
        } catch (RuntimeException failure) {
            log.warn(
                    "The listeners of durable topics will start as soon as the database is available: {}",
                    LogText.describe(failure));
        }
        heartbeatTask.request();
    }

    private void heartbeat() {
        if (!usesTables()) {
            return;
        }
        heartbeatTask.requestAfter(HEARTBEAT_INTERVAL);
        long requestedAt = context.time().nanos();
        List<ListenerName> listeners = allListeners().map(LogListener::name).toList();
        String node = context.self().nodeId();
        Map<String, TopicProgress> progressByTopic = context.store().cursors().queryProgress(node, listeners).stream()
                .collect(Collectors.toMap(TopicProgress::topic, progress -> progress));
        progressByTopic.forEach(
                (name, progress) -> find(name).ifPresent(topic -> onProgress(topic, progress, requestedAt)));
        long evictionTimeoutMicros = evictionTimeoutMicros();
        topicsByName.values().forEach(topic -> topic.check(progressByTopic.get(topic.name), evictionTimeoutMicros));
        announce();
    }

    private void onProgress(DurableTopic topic, TopicProgress progress, long requestedAt) {
        topic.recentProgress.update(progress, requestedAt);
        // The time of its creation distinguishes the log from those of other databases and applications
        waivers.onLogKnown(topic.name, progress.cursor(Kind.HEAD).seenAt());
    }

    /** After a database outage, all instances seem unresponsive. None is evicted before it can have reconnected. */
    private long evictionTimeoutMicros() {
        long now = context.time().nanos();
        healthySince = TimeUnit.NANOSECONDS.toMicros(now - lastHeartbeatAt) > TopicProgress.HEARTBEAT_TIMEOUT_MICROS
                ? now
                : healthySince;
        lastHeartbeatAt = now;
        return now - healthySince < context.instanceTimeout().toNanos()
                ? Long.MAX_VALUE
                : TimeUnit.MICROSECONDS.convert(context.instanceTimeout());
    }

    /**
     * Deregisters this instance. The future completes when its departure has been recorded for the other instances, or
     * the database write has failed.
     */
    CompletableFuture<@Nullable Void> leave() {
        confirmations.close();
        return leaveAfter(CompletableFuture.completedFuture(null));
    }

    /** Stops the listeners, and then deregisters this instance as on shutdown. */
    CompletableFuture<@Nullable Void> pause() {
        isPaused.set(true);
        return leaveAfter(
                CompletableFuture.allOf(allListeners().map(LogListener::pause).toArray(CompletableFuture[]::new)));
    }

    /** Does nothing unless this instance is paused. */
    void resume() {
        if (isPaused.getAndSet(false)) {
            topicsByName.values().forEach(DurableTopic::resume);
            heartbeatTask.resume();
            start();
        }
    }

    private CompletableFuture<@Nullable Void> leaveAfter(CompletableFuture<?> listenersStopped) {
        topicsByName.values().forEach(DurableTopic::stop);
        return CompletableFuture.allOf(listenersStopped, heartbeatTask.stop())
                .thenRunAsync(() -> topicsByName.values().forEach(this::leave), executor);
    }

    private void leave(DurableTopic topic) {
        try {
            topic.leave();
        } catch (RuntimeException failure) {
            log.debug(
                    "Failed to record the departure of this instance; other instances will evict it after a"
                            + " timeout",
                    failure);
        }
    }
}
