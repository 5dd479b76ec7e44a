package io.coordination.spring.page;

import io.coordination.spring.page.Snapshot.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * An event with its repetitions, and all instances that reported it.
 *
 * @param millis the age of the most recent report
 * @param times how often the event has occurred
 * @param firstMillis the age of the oldest report
 */
record MergedEvent(SortedSet<String> nodes, long millis, String text, int times, long firstMillis) {

    /** Instances notice an event at slightly different times, for example when their heartbeats time out. */
    private static final long MAX_MILLIS_APART = Duration.ofSeconds(10).toMillis();

    private record Occurrence(long millis, Set<String> nodes) {

        /** A second report from the same instance belongs to another occurrence. */
        boolean accepts(Event report) {
            return report.millis() - millis <= MAX_MILLIS_APART && !nodes.contains(report.node());
        }
    }

    /** @param events the events of all instances, newest first */
    static List<MergedEvent> merge(List<Event> events, int limit) {
        Map<String, List<Event>> byText =
                events.stream().collect(Collectors.groupingBy(Event::text, LinkedHashMap::new, Collectors.toList()));
        return byText.values().stream().limit(limit).map(MergedEvent::of).toList();
    }

    private static MergedEvent of(List<Event> reports) {
        SortedSet<String> nodes = new TreeSet<>();
        List<Occurrence> occurrences = new ArrayList<>();
        for (Event report : reports) {
            nodes.add(report.node());
            occurrences.stream()
                    .filter(occurrence -> occurrence.accepts(report))
                    .findFirst()
                    .ifPresentOrElse(
                            occurrence -> occurrence.nodes.add(report.node()),
                            () -> occurrences.add(
                                    new Occurrence(report.millis(), new HashSet<>(Set.of(report.node())))));
        }
        Event newest = reports.get(0);
        return new MergedEvent(
                nodes,
                newest.millis(),
                newest.text(),
                occurrences.size(),
                reports.getLast().millis());
    }
}
