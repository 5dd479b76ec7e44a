package io.coordination.durable;

import io.coordination.ProcessId;
import io.coordination.causal.SubscriberOptions;
import io.coordination.channel.Body;
import io.coordination.durable.Cursors.Changes;
import io.coordination.durable.Dispatcher.Call;
import io.coordination.durable.Dispatcher.Outcome;
import io.coordination.durable.InMemoryTables.ListenerRows;
import io.coordination.durable.InMemoryTables.LogRow;
import io.coordination.durable.KeyTransaction.KeyRow;
import io.coordination.durable.Retention.Registration;
import io.coordination.durable.internal.Scan;
import io.coordination.time.Alarm;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A random walk (a seeded, randomized simulation) in which instances start with new node ids, stop, are killed and are
 * paused while messages are published. Polls fail before or after their commit, and listeners fail. Each instance has a
 * once-per-application listener, a per-instance listener, or both. The faults then end, except that one key keeps
 * failing until the messages of all other keys have been handled. Finally, some messages crash each instance that runs
 * them.
 */
final class DurableWalk {

    private static final String TOPIC = "sales";
    private static final String ONCE_LISTENER = "shipping";
    private static final ListenerName SHIPPING = new ListenerName(TOPIC, ONCE_LISTENER);
    private static final String PER_INSTANCE_LISTENER = "mails";
    private static final String POISONED_KEY = "k0";
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long NANOS_PER_SECOND = 1_000 * NANOS_PER_MILLI;
    private static final long EVICTION_TIMEOUT = 30 * NANOS_PER_SECOND;
    private static final long FAULTS_END = 90 * NANOS_PER_SECOND;

    private static final long MAX_STALL = Poll.LEASE.toNanos() + 3 * NANOS_PER_SECOND;
    private static final SubscriberOptions OPTIONS =
            OncePerApplication.DEFAULTS.withConcurrency(2).withBackoff(Duration.ofSeconds(1), Duration.ofSeconds(4));

    private record Event(long at, long order, Runnable action) {}

    int kills;
    int takeovers;
    int lostRaces;

    private final long seed;
    private final Random random;
    private final InMemoryTables tables = new InMemoryTables(() -> this.now / 1_000);
    private final DurableStore store = tables.store;
    private final NavigableMap<Long, LogRow> log = tables.createTopic(TOPIC).log;
    private final ListenerRows shippingRows = tables.listener(SHIPPING);
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
    private final List<Instance> instances = new ArrayList<>();

    /** The positions that the once-per-application listener has not handled yet, by key. */
    private final Map<String, Deque<Long>> unhandledOncePositions = new TreeMap<>();

    private final Set<Long> unhandledPerInstancePositions = new TreeSet<>();
    private final Map<Long, Long> backoffUntil = new HashMap<>();

    /** The messages that crash their instances, with the number of crashes so far. */
    private final Map<Long, Integer> crashesByPosition = new HashMap<>();

    private final SubscriberOptions options;
    private long lastCrashAt = Long.MAX_VALUE;
    private long now;
    private long order;
    private int instanceCount;
    private boolean isPoisoned = true;

    DurableWalk(long seed) {
        this.seed = seed;
        this.random = new Random(seed);
        this.options = seed % 2 == 0 ? OPTIONS : OPTIONS.withAttempts(2);
    }

    DurableWalk run() {
        // The first listeners receive the messages that were published before they registered
        publish();
        start(List.of(ONCE_LISTENER, PER_INSTANCE_LISTENER));
        IntStream.range(0, 40).forEach(i -> scheduleAt(random.nextLong(FAULTS_END), this::publish));
        IntStream.range(0, 14).forEach(i -> scheduleAt(random.nextLong(FAULTS_END), this::injectFault));
        runUntil(FAULTS_END, () -> false);
        start(List.of(ONCE_LISTENER, PER_INSTANCE_LISTENER));
        runUntil(
                now + 120 * NANOS_PER_SECOND,
                () -> unhandledOncePositions.entrySet().stream()
                        .allMatch(keyPositions -> keyPositions.getValue().isEmpty()
                                || keyPositions.getKey().equals(POISONED_KEY)),
                "a failing key has blocked other keys");
        isPoisoned = false;
        runUntil(now + 120 * NANOS_PER_SECOND, tables::isEmpty, "rows remain");
        runUntil(FAULTS_END + 20 * NANOS_PER_SECOND, () -> false);
        publish();
        publish();
        random.longs(2, log.lastKey() - 1, log.lastKey() + 1).forEach(position -> crashesByPosition.put(position, 0));
        runUntil(now + 120 * NANOS_PER_SECOND, tables::isEmpty, "rows remain");
        return this;
    }

