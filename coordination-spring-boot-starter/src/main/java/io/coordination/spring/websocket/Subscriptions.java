package io.coordination.spring.websocket;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.Channel;
import io.coordination.channel.Destination;
import io.coordination.channel.Lane;
import io.coordination.channel.MemberChange;
import io.coordination.channel.MemberState;
import io.coordination.time.Alarm;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.springframework.util.PathMatcher;

/**
 * Announces the local destinations and users to other instances, and receives those of the other instances. Both are
 * stored as facts of a {@link ReplicatedSet}: a fact with a single element is a destination, and a longer fact
 * describes a user session.
 */
final class Subscriptions implements ReplicatedSet.Callbacks {
    static final Destination DESTINATION = new Destination("browser-subscriptions");
    private static final long HEARTBEAT_INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();

    /**
     * The time after which the first batch is requested again. That batch is lost if a better link replaces the initial
     * link, and this timeout detects the loss earlier than the next heartbeat.
     */
    private static final long FIRST_BATCH_TIMEOUT_NANOS = Duration.ofMillis(500).toNanos();

    final RemoteDestinations remoteDestinations;
    final LongAdder refusedCount = new LongAdder();
    private final Channel channel;
    private final SpanningUserRegistry users;
    private final SerialQueue queue = new SerialQueue("coordination-subscriptions");
    private final Set<ProcessId> synchronizedProcesses = ConcurrentHashMap.newKeySet();

    // Accessed only from the queue's thread
    private final ReplicatedSet facts = new ReplicatedSet(this);
    private final Map<String, Map<String, Set<String>>> destinationsBySession = new HashMap<>();
    private final Map<String, Integer> subscriberCounts = new HashMap<>();
    private final Map<String, Set<List<String>>> factsBySession = new HashMap<>();
    private boolean isFlushScheduled;

    Subscriptions(Channel channel, SpanningUserRegistry users, PathMatcher matcher) {
        this.channel = channel;
        this.users = users;
        this.remoteDestinations = new RemoteDestinations(matcher);
    }

    /** Starts the exchange of subscriptions, which runs until the scheduler is closed. */
    void start(TimeSource time, Scheduler scheduler) {
        users.onChange = (user, session) -> enqueueChange(() -> update(user, session));
        // A dropped batch is requested again
        channel.receive(
                DESTINATION,
                (from, body) -> queue.offer(from, body, (sender, batch) -> {
                    facts.onReceived(sender, batch);
                    if (facts.isSynchronizedWith(sender)) {
                        synchronizedProcesses.add(sender);
                    }
                    facts.flush();
                }));
        channel.watch(memberChange -> {
            enqueueChange(() -> update(memberChange));
            ProcessId linked = memberChange.linked();
            if (linked != null) {
                scheduler.at(
                        time.nanos() + FIRST_BATCH_TIMEOUT_NANOS,
                        () -> queue.execute(() -> facts.requestResyncIfNothingReceived(linked)));
            }
        });
        new Alarm(scheduler, () -> {
                    queue.execute(facts::sendHeartbeat);
                    return time.nanos() + HEARTBEAT_INTERVAL_NANOS;
                })
                .ringNoLaterThan(time.nanos() + HEARTBEAT_INTERVAL_NANOS);
    }

    /** Whether all destinations and users that a process had when it was linked have been received. */
    boolean isSynchronizedWith(ProcessId process) {
        return synchronizedProcesses.contains(process);
    }

    /**
     * Records a subscription. A subscription id may have two destinations: a user destination and Spring's translation
     * of it. Which one the broker keeps depends on its prefixes and on thread timing, so both are announced.
     */
    void onSubscribed(String session, String id, String destination) {
        enqueueChange(() -> {
            if (destinationsBySession
                            .computeIfAbsent(session, key -> new HashMap<>(4))
                            .computeIfAbsent(id, key -> new HashSet<>(2))
                            .add(destination)
                    && subscriberCounts.merge(destination, 1, Integer::sum) == 1) {
                add(List.of(destination));
            }
        });
    }

    void onUnsubscribed(String session, String id) {
        enqueueChange(() -> {
            Map<String, Set<String>> byId = destinationsBySession.get(session);
            Set<String> destinations = byId == null ? null : byId.remove(id);
            if (destinations != null) {
                destinations.forEach(this::release);
            }
        });
    }

    void onDisconnected(String session) {
        enqueueChange(() -> {
            Map<String, Set<String>> byId = destinationsBySession.remove(session);
            if (byId != null) {
                byId.values().forEach(destinations -> destinations.forEach(this::release));
            }
        });
    }

    private void release(String destination) {
        if (subscriberCounts.computeIfPresent(destination, (key, count) -> count == 1 ? null : count - 1) == null) {
            facts.remove(List.of(destination));
        }
    }

    private void add(List<String> fact) {
        if (!facts.add(fact)) {
            refusedCount.increment();
        }
    }

    private void update(String user, String session) {
        Set<List<String>> current = users.describeSession(user, session);
        Set<List<String>> previous = Objects.requireNonNullElse(
                current.isEmpty() ? factsBySession.remove(session) : factsBySession.put(session, current), Set.of());
        previous.stream().filter(fact -> !current.contains(fact)).forEach(facts::remove);
        current.stream().filter(fact -> !previous.contains(fact)).forEach(this::add);
    }

    private void update(MemberChange change) {
        ProcessId previous = change.before().process();
        if (previous != null
                && (change.now().state() == MemberState.GONE
                        || !previous.equals(change.now().process()))) {
            synchronizedProcesses.remove(previous);
            facts.onDeparted(previous);
        }
        ProcessId linked = change.linked();
        if (linked != null) {
            facts.onLinked(linked);
        }
    }

    /** Queues a change. Changes that are queued together are sent in one flush. */
    private void enqueueChange(Runnable change) {
        queue.execute(() -> {
            change.run();
            if (!isFlushScheduled) {
                isFlushScheduled = true;
                queue.execute(() -> {
                    isFlushScheduled = false;
                    facts.flush();
                });
            }
        });
    }

    @Override
    public boolean send(ProcessId to, Body body) {
        return channel.send(to.nodeId(), Lane.DATA, DESTINATION, body);
    }

    @Override
    public void onAdded(ProcessId owner, List<String> fact) {
        if (fact.size() == 1) {
            remoteDestinations.add(owner, fact.get(0));
        } else {
            users.add(owner, fact);
        }
    }

    @Override
    public void onRemoved(ProcessId owner, List<String> fact) {
        if (fact.size() == 1) {
            remoteDestinations.remove(owner, fact.get(0));
        } else {
            users.remove(owner, fact);
        }
    }
}
