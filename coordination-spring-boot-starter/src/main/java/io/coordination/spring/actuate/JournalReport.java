package io.coordination.spring.actuate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coordination.journal.StuckOperation;
import io.coordination.spring.internal.monitoring.ApplicationData;
import io.coordination.spring.internal.monitoring.ApplicationData.Kind;
import io.coordination.spring.internal.monitoring.ReportText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The section of {@link CoordinationReport} on durable operations. It never contains their arguments or results.
 *
 * @param now absent while this instance has no current counts
 * @param stuck the oldest stuck operations of all instances, oldest first
 * @param readAt when the list was read from the database; absent if no read has succeeded yet, in which case the list
 *     is empty
 * @param problem the reason why the list is stale; absent if it is current
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record JournalReport(
        @Nullable Now now,
        Totals totals,
        List<StuckRow> stuck,
        @IsoText @Nullable Instant readAt,
        @Nullable String problem) {

    /**
     * The current counts across all instances.
     *
     * @param open the number of operations that are running or waiting for their rollback
     * @param stuck the number of stuck operations, including unknown ones
     */
    public record Now(long open, long stuck, long unknown) {}

    /**
     * The counts of this instance since startup.
     *
     * @param recovered the number of operations that it has rolled back from the journal
     * @param storedResults the number of calls that received the stored result of an earlier call
     * @param refused the number of calls and lock acquisitions that the journal refused
     */
    public record Totals(long recovered, long storedResults, long refused) {}

    /**
     * A durable operation that could not be rolled back yet.
     *
     * @param id identifies the operation in actions, and differs between two calls with the same operation id
     * @param operationId {@code (hidden)} if data is hidden
     * @param steps the names of the first {@value #MAX_STEPS} steps that remain to be undone, in rollback order
     * @param node the instance that started the operation
     * @param nextTryIn zero if an attempt is due or running; absent if only an operator can start the next attempt
     * @param problem the reason why the operation is stuck, without the exception message if data is hidden
     * @param unknown whether the operation is waiting for an instance that knows its name and can read its arguments
     * @param arguments one line for each step to undo; present only for readers of the endpoint {@code stuckoperations}, unless data is hidden
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record StuckRow(
            String id,
            String name,
            @ApplicationData String operationId,
            List<String> steps,
            String node,
            @IsoText Instant startedAt,
            int tries,
            @IsoText @Nullable Duration nextTryIn,
            @ApplicationData(Kind.EXPLAINED_FAILURE) String problem,
            boolean unknown,
            @ApplicationData(Kind.CONTENT) @Nullable String arguments) {

        static final int MAX_STEPS = 20;

        public StuckRow(
                String id,
                String name,
                String operationId,
                List<String> steps,
                String node,
                Instant startedAt,
                int tries,
                @Nullable Duration nextTryIn,
                String problem,
                boolean unknown) {
            this(id, name, operationId, steps, node, startedAt, tries, nextTryIn, problem, unknown, null);
        }

        static StuckRow of(StuckOperation operation, String arguments) {
            return new StuckRow(
                    operation.id(),
                    operation.name(),
                    operation.operationId(),
                    operation.steps().stream().limit(MAX_STEPS).toList(),
                    operation.nodeId(),
                    operation.startedAt(),
                    operation.tries(),
                    operation.nextTryIn(),
                    operation.problem(),
                    operation.isUnknown(),
                    arguments);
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
                    unknown,
                    arguments);
        }

        StuckRow withoutArguments() {
            return new StuckRow(id, name, operationId, steps, node, startedAt, tries, nextTryIn, problem, unknown);
        }
    }
}
