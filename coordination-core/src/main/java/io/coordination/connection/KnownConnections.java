package io.coordination.connection;

import io.coordination.ProcessId;
import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Tracks the latest report for each connection, and this instance's unpublished reports. A pure state machine. */
final class KnownConnections {

    /** The maximum number of connections per instance. */
    static final int MAX_CONNECTIONS = 100;

    /** The maximum number of tracked instances. Until then, one that has gone is only hidden, because it may return. */
    static final int MAX_OWNERS = 512;

    private static final long RETRY_DELAY_NANOS = Duration.ofSeconds(1).toNanos();

    private final String self;
    private final Callbacks callbacks;
    private final Map<String, Owner> owners = new TreeMap<>();

    /** Keyed by connection name. A later report replaces an earlier report. */
    private final Map<String, Report> unpublished = new TreeMap<>();

    private long publishAt = Alarm.NEVER;

    interface Callbacks {
        void received(ReceivedReport received);

        /**
         * Publishes a report. If the message is refused, the implementation calls
         * {@link KnownConnections#onPublishRefused}.
         */
        void publish(Report report);

        /** Returns the other instances that have not gone, or null if they are unknown. */
        @Nullable
        List<String> otherInstances();
    }

    private record Owner(ProcessId process, Map<String, ReceivedReport> connections) {
        long lastReceivedAt() {
            return connections.values().stream()
                    .mapToLong(ReceivedReport::receivedAt)
                    .max()
                    .orElseThrow();
        }
    }

    /** @param receivedAt the time of receipt, in nanoseconds */
    record ReceivedReport(Report report, long receivedAt) {}

    KnownConnections(String self, Callbacks callbacks) {
        this.self = self;
        this.callbacks = callbacks;
    }

    /** Records a state change of one of this instance's connections. */
    void onChanged(Report report, long now) {
        receive(report, now);
        unpublished.put(report.name(), report);
        publishAt = now;
    }

    void onPublishRefused(Report report, long now) {
        unpublished.putIfAbsent(report.name(), report);
        publishAt = Math.min(publishAt, now + RETRY_DELAY_NANOS);
    }

    /** Publishes the pending reports if they are due, and returns the time of the next attempt. */
    long tick(long now) {
        if (publishAt <= now) {
            publishAt = Alarm.NEVER;
            unpublished.values().forEach(callbacks::publish);
            unpublished.clear();
        }
        return publishAt;
    }

    /** Records a report, or drops it if it is stale or a limit has been reached. */
    void receive(Report report, long now) {
        String node = report.owner().nodeId();
        Owner owner = owners.get(node);
        if (owner == null || owner.process.incarnation() < report.owner().incarnation()) {
            if (owner == null && owners.size() >= MAX_OWNERS) {
                dropOwner();
            }
            // A restart of the instance discards the connections of its previous process
            owner = new Owner(report.owner(), new TreeMap<>());
            owners.put(node, owner);
        }
        ReceivedReport previous = owner.connections.get(report.name());
        boolean isIgnored = !owner.process.equals(report.owner())
                || (previous == null
                        ? owner.connections.size() >= MAX_CONNECTIONS
                        : previous.report().version() >= report.version());
        if (!isIgnored) {
            ReceivedReport received = new ReceivedReport(report, now);
            owner.connections.put(report.name(), received);
            callbacks.received(received);
        }
    }

    /** Prefers an instance that has gone, and then the one whose latest report is the oldest. */
    private void dropOwner() {
        owners.values().stream()
                .filter(owner -> !owner.process.nodeId().equals(self))
                .min(Comparator.<Owner, Boolean>comparing(isPresent()::test).thenComparingLong(Owner::lastReceivedAt))
                .ifPresent(owner -> owners.remove(owner.process.nodeId()));
    }

    /** Without a list of instances, only closing all its connections shows that an instance has gone. */
    private Predicate<Owner> isPresent() {
        List<String> others = callbacks.otherInstances();
        return owner -> owner.process.nodeId().equals(self)
                || (others != null
                        ? others.contains(owner.process.nodeId())
                        : owner.connections.values().stream()
                                .anyMatch(each -> each.report.state() != ConnectionState.CLOSED));
    }

    /** Returns the reports of the instances that have not gone. */
    List<ReceivedReport> getReports() {
        return owners.values().stream()
                .filter(isPresent())
                .flatMap(owner -> owner.connections.values().stream())
                .toList();
    }
}
