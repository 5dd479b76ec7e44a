package io.coordination.spring.actuate;

import io.coordination.Internal;
import io.coordination.journal.DurableOperations;
import io.coordination.journal.JournalStatus;
import io.coordination.spring.actuate.JournalReport.StuckRow;
import io.coordination.spring.internal.monitoring.DataFilter;
import io.coordination.spring.internal.monitoring.SharedQuery;
import io.coordination.time.TimeSource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports durable operations. Thread-safe. */
public final class JournalView {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");

    /** The maximum number of stuck operations to read. Each one requires a query. */
    private static final int MAX_STUCK = 50;

    private final DurableOperations operations;
    private final DataFilter filter;
    private final SharedQuery<List<StuckRow>> stuck;

    /** @param hideData whether to omit operation ids and exception messages */
    public JournalView(DurableOperations operations, TimeSource time, boolean hideData) {
        this.operations = operations;
        this.filter = DataFilter.of(hideData);
        this.stuck = new SharedQuery<>("database", () -> queryStuck(MAX_STUCK), List.of(), time, filter, log);
    }

    /**
     * {@return the oldest stuck operations} Blocks, and throws the exceptions of the database.
     *
     * @hidden
     */
    @Internal
    public List<StuckRow> queryStuck(int maxRows) {
        return operations.stuck(
                maxRows,
                (operation, arguments) ->
                        filter.apply(StuckRow.of(operation, arguments)).shortened());
    }

    /**
     * {@return the operations that were read for the last report, with their arguments}
     *
     * @hidden
     */
    @Internal
    public List<StuckRow> lastRead() {
        return stuck.lastValue();
    }

    /**
     * {@return the counts and the oldest stuck operations; null if no durable operation is registered} Blocks for at
     * most 2 s.
     */
    public @Nullable JournalReport report() {
        return report(null, MAX_STUCK);
    }

    /** @param name the name of an operation or of one of its steps; null for all */
    @Nullable
    JournalReport report(@Nullable String name, int maxRows) {
        if (!operations.isInUse()) {
            return null;
        }
        SharedQuery.Reading<List<StuckRow>> reading = stuck.read();
        JournalStatus status = operations.status();
        return new JournalReport(
                status.isCurrent() ? new JournalReport.Now(status.open(), status.stuck(), status.unknown()) : null,
                new JournalReport.Totals(status.recovered(), status.storedResults(), status.refused()),
                reading.value().stream()
                        .map(StuckRow::withoutArguments)
                        .filter(row -> name == null
                                || row.name().equals(name)
                                || row.steps().contains(name))
                        .limit(maxRows)
                        .toList(),
                reading.readAt(),
                reading.problem());
    }
}
