package io.coordination.process;

import io.coordination.process.Line.Kind;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks, for each instance, the last time that it reported each recurring kind of event, and the longest pause between
 * such events. Thread-safe.
 */
final class Progress {

    private record ProgressKey(String node, Kind kind) {}

    private final Map<ProgressKey, Long> lastReportedAt = new HashMap<>();
    private final Map<ProgressKey, Long> longestPauses = new HashMap<>();

    synchronized void add(Run run, Line line) {
        // Ignore progress that needs no other instance: a leader writes without waiting for a seat, and an instance
        // receives its own messages
        if (line.seat().equals(LeaderWorkload.GROUP) || line.detail().startsWith(run + ":")) {
            return;
        }
        ProgressKey key = new ProgressKey(run.node, line.kind());
        Long previous = lastReportedAt.put(key, line.at());
        if (previous != null) {
            longestPauses.merge(key, line.at() - previous, Math::max);
        }
    }

    /** Returns whether an instance has reported an event of this kind after the given time. */
    synchronized boolean hasReported(String node, Kind kind, long since) {
        return lastReportedAt.getOrDefault(new ProgressKey(node, kind), Long.MIN_VALUE) > since;
    }

    /** Returns the longest pause that has ended since the pauses were last reset. */
    synchronized Duration longestPause(String node, Kind kind) {
        return Duration.ofNanos(longestPauses.getOrDefault(new ProgressKey(node, kind), 0L));
    }

    synchronized void resetPauses() {
        longestPauses.clear();
    }
}
