package io.coordination.spring.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.coordination.operation.BodyOutcome;
import io.coordination.operation.OperationOutcome;
import io.coordination.operation.OperationReport;
import io.coordination.operation.Priority;
import io.coordination.operation.RollbackReport;
import io.coordination.spring.actuate.OperationsReport.EndedRow;
import io.coordination.spring.actuate.OperationsReport.TimesRow;
import io.coordination.spring.internal.monitoring.ReportText;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class OperationHistoryTests {

    private final OperationHistory history = new OperationHistory(3);

    @Test
    void keepsMostRecentOperationsNewestFirst() {
        for (int i = 1; i <= 5; i++) {
            history.settled(succeeded("ship", "" + i, i));
        }

        assertThat(history.newestFirst()).extracting(EndedRow::id).containsExactly("5", "4", "3");
    }

    @Test
    void zeroCapacityIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new OperationHistory(0))
                .withMessage("The capacity of a history must be positive, but was 0.");
    }

    @Test
    void failureTextIsTruncated() {
        history.settled(failed(new IllegalStateException("x".repeat(10_000)), List.of()));

        assertThat(history.newestFirst().get(0).failure())
                .startsWith("java.lang.IllegalStateException: xxx")
                .endsWith("…")
                .hasSize(ReportText.MAX_LENGTH);
    }

    @Test
    void onlyTheFirstRollbacksAreKept() {
        RollbackReport rollback = new RollbackReport(
                "2", "pack", 3, Duration.ofMillis(7), false, new IllegalStateException("no box"), null, false, null);
        history.settled(failed(new IllegalStateException(), Collections.nCopies(1000, rollback)));

        EndedRow row = history.newestFirst().get(0);
        assertThat(row.failure()).isEqualTo("java.lang.IllegalStateException");
        assertThat(row.rollbacks()).hasSize(EndedRow.MAX_ROLLBACKS).allSatisfy(rollbackRow -> {
            assertThat(rollbackRow.name()).isEqualTo("pack");
            assertThat(rollbackRow.failure()).isEqualTo("java.lang.IllegalStateException: no box");
        });
    }

    @Test
    void durationsOfStartedOperationsAreGroupedByName() {
        OperationHistory largeHistory = new OperationHistory();
        IntStream.rangeClosed(1, 100).forEach(i -> largeHistory.settled(succeeded("ship", "" + i, i)));
        largeHistory.settled(succeeded("pack", "p", 4));
        largeHistory.settled(
                report("ship", "skipped", OperationOutcome.SKIPPED, BodyOutcome.NOT_STARTED, 0, 0, null, List.of()));

        assertThat(OperationsReport.TimesRow.of(largeHistory.newestFirst()))
                .containsExactly(
                        new TimesRow("pack", 1, millis(2), millis(4), millis(4), millis(4), millis(4)),
                        new TimesRow(
                                "ship",
                                100,
                                millis(2),
                                Duration.ofNanos(50_500_000),
                                millis(50),
                                millis(95),
                                millis(100)));
    }

    private static Duration millis(long value) {
        return Duration.ofMillis(value);
    }

    private static OperationReport succeeded(String name, String id, int ranMillis) {
        return report(name, id, OperationOutcome.SUCCEEDED, BodyOutcome.SUCCEEDED, 1, ranMillis, null, List.of());
    }

    private static OperationReport failed(Throwable failure, List<RollbackReport> rollbacks) {
        return report("ship", "1", OperationOutcome.FAILED, BodyOutcome.FAILED, 1, 1, failure, rollbacks);
    }

    private static OperationReport report(
            String name,
            String id,
            OperationOutcome outcome,
            BodyOutcome body,
            int attempts,
            int ranMillis,
            @Nullable Throwable failure,
            List<RollbackReport> rollbacks) {
        return new OperationReport(
                id,
                name,
                Priority.MEDIUM,
                outcome,
                body,
                attempts,
                millis(2),
                millis(ranMillis),
                failure,
                rollbacks,
                null,
                Instant.EPOCH);
    }
}
