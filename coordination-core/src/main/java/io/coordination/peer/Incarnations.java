package io.coordination.peer;

import java.util.Map;
import java.util.TreeMap;

/**
 * The latest known incarnation of each voter. An incarnation is a number that increases with each restart of an
 * instance. These values only increase, and determine which grants still count.
 */
final class Incarnations {

    private final PeerGroup group;
    private final Map<String, Long> latestByVoter = new TreeMap<>();
    private Map<String, Long> snapshot = Map.of();

    Incarnations(PeerGroup group) {
        this.group = group;
    }

    void record(String nodeId, long incarnation) {
        if (group.isVoter(nodeId) && latestByVoter.getOrDefault(nodeId, Long.MIN_VALUE) < incarnation) {
            latestByVoter.put(nodeId, incarnation);
            snapshot = Map.copyOf(latestByVoter);
        }
    }

    void record(Map<String, Long> reported) {
        // In most cases, nothing has changed.
        if (!reported.equals(snapshot)) {
            reported.forEach(this::record);
        }
    }

    long of(String nodeId) {
        return latestByVoter.getOrDefault(nodeId, Long.MIN_VALUE);
    }

    Map<String, Long> all() {
        return snapshot;
    }
}
