package io.coordination.discovery;

import io.coordination.ProcessId;
import io.coordination.discovery.Registry.Entry;
import io.coordination.runtime.LogText;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Decides from the registry with which processes this one links, whether it stays out, and how often it asks. Pure. */
final class Roster {
    /** As many as a hub takes links. */
    static final int MOST = 128;

    private static final Duration SHORTEST_INTERVAL = Duration.ofSeconds(2);

    /** A renewal takes two statements: all processes together make eight a second at most. */
    private static final Duration INTERVAL_FOR_EACH = Duration.ofMillis(250);

    private final ProcessId self;
    private final Map<String, Entry> others = new TreeMap<>();

    /** Earlier processes with this node id: when they expired at the first look, by their details. */
    private final Map<String, Long> namesakes = new HashMap<>();

    private @Nullable String obstacle;

    Roster(ProcessId self) {
        this.self = self;
    }

    void update(List<Entry> entries, String ownDetails) {
        others.clear();
        obstacle = null;
        namesakes.keySet().retainAll(entries.stream().map(Entry::details).toList());
        boolean isEarlier = true;
        for (Entry entry : entries.stream()
                .sorted(Comparator.comparingLong(Entry::since).thenComparing(Entry::details))
                .toList()) {
            if (entry.details().equals(ownDetails)) {
                isEarlier = false;
            } else if (!entry.process().nodeId().equals(self.nodeId())) {
                // The latest process of a node counts: an earlier one was probably killed
                others.put(entry.process().nodeId(), entry);
                if (isEarlier && others.size() >= MOST) {
                    obstacle = MOST
                            + " instances are linked already, which is the limit. Divide them with coordination.peers.cluster.";
                }
            } else if (isEarlier && hasRenewed(entry)) {
                obstacle = LogText.of(entry.process().toString())
                        + " runs with the same node id. Give each instance its own coordination.node-id, or leave the property out and"
                        + " restart this one.";
            }
        }
    }

    /** Only a renewal shows that a process lives: the entry of a killed one stays for a while. */
    private boolean hasRenewed(Entry entry) {
        return namesakes.computeIfAbsent(entry.details(), details -> entry.until()) != entry.until();
    }

    /** Why this process stays out; null if it takes part. */
    @Nullable
    String obstacle() {
        return obstacle;
    }

    Collection<Entry> others() {
        return obstacle == null ? others.values() : List.of();
    }

    /** Between two renewals. */
    Duration interval() {
        Duration ofAll = INTERVAL_FOR_EACH.multipliedBy(Math.min(others.size(), MOST) + 1L);
        return ofAll.compareTo(SHORTEST_INTERVAL) > 0 ? ofAll : SHORTEST_INTERVAL;
    }
}
