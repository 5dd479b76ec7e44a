package io.coordination.connection;

import io.coordination.ProcessId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The last report of each connection. Not safe for several threads. */
final class KnownConnections {

    /** The most connections of one instance. */
    static final int MOST_NAMES = 100;

    /** Reports of more instances are dropped until another one has gone. */
    static final int MOST_OWNERS = 512;

    private final Map<String, Owner> owners = new TreeMap<>();

    private record Owner(ProcessId process, Map<String, Heard> connections) {}

    /** @param at in nanoseconds */
    record Heard(Report report, long at) {}

    /** {@return the report with its time; null if it is older than the last one, or there are too many} */
    @Nullable
    Heard hear(Report report, long now) {
        String node = report.owner().nodeId();
        Owner owner = owners.get(node);
        if (owner == null || owner.process.incarnation() < report.owner().incarnation()) {
            if (owner == null && owners.size() >= MOST_OWNERS) {
                return null;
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
        if (isOld) {
            return null;
        }
        Heard heard = new Heard(report, now);
        owner.connections.put(report.name(), heard);
        return heard;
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
