package io.coordination.spring.actuate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coordination.operation.OperationCounts;
import io.coordination.operation.OperationOutcome;
import io.coordination.operation.OperationReport;
import io.coordination.operation.OperationStatus;
import io.coordination.operation.Priority;
import io.coordination.operation.RollbackReport;
import io.coordination.spring.internal.monitoring.ApplicationData;
import io.coordination.spring.internal.monitoring.ApplicationData.Kind;
import io.coordination.spring.internal.monitoring.ReportText;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The section of {@link CoordinationReport} on operations.
 *
 * @param current the running operations, followed by the others in the order in which they will run
 * @param times the timing statistics for each name, computed over the whole history
 */
public record OperationsReport(
        Now now, Totals totals, List<CurrentRow> current, List<EndedRow> history, List<TimesRow> times) {

    /**
     * The current counts.
     *
     * @param waiting the number of operations that are waiting for other operations to end
     * @param abandoned the number of operations that are still running after a timeout or cancellation
     */
    public record Now(Map<String, Integer> queued, int waiting, int running, int abandoned, int queueRemaining) {

        static Now of(OperationCounts counts) {
            Map<String, Integer> queued = new LinkedHashMap<>();
            for (Priority priority : Priority.values()) {
                queued.put(ReportText.of(priority), counts.queued().getOrDefault(priority, 0));
            }
            return new Now(queued, counts.waiting(), counts.running(), counts.abandoned(), counts.remaining());
        }
    }

    /** The counts since startup. */
    public record Totals(Map<String, Long> ended, long rejected, long rollbacks, long failedRollbacks, long stalls) {

        static Totals of(OperationTotals totals) {
            Map<String, Long> ended = new LinkedHashMap<>();
            for (OperationOutcome outcome : OperationOutcome.values()) {
                ended.put(ReportText.of(outcome), totals.ended(outcome));
            }
            return new Totals(ended, totals.rejected(), totals.rollbacks(), totals.failedRollbacks(), totals.stalls());
        }
    }

    /**
     * An operation that has not ended yet.
     *
     * @param priority the effective priority
     * @param waited the time from submission to the start, or until now if the operation has not started
     * @param ran the time since the start
     * @param thread the thread that runs the body; absent if the body is not running
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record CurrentRow(
            @ApplicationData String id,
            String name,
            @ApplicationData @Nullable String key,
            String priority,
            String state,
            @IsoText Instant submittedAt,
            @IsoText Duration waited,
            @IsoText Duration ran,
            @ApplicationData List<String> waitsFor,
            @Nullable String thread) {

        static CurrentRow of(OperationStatus status) {
            return new CurrentRow(
                    status.id(),
                    status.name(),
                    status.key(),
                    ReportText.of(status.priority()),
                    ReportText.of(status.state()),
                    status.submittedAt(),
                    status.waited(),
                    status.ran(),
                    status.waitsFor(),
                    status.thread());
        }
    }

    /**
     * An operation that has ended.
     *
     * @param waited the time from submission to the start, or to the end if the operation never started
     * @param ran the execution time of the body
     * @param failure absent if the operation succeeded
     * @param rollbacks the first {@value #MAX_ROLLBACKS} rollbacks
     * @param within the id of the enclosing operation; absent if the operation was not nested
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record EndedRow(
            @ApplicationData String id,
            String name,
            String priority,
            String outcome,
            String body,
            int attempts,
            @IsoText Duration waited,
            @IsoText Duration ran,
            @ApplicationData(Kind.FAILURE) @Nullable String failure,
            List<RollbackRow> rollbacks,
            @ApplicationData @Nullable String within,
            @IsoText Instant endedAt) {

        static final int MAX_ROLLBACKS = 20;

        static EndedRow of(OperationReport report) {
            return new EndedRow(
                    report.id(),
                    report.name(),
                    ReportText.of(report.priority()),
                    ReportText.of(report.outcome()),
                    ReportText.of(report.body()),
                    report.attempts(),
                    report.waited(),
                    report.ran(),
                    ReportText.of(report.failure()),
                    report.rollbacks().isEmpty() ? List.of() : rows(report.rollbacks()),
                    report.within(),
                    report.endedAt());
        }

        private static List<RollbackRow> rows(List<RollbackReport> rollbacks) {
            return rollbacks.stream().limit(MAX_ROLLBACKS).map(RollbackRow::of).toList();
        }
    }

    /**
     * A finished rollback.
     *
     * @param failure absent if the rollback succeeded
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record RollbackRow(
            @ApplicationData String id,
            String name,
            int attempts,
            @IsoText Duration took,
            boolean timedOut,
            @ApplicationData(Kind.FAILURE) @Nullable String failure) {

        static RollbackRow of(RollbackReport rollback) {
            return new RollbackRow(
                    rollback.id(),
                    rollback.name(),
                    rollback.attempts(),
                    rollback.took(),
                    rollback.timedOut(),
                    ReportText.of(rollback.failure()));
        }
    }

    /**
     * Timing statistics for the operations in the history that have the same name.
     *
     * @param meanWaited the mean time from submission to the start
     */
    public record TimesRow(
            String name,
            int operations,
            @IsoText Duration meanWaited,
            @IsoText Duration mean,
            @IsoText Duration median,
            @IsoText Duration p95,
            @IsoText Duration max) {

        /** Ignores operations that never started. */
        static List<TimesRow> of(List<EndedRow> operations) {
            Map<String, List<EndedRow>> byName = operations.stream()
                    .filter(operation -> operation.attempts() > 0)
                    .collect(Collectors.groupingBy(EndedRow::name, TreeMap::new, Collectors.toList()));
            return byName.entrySet().stream()
                    .map(entry -> of(entry.getKey(), entry.getValue()))
                    .toList();
        }

        private static TimesRow of(String name, List<EndedRow> operations) {
            List<Duration> ran = operations.stream().map(EndedRow::ran).sorted().toList();
            return new TimesRow(
                    name,
                    ran.size(),
                    mean(operations, EndedRow::waited),
                    mean(operations, EndedRow::ran),
                    percentile(ran, 50),
                    percentile(ran, 95),
                    percentile(ran, 100));
        }

        private static Duration mean(List<EndedRow> operations, Function<EndedRow, Duration> time) {
            return operations.stream()
                    .map(time)
                    .reduce(Duration.ZERO, Duration::plus)
                    .dividedBy(operations.size());
        }

        private static Duration percentile(List<Duration> sorted, int percent) {
            int rank = (sorted.size() * percent + 99) / 100;
            return sorted.get(rank - 1);
        }
    }
}
