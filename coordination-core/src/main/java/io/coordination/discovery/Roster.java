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

/**
 * The list of other instances that this process links with, computed from the registry. Also determines whether this
 * process may link, and how often it renews its registration. Performs no I/O.
 */
final class Roster {
    /** Equal to the maximum number of links that one instance accepts. */
    static final int MAX_INSTANCES = 128;

    private static final Duration MIN_INTERVAL = Duration.ofSeconds(2);

    /** A renewal takes two statements, so all processes together run at most eight statements per second. */
    private static final Duration INTERVAL_PER_INSTANCE = Duration.ofMillis(250);

    private final ProcessId self;
    private final Map<String, Entry> others = new TreeMap<>();

    /** The first expiry time seen for each earlier process with this node id. The key is the details of its entry. */
    private final Map<String, Long> predecessorExpiries = new HashMap<>();

    private @Nullable String exclusionReason;

    Roster(ProcessId self) {
        this.self = self;
    }

    void update(List<Entry> entries, String ownDetails) {
        others.clear();
        exclusionReason = null;
        predecessorExpiries
                .keySet()
                .retainAll(entries.stream().map(Entry::details).toList());
        boolean isEarlier = true;
        for (Entry entry : entries.stream()
                .sorted(Comparator.comparingLong(Entry::since).thenComparing(Entry::details))
                .toList()) {
            if (entry.details().equals(ownDetails)) {
                isEarlier = false;
            } else if (!entry.process().nodeId().equals(self.nodeId())) {
                // The latest process with a node id wins, because an earlier one was probably killed
                others.put(entry.process().nodeId(), entry);
                if (isEarlier && others.size() >= MAX_INSTANCES) {
                    exclusionReason = MAX_INSTANCES + " instances are already linked, which is the limit."
                            + " Split them into clusters with coordination.peers.cluster.";
                }
            } else if (isEarlier && hasRenewed(entry)) {
                exclusionReason = LogText.of(entry.process().toString())
                        + " is running with the same node id. Give each instance its own coordination.node-id,"
                        + " or remove the property and restart this instance.";
            }
        }
    }

    /**
     * Returns whether the entry was renewed since it was first read. Only a renewal proves that a process is alive,
     * because the entry of a killed process remains for a while.
     */
    private boolean hasRenewed(Entry entry) {
        return predecessorExpiries.computeIfAbsent(entry.details(), details -> entry.until()) != entry.until();
    }

    /** Returns the reason why this process must not link, or null if it may. */
    @Nullable
    String exclusionReason() {
        return exclusionReason;
    }

    Collection<Entry> others() {
        return exclusionReason == null ? others.values() : List.of();
    }

    /** Returns the interval between renewals. */
    Duration interval() {
        Duration scaled = INTERVAL_PER_INSTANCE.multipliedBy(Math.min(others.size(), MAX_INSTANCES) + 1L);
        return scaled.compareTo(MIN_INTERVAL) > 0 ? scaled : MIN_INTERVAL;
    }
}
