package io.coordination.spring.actuate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coordination.journal.StuckOperation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Durable operations, in {@link CoordinationReport}. It never has their arguments or results.
 *
 * @param now absent while this instance has no current numbers
 * @param stuck the oldest stuck operations of all instances, the oldest first
 * @param readAt when the database returned that list; absent if it never has, so that the list is empty
 * @param problem why the list is not current; absent if it is
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record JournalReport(
        @Nullable Now now,
        Totals totals,
        List<StuckRow> stuck,
        @IsoText @Nullable Instant readAt,
        @Nullable String problem) {

    /**
     * Current numbers of all instances.
     *
     * @param open running, or waiting for their rollback
     * @param stuck including the unknown ones
     */
    public record Now(long open, long stuck, long unknown) {}

    /**
     * Numbers of this instance since its start.
     *
     * @param recovered operations that it has undone from the journal
     * @param storedResults calls that got the result of an earlier one
     * @param refused calls and lock acquisitions that the journal refused
     */
    public record Totals(long recovered, long storedResults, long refused) {}

    /**
     * A durable operation that could not be undone yet.
     *
     * @param id identifies it in actions, and differs between two calls with the same operation id
     * @param operationId {@code (hidden)} if data is hidden
     * @param steps the names of the first {@value #MAX_STEPS} steps that are still to be undone, in that order
     * @param node the instance that started it
     * @param nextTryIn zero if an attempt is due or running; absent if only an operator starts one
     * @param problem without the message of an exception if data is hidden
     * @param unknown whether it waits for an instance that knows its name and can read its arguments
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record StuckRow(
            String id,
            String name,
            String operationId,
            List<String> steps,
            String node,
            @IsoText Instant startedAt,
            int tries,
            @IsoText @Nullable Duration nextTryIn,
            String problem,
            boolean unknown) {

        static final int MAX_STEPS = 20;

        static StuckRow of(StuckOperation operation, boolean hideData) {
            return new StuckRow(
                    operation.id(),
                    operation.name(),
                    hideData ? ReportText.HIDDEN : operation.operationId(),
                    operation.steps().stream().limit(MAX_STEPS).toList(),
                    operation.nodeId(),
                    operation.startedAt(),
                    operation.tries(),
                    operation.nextTryIn(),
                    hideData ? withoutMessage(operation.problem()) : operation.problem(),
                    operation.isUnknown());
        }

        /** The journal appends an exception after a colon. */
        private static String withoutMessage(String problem) {
            String[] parts = problem.split(": ", 2);
            return parts.length == 1 ? problem : parts[0] + ": " + ReportText.exceptionClass(parts[1]);
        }

        StuckRow shortened() {
            return new StuckRow(
                    id,
                    name,
                    ReportText.shortened(operationId),
                    steps,
                    node,
                    startedAt,
                    tries,
                    nextTryIn,
                    ReportText.shortened(problem),
                    unknown);
        }
    }
}
