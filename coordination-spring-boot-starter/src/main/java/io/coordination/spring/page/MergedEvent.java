package io.coordination.spring.page;

import io.coordination.spring.page.Snapshot.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * An event, with all instances that have reported it.
 *
 * @param millis the age of its latest report
 */
record MergedEvent(SortedSet<String> nodes, long millis, String text) {

    /** Instances notice an event at slightly different times, for example when their heartbeats time out. */
    private static final long MAX_MILLIS_APART = Duration.ofSeconds(10).toMillis();

    /** @param events of all instances, the latest first */
    static List<MergedEvent> merge(List<Event> events, int maximum) {
        List<MergedEvent> merged = new ArrayList<>();
        for (Event event : events) {
            MergedEvent same =
                    merged.stream().filter(it -> it.matches(event)).findFirst().orElse(null);
            if (same != null) {
                same.nodes.add(event.node());
            } else if (merged.size() < maximum) {
                merged.add(new MergedEvent(new TreeSet<>(List.of(event.node())), event.millis(), event.text()));
            }
        }
        return merged;
    }

    /** A second report of the same instance is a second event. */
    private boolean matches(Event event) {
        return event.millis() - millis <= MAX_MILLIS_APART
                && text.equals(event.text())
                && !nodes.contains(event.node());
    }
}