    private void crash(Instance instance, long position) {
        int crashes = crashesByPosition.merge(position, 1, Integer::sum);
        check(crashes <= Math.min(3, options.attempts()), "a message keeps crashing instances");
        lastCrashAt = now;
        instances.remove(instance);
        scheduleAt(now + random.nextLong(NANOS_PER_SECOND), () -> start(List.of(ONCE_LISTENER, PER_INSTANCE_LISTENER)));
    }

    private void runUntil(long deadline, BooleanSupplier isDone, String violation) {
        runUntil(deadline, isDone);
        check(isDone.getAsBoolean(), violation);
    }

    private void runUntil(long deadline, BooleanSupplier isDone) {
        while (!events.isEmpty() && events.element().at() <= deadline && !isDone.getAsBoolean()) {
            Event event = events.remove();
            now = event.at();
            event.action().run();
        }
    }

    private void scheduleAt(long time, Runnable action) {
        check(++order < 200_000, "the instances poll endlessly");
        events.add(new Event(Math.max(time, now), order, action));
    }

    private boolean shouldInjectFault(int oneIn) {
        return now < FAULTS_END && random.nextInt(oneIn) == 0;
    }

    private void publish() {
        for (int count = random.nextInt(1, 8); count > 0; count--) {
            String key = "k" + random.nextInt(6);
            long position = append(key);
            unhandledOncePositions
                    .computeIfAbsent(key, unused -> new ArrayDeque<>())
                    .add(position);
            unhandledPerInstancePositions.add(position);
        }
        instances.stream()
                .filter(instance -> !shouldInjectFault(5))
                .forEach(instance -> instance.scheduleAfter(NANOS_PER_MILLI, () -> instance.dispatcher.wake(now)));
    }

    /** Adds a message to the log, and returns its position. */
    private long append(String payload) {
        Body body = Body.of(payload.getBytes(StandardCharsets.UTF_8));
        String key = store.log()
                .add(new ProcessId("web", 1), TOPIC, body, () -> {})
                .row()
                .key();
        tables.outbox.remove(List.of(key));
        store.log().assignPositions(TOPIC, 1);
        return log.lastKey();
    }

    private TopicProgress progress() {
        return store.cursors().queryProgress("", List.of()).get(0);
    }

    private void change(Function<TopicProgress, Changes> changeFunction) {
        store.cursors().change(TOPIC, changeFunction);
    }

    private void injectFault() {
        int kind = random.nextInt(7);
        if (kind < 3 || instances.isEmpty()) {
            start(List.of(
                            List.of(ONCE_LISTENER),
                            List.of(PER_INSTANCE_LISTENER),
                            List.of(ONCE_LISTENER, PER_INSTANCE_LISTENER))
                    .get(random.nextInt(3)));
            return;
        }
        Instance instance = instances.get(random.nextInt(instances.size()));
        if (kind == 3) {
            kills++;
            instances.remove(instance);
        } else if (kind == 4) {
            instance.scheduleAfter(0, () -> instance.dispatcher.stop(now));
        } else {
            instance.resumesAt =
                    Math.max(instance.resumesAt, Math.min(FAULTS_END, now + random.nextLong(20 * NANOS_PER_SECOND)));
        }
    }

