package io.coordination.spring.page;

import io.coordination.spring.page.Snapshot.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * An event, together with all instances that reported it.
 *
 * @param millis the age of the most recent report
 */
record MergedEvent(SortedSet<String> nodes, long millis, String text) {

    /** Instances notice an event at slightly different times, for example when their heartbeats time out. */
    private static final long MAX_MILLIS_APART = Duration.ofSeconds(10).toMillis();

    /** @param events the events of all instances, newest first */
    static List<MergedEvent> merge(List<Event> events, int limit) {
        List<MergedEvent> merged = new ArrayList<>();
        for (Event event : events) {
            MergedEvent existing = merged.stream()
                    .filter(candidate -> candidate.matches(event))
                    .findFirst()
                    .orElse(null);
            if (existing != null) {
                existing.nodes.add(event.node());
            } else if (merged.size() < limit) {
                merged.add(new MergedEvent(new TreeSet<>(List.of(event.node())), event.millis(), event.text()));
            }
        }
        return merged;
    }

    /**
     * Returns whether the report belongs to this event. A second report from the same instance counts as a separate
     * event.
     */
    private boolean matches(Event event) {
        return event.millis() - millis <= MAX_MILLIS_APART
                && text.equals(event.text())
                && !nodes.contains(event.node());
    }
}
