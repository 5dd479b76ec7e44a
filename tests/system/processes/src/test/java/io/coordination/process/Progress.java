package io.coordination.process;

import io.coordination.process.Line.Kind;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** When each node last said what it says again and again while all is well, and its longest pause. Safe for any thread. */
final class Progress {

    private record Work(String node, Kind kind) {}

    private final Map<Work, Long> latest = new HashMap<>();
    private final Map<Work, Long> longestPauses = new HashMap<>();

    synchronized void add(Run run, Line line) {
        // A leader writes without waiting for a seat, and an instance hears itself without the others
        if (line.seat().equals(Leading.GROUP) || line.words().startsWith(run + ":")) {
            return;
        }
        Work work = new Work(run.node, line.kind());
        Long before = latest.put(work, line.at());
        if (before != null) {
            longestPauses.merge(work, line.at() - before, Math::max);
        }
    }

    /** Whether a node has said something of this kind about a time after that one. */
    synchronized boolean hasSaid(String node, Kind kind, long since) {
        return latest.getOrDefault(new Work(node, kind), Long.MIN_VALUE) > since;
    }

    /** The longest pause that has ended since they were forgotten. */
    synchronized Duration longestPause(String node, Kind kind) {
        return Duration.ofNanos(longestPauses.getOrDefault(new Work(node, kind), 0L));
    }

    synchronized void forgetPauses() {
        longestPauses.clear();
    }
}
