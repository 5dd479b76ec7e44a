package io.coordination.durable;

import io.coordination.causal.Subscriber;
import io.coordination.durable.Cursor.Kind;
import io.coordination.durable.Cursors.Changes;
import io.coordination.durable.Retention.Registration;
import io.coordination.durable.internal.TopicScanner;
import io.coordination.runtime.LogText;
import io.coordination.runtime.SerialTask;
import io.coordination.runtime.internal.WarningLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One durable topic on this instance. It assigns positions to committed messages, wakes the listeners, and deletes
 * handled messages.
 */
final class DurableTopic {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.durable");
    private static final int PAGE_SIZE = 512;

    /**
     * When messages arrive faster than one per round trip, a pause lets more of them share a transaction and its flush.
     */
    private static final long PAUSE_PER_MESSAGE_NANOS = Duration.ofMillis(2).toNanos();

    private static final long MAX_PAUSE_NANOS = Duration.ofMillis(20).toNanos();

    final String name;
    final List<LogListener> listeners = new CopyOnWriteArrayList<>();

    final RegisteredTypes types;
    final RecentProgress recentProgress;
    final TopicScanner scanner;

    private final DurableContext context;
    private final DurableStore store;
    private final String nodeId;
    private final LogLinks links;
    private final SerialTask sequenceTask;
    private final SerialTask deleteTask;

    private final WarningLimit deletionWarning = new WarningLimit();

    private volatile boolean isRegistered;

    /** Tells {@link #deleteTask} the position up to which it may delete. */
    private volatile LongSupplier deleteUpTo = () -> 0;

    /** Accessed only by {@link #sequenceTask}. */
    private long nextAssignmentAt = Long.MIN_VALUE;

    DurableTopic(String name, DurableContext context, LogLinks links, Executor executor, Executor cleanupExecutor) {
        this.name = name;
        this.context = context;
        this.store = context.store();
        this.nodeId = context.self().nodeId();
        this.links = links;
        this.types = new RegisteredTypes(name, context);
        recentProgress = new RecentProgress(name, context);
        scanner = new TopicScanner(name, context, executor);
        sequenceTask = context.createTask("The topic \"" + name + "\"", this::assignPositions, executor);
        deleteTask = context.createTask(
                "The cleanup of the topic \"" + name + "\"", this::deleteHandledMessages, cleanupExecutor);
    }

    /** Signals that committed messages are waiting for their positions. Does not block. */
    void onCommit() {
        if (isRegistered) {
            sequenceTask.request();
        }
    }

    private void assignPositions() {
        long now = context.time().nanos();
        if (now < nextAssignmentAt) {
            sequenceTask.requestAfter(Duration.ofNanos(nextAssignmentAt - now));
            return;
        }
        for (LogListener listener : listeners) {
            if (listener instanceof SharedListener<?> shared
                    && shared.tryAssignPositionsAndPoll(PAGE_SIZE, count -> onAssigned(count, shared))) {
                return;
            }
        }
        onAssigned(store.log().assignPositions(name, PAGE_SIZE), null);
    }

    /** @param polling the listener that needs no wake-up */
    private void onAssigned(int count, @Nullable LogListener polling) {
        if (count > 0) {
            wakeExcept(polling);
            links.send(LogLinks.WAKE_UPS, name);
        }
        if (count == PAGE_SIZE) {
            sequenceTask.request();
        } else if (count > 1) {
            nextAssignmentAt = context.time().nanos() + Math.min(MAX_PAUSE_NANOS, count * PAUSE_PER_MESSAGE_NANOS);
        }
    }

    void wakeExcept(@Nullable LogListener polling) {
        List<LogListener> readers = listeners.stream()
                .filter(listener -> !listener.equals(polling) && !listener.tryReadAlone())
                .toList();
        scanner.request(readers, List.of());
    }

    private void deleteHandledMessages() {
        long upTo = deleteUpTo.getAsLong();
        if (upTo > 0 && store.log().deleteHandled(name, upTo, PAGE_SIZE) == PAGE_SIZE) {
            deleteUpTo = () -> upTo;
            deleteTask.requestAfter(Duration.ZERO);
        }
    }

    void register() {
        List<LogListener> currentListeners = List.copyOf(listeners);
        List<Registration> registrations = currentListeners.stream()
                .map(listener -> new Registration(listener.invoker().name.name(), listener instanceof SharedListener))
                .toList();
        types.add(currentListeners.stream()
                .map(listener -> listener.invoker().subscriber)
                .toList());
        AtomicReference<TopicProgress> before = new AtomicReference<>();
        long requestedAt = context.time().nanos();
        List<Cursor> storedCursors = store.cursors()
                .change(name, progress -> {
                    before.set(progress);
                    recentProgress.update(progress, requestedAt);
                    return Retention.register(progress, nodeId, registrations);
                })
                .put();
        TopicProgress progress = Objects.requireNonNull(before.get());
        Cursor head = progress.cursor(Kind.HEAD);
        for (int i = 0; i < currentListeners.size(); i++) {
            currentListeners.get(i).onRegistered(storedCursors.get(2 * i + 1), storedCursors.get(2 * i), head);
        }
        checkListeners(progress.with(storedCursors, progress.cursors()));
        isRegistered = true;
        onCommit();
    }