    private void start(List<String> listeners) {
        Instance instance = new Instance("pod-" + ++instanceCount, listeners);
        instances.add(instance);
        instance.position = instance.register();
        instance.scheduleAfter(0, instance::heartbeat);
    }

    private void check(boolean condition, String violation) {
        if (!condition) {
            throw new AssertionError(violation + "\nseed " + seed + ", at " + now / NANOS_PER_MILLI + " ms");
        }
    }

    private static String keyOf(LogEntry entry) {
        return new String(entry.payload().bytes(), StandardCharsets.UTF_8);
    }

    private final class Instance {

        final String node;
        final List<String> listeners;
        final Dispatcher dispatcher;
        long resumesAt;
        long alarmAt = Alarm.NEVER;
        long position;
        boolean wasEvicted;

        Instance(String node, List<String> listeners) {
            this.node = node;
            this.listeners = listeners;
            this.dispatcher = new Dispatcher(node, options);
        }

        /** Runs an action as a step of this instance, unless the instance has terminated by then. */
        void scheduleAfter(long delay, Runnable action) {
            scheduleAt(now + delay, () -> {
                if (now < resumesAt) {
                    scheduleAfter(resumesAt - now, action);
                } else if (instances.contains(this)) {
                    action.run();
                    if (instances.contains(this)) {
                        dispatchPendingWork();
                    }
                }
            });
        }

        long register() {
            change(progress -> Retention.register(
                    progress,
                    node,
                    listeners.stream()
                            .map(name -> new Registration(name, name.equals(ONCE_LISTENER)))
                            .toList()));
            return progress()
                    .find(PER_INSTANCE_LISTENER, node)
                    .map(Cursor::position)
                    .orElse(0L);
        }

        void heartbeat() {
            List<ListenerName> names = listeners.stream()
                    .map(name -> new ListenerName(TOPIC, name))
                    .toList();
            TopicProgress afterHeartbeat =
                    store.cursors().queryProgress(node, names).get(0);
            if (listeners.stream()
                    .anyMatch(name -> afterHeartbeat.find(name, node).isEmpty())) {
                wasEvicted = true;
                long unused = register();
            }
            if (listeners.contains(PER_INSTANCE_LISTENER)) {
                runPerInstanceListener();
            }
            change(progress -> Retention.cleanUp(progress, EVICTION_TIMEOUT / 1_000, 0));
            long start = progress().start();
            log.headMap(start, true).values().stream()
                    .map(LogRow::entry)
                    .forEach(entry -> check(
                            !unhandledPerInstancePositions.contains(entry.position())
                                    && !unhandledOncePositions.get(keyOf(entry)).contains(entry.position()),
                            "an unhandled message was deleted"));
            store.log().deleteHandled(TOPIC, start, Integer.MAX_VALUE);
            check(
                    now - lastCrashAt <= MAX_STALL
                            || unhandledOncePositions.values().stream().allMatch(Deque::isEmpty),
                    "messages wait for more than a lease after a crash");
            dispatcher.wake(now);
            scheduleAfter(NANOS_PER_SECOND, this::heartbeat);
        }

        /** Handles a random number of messages, so that some instances are slower than others. */
        private void runPerInstanceListener() {
            long head = progress().head();
            for (int count = random.nextInt(now < FAULTS_END ? 6 : 50); count > 0 && position < head; count--) {
                check(log.containsKey(position + 1) || wasEvicted, "a running instance has missed a message");
                unhandledPerInstancePositions.remove(++position);
            }
            store.cursors().advance(new ListenerName(TOPIC, PER_INSTANCE_LISTENER), node, position);
        }

        private void dispatchPendingWork() {
            if (listeners.contains(ONCE_LISTENER)) {
                for (Call call = dispatcher.nextCall(now); call != null; call = dispatcher.nextCall(now)) {
                    startCall(call);
                }
                if (dispatcher.isReadyToRunAlone()) {
                    dispatcher.runAlone(now);
                }
                Poll poll = dispatcher.nextPoll(now);
                if (poll != null) {
                    sendPoll(poll);
                }
                long due = dispatcher.nextDueAt();
                if (due < alarmAt) {
                    alarmAt = due;
                    scheduleAfter(Math.max(0, due - now), () -> alarmAt = alarmAt == due ? Alarm.NEVER : alarmAt);
                }
            }
            if (dispatcher.isFinished()) {
                change(progress -> Retention.leave(progress, node, Set.of()));
                instances.remove(this);
            }
        }

