package io.coordination.connection;

import io.coordination.ProcessId;
import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The last report of each connection, and the own reports that are still to be published. A pure state machine. */
final class KnownConnections {

    /** The most connections of one instance. */
    static final int MOST_NAMES = 100;

    /** Reports of more instances are dropped until another one has gone. */
    static final int MOST_OWNERS = 512;

    private static final long TRIES_AGAIN = Duration.ofSeconds(1).toNanos();

    private final Outlet outlet;
    private final Map<String, Owner> owners = new TreeMap<>();

    /** By the name of the connection. A later report replaces an earlier one. */
    private final Map<String, Report> unpublished = new TreeMap<>();

    private long publishAt = Alarm.NEVER;

    interface Outlet {
        void heard(Heard heard);

        /** May be followed by {@link KnownConnections#refused}. */
        void publish(Report report);
    }

    private record Owner(ProcessId process, Map<String, Heard> connections) {}

    /** @param at in nanoseconds */
    record Heard(Report report, long at) {}

    KnownConnections(Outlet outlet) {
        this.outlet = outlet;
    }

    /** A connection of this instance has changed. */
    void changed(Report report, long now) {
        hear(report, now);
        unpublished.put(report.name(), report);
        publishAt = now;
    }

    void refused(Report report, long now) {
        unpublished.putIfAbsent(report.name(), report);
        publishAt = Math.min(publishAt, now + TRIES_AGAIN);
    }

    /** Returns when the next tick is due. */
    long tick(long now) {
        if (publishAt <= now) {
            publishAt = Alarm.NEVER;
            unpublished.values().forEach(outlet::publish);
            unpublished.clear();
        }
        return publishAt;
    }

    /** Drops the report if it is older than the last one, or if there are too many. */
    void hear(Report report, long now) {
        String node = report.owner().nodeId();
        Owner owner = owners.get(node);
        if (owner == null || owner.process.incarnation() < report.owner().incarnation()) {
            if (owner == null && owners.size() >= MOST_OWNERS) {
                return;
            }
            // The connections of an earlier process of the node have gone with it
            owner = new Owner(report.owner(), new TreeMap<>());
            owners.put(node, owner);
        }
        Heard before = owner.connections.get(report.name());
        boolean isOld = !owner.process.equals(report.owner())
                || (before == null
                        ? owner.connections.size() >= MOST_NAMES
                        : before.report().version() >= report.version());
        if (!isOld) {
            Heard heard = new Heard(report, now);
            owner.connections.put(report.name(), heard);
            outlet.heard(heard);
        }
    }

    /** Keeps only the connections of some nodes. */
    void retain(List<String> nodes) {
        owners.keySet().retainAll(nodes);
    }

    List<Heard> all() {
        return owners.values().stream()
                .flatMap(owner -> owner.connections.values().stream())
                .toList();
    }
}