    /**
     * Registers the listeners if they are missing, wakes the listeners that have work, and deletes handled messages.
     *
     * @param progress the topic's progress, or null if the topic is not in the database
     * @param instanceTimeout the time in microseconds after which an unresponsive instance is removed
     */
    void check(@Nullable TopicProgress progress, long instanceTimeout) {
        if (progress == null || !isRegistered || !areListenersRegistered(progress)) {
            register();
            return;
        }
        if (progress.hasUnsequenced()) {
            onCommit();
        }
        checkListeners(progress);
        if (progress.first() <= progress.start()
                || !Retention.cleanUp(progress, instanceTimeout, Long.MAX_VALUE).equals(Changes.NONE)) {
            deleteUpTo = () -> advanceStart(progress, instanceTimeout);
            deleteTask.request();
        }
    }

    private boolean areListenersRegistered(TopicProgress progress) {
        Set<String> stored = progress.cursors().stream()
                .filter(cursor -> cursor.isInstance() && cursor.node().equals(nodeId))
                .map(Cursor::listener)
                .collect(Collectors.toSet());
        return listeners.stream()
                .allMatch(listener -> listener.isRegistered()
                        && stored.contains(listener.name().name()));
    }

    /** Also finds the messages whose wake-up was lost. */
    private void checkListeners(TopicProgress progress) {
        Map<String, TopicProgress> byListener = progress.byListener();
        List<LogListener> behind = new ArrayList<>();
        for (LogListener listener : listeners) {
            TopicProgress own = byListener.getOrDefault(listener.name().name(), progress);
            listener.invoker().unreadable.onHead(own.head());
            listener.invoker().warnings.check(own);
            if (listener.check(own)) {
                behind.add(listener);
            }
        }
        scanner.request(behind, behind);
    }

    /** Moves the start of the log past the handled messages. Returns it, or 0 if there is nothing to delete. */
    private long advanceStart(TopicProgress snapshot, long instanceTimeout) {
        boolean hasMessagesWithoutListener = snapshot.listeners().isEmpty() && snapshot.head() > snapshot.start();
        long expiredUpTo = hasMessagesWithoutListener ? findLastExpiredPosition(snapshot) : 0;
        if (Retention.cleanUp(snapshot, instanceTimeout, expiredUpTo).equals(Changes.NONE)) {
            return snapshot.first() <= snapshot.start() ? snapshot.start() : 0;
        }
        // An outage since the snapshot must not evict the instances
        Changes changes = store.cursors().change(name, progress -> {
            long timeout = Math.max(instanceTimeout, instanceTimeout + progress.now() - snapshot.now());
            return Retention.cleanUp(progress, timeout, expiredUpTo);
        });
        long start = changes.put().stream().mapToLong(Cursor::position).max().orElse(0);
        if (hasMessagesWithoutListener
                && start > 0
                && deletionWarning.every(Duration.ofDays(1), context.time().nanos())) {
            log.warn(
                    "Messages of the durable topic \"{}\" are deleted unhandled, because no listener"
                            + " was registered for it within {}. Start an instance with a listener, or raise"
                            + " coordination.messages.retention. This is logged once a day.",
                    name,
                    LogText.of(context.retention()));
        }
        return Math.max(start, snapshot.start());
    }

    private long findLastExpiredPosition(TopicProgress progress) {
        long since = progress.now() - TimeUnit.MICROSECONDS.convert(context.retention());
        return Math.min(
                progress.head(), store.log().findFirstPositionSince(name, since).orElse(Long.MAX_VALUE) - 1);
    }

    /** Stops the topic's background tasks, but not its listeners. */
    void stop() {
        Object unused = CompletableFuture.allOf(sequenceTask.stop(), scanner.task.stop(), deleteTask.stop());
    }

    /** Resumes after {@link #stop}, and resumes the paused listeners, which must then be registered again. */
    void resume() {
        isRegistered = false;
        sequenceTask.resume();
        scanner.task.resume();
        deleteTask.resume();
        listeners.forEach(LogListener::resume);
    }

    /** Notifies the other instances that this instance has left. */
    void leave() {
        if (isRegistered && !listeners.isEmpty()) {
            scanner.save(listeners);
            Set<String> listenersToKeep = listeners.stream()
                    .map(listener -> listener.invoker().subscriber)
                    .filter(subscriber -> subscriber.options().inbox() != null)
                    .map(Subscriber::name)
                    .collect(Collectors.toSet());
            store.cursors().change(name, progress -> Retention.leave(progress, nodeId, listenersToKeep));
        }
    }
}
