package io.coordination.spring.actuate;

import io.coordination.durable.DurableListeners;
import io.coordination.durable.StoredDeadLetter;
import io.coordination.spring.actuate.DurableReport.ListenerRow;
import io.coordination.spring.actuate.DurableReport.StoredDeadLetterRow;
import io.coordination.spring.internal.monitoring.DataFilter;
import io.coordination.spring.internal.monitoring.SharedQuery;
import io.coordination.time.TimeSource;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the listeners of durable topics. Thread-safe. */
public final class DurableView {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.durable");

    private static final int MAX_LISTENERS_WITH_DEAD_LETTERS = 16;
    private static final int DEAD_LETTERS_PER_LISTENER = 16;
    private static final int RETIRED_LISTENER_SCAN_LIMIT = 100;

    private final DurableListeners listeners;
    private final DataFilter filter;
    private final SharedQuery<Rows> rows;

    private record Rows(List<ListenerRow> listeners, List<StoredDeadLetterRow> letters) {}

    /** @param hideData whether to omit payloads and exception messages */
    public DurableView(DurableListeners listeners, TimeSource time, boolean hideData) {
        this.listeners = listeners;
        this.filter = DataFilter.of(hideData);
        this.rows = new SharedQuery<>("database", this::query, new Rows(List.of(), List.of()), time, filter, log);
    }

    /** {@return all listeners and their oldest dead letters} Blocks for at most 2 s. */
    public DurableReport report() {
        SharedQuery.Reading<Rows> reading = rows.read();
        return new DurableReport(
                reading.value().listeners(), reading.value().letters(), reading.readAt(), reading.problem());
    }

    /** @param name the name of a topic or listener; null for all */
    DurableReport report(@Nullable String name, int maxRows) {
        DurableReport fullReport = report();
        return new DurableReport(
                fullReport.listeners().stream()
                        .filter(row -> MessagesView.isNamed(name, row.listener(), row.topic()))
                        .limit(maxRows)
                        .toList(),
                fullReport.deadLetters().stream()
                        .filter(row -> MessagesView.isNamed(name, row.subscriber(), row.topic()))
                        .limit(maxRows)
                        .map(StoredDeadLetterRow::withoutPayload)
                        .toList(),
                fullReport.readAt(),
                fullReport.problem());
    }

    /**
     * Reads the dead letters separately for each listener, so that a listener with many of them does not crowd out the
     * others.
     */
    private Rows query() {
        List<ListenerRow> backlogs =
                listeners.backlogs().stream().map(ListenerRow::of).toList();
        Stream<String> registered =
                backlogs.stream().filter(row -> row.deadLetters() > 0).map(ListenerRow::listener);
        // A retired listener has no backlog, so it can only be found through its dead letters
        Stream<String> listenersOfOldestLetters = listeners.deadLetters(null, RETIRED_LISTENER_SCAN_LIMIT).stream()
                .map(StoredDeadLetter::listener);
        List<StoredDeadLetterRow> letters = Stream.concat(listenersOfOldestLetters, registered)
                .distinct()
                .limit(MAX_LISTENERS_WITH_DEAD_LETTERS)
                .flatMap(listener -> listeners.deadLetters(listener, DEAD_LETTERS_PER_LISTENER).stream())
                .map(letter -> filter.apply(StoredDeadLetterRow.of(letter)).shortened())
                .sorted(Comparator.comparing(StoredDeadLetterRow::at))
                .toList();
        return new Rows(backlogs, letters);
    }
}