        private void sendPoll(Poll poll) {
            scheduleAt(now + delay(), () -> {
                if (shouldInjectFault(40)) {
                    scheduleAfter(delay(), () -> dispatcher.onPollFailed(now));
                    return;
                }
                Map<String, KeyRow> before = Map.copyOf(shippingRows.keys);
                Poll.Result result = store.deliveries()
                        .runExclusively(
                                SHIPPING, keys -> KeyAssignment.execute(poll, Scan.NONE, keys, DurableWalk::keyOf));
                before.values().forEach(this::checkOwnerChange);
                poll.releases().stream()
                        .filter(release -> before.containsKey(release.key())
                                && before.get(release.key()).owner().equals(node))
                        .forEach(release -> backoffUntil.put(
                                release.position(),
                                tables.now() + release.backoff().toNanos() / 1_000));
                scheduleAfter(
                        delay(),
                        shouldInjectFault(40)
                                ? () -> dispatcher.onPollFailed(now)
                                : () -> dispatcher.onPollCompleted(result, now));
            });
        }

        private void checkOwnerChange(KeyRow before) {
            if (!before.owner().isEmpty() && !before.owner().equals(node)) {
                KeyRow after = shippingRows.keys.get(before.key());
                boolean isTakenOver = after == null || !after.owner().equals(before.owner());
                check(!isTakenOver || before.dueAt() <= tables.now(), "a lease was taken from its owner");
                takeovers += isTakenOver ? 1 : 0;
            }
        }

        private long delay() {
            return shouldInjectFault(60)
                    ? random.nextLong(15 * NANOS_PER_SECOND)
                    : random.nextLong(NANOS_PER_MILLI, 5 * NANOS_PER_MILLI);
        }

        private void startCall(Call call) {
            KeyRow row = shippingRows.keys.get(call.key());
            long position = call.entry().position();
            check(
                    row != null && row.owner().equals(node) && row.dueAt() > tables.now(),
                    "a message began without a lease");
            check(
                    tables.now() >= backoffUntil.getOrDefault(position, 0L),
                    "a message was redelivered before its backoff had ended");
            if (dispatcher.crashLimit.isExceeded(call.attempt() - 1, call.crashes())) {
                check(
                        crashesByPosition.isEmpty() || crashesByPosition.containsKey(position),
                        "a message became a dead letter for the crash of another");
            } else if (crashesByPosition.containsKey(position)) {
                scheduleAfter(random.nextLong(20 * NANOS_PER_MILLI), () -> crash(this, position));
                return;
            }
            scheduleAfter(
                    shouldInjectFault(12)
                            ? random.nextLong(14 * NANOS_PER_SECOND)
                            : random.nextLong(40 * NANOS_PER_MILLI),
                    () -> dispatcher.onCallEnded(call, finishCall(call), now));
        }

        /** A dead letter ends a message just as a successful call does. */
        private Outcome finishCall(Call call) {
            long position = call.entry().position();
            if (shouldInjectFault(15) || (isPoisoned && call.key().equals(POISONED_KEY) && now > FAULTS_END / 2)) {
                return random.nextBoolean() ? Outcome.FAILED : Outcome.UNAVAILABLE;
            }
            if (shippingRows.deliveries.remove(position) == null) {
                lostRaces++;
                return Outcome.LOST;
            }
            Deque<Long> keyPositions = unhandledOncePositions.get(call.key());
            check(keyPositions.contains(position), "a message was handled twice");
            check(keyPositions.remove() == position, "a message overtook an earlier message with the same key");
            // The response to the commit may be lost
            return shouldInjectFault(30) ? Outcome.FAILED : Outcome.DONE;
        }
    }
}
