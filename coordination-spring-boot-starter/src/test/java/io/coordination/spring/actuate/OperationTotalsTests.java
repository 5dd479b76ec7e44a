package io.coordination.spring.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationExecutorBuilder;
import io.coordination.operation.OperationObserver;
import io.coordination.operation.RollbackReport;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class OperationTotalsTests {

    @Test
    void failedRollbackIsUnresolvedUntilItsRetrySucceeds() throws Exception {
        OperationTotals totals = new OperationTotals();
        CompletableFuture<RollbackReport> report = new CompletableFuture<>();
        AtomicBoolean isBroken = new AtomicBoolean(true);
        Operation<String> failing = Operation.<String>of("ship", context -> {
                    throw new IllegalStateException("no truck");
                })
                .withOptions(options -> options.withRollbackAttempts(1))
                .withRollback(context -> {
                    if (isBroken.get()) {
                        throw new IllegalStateException("no refund");
                    }
                });
        OperationObserver reports = new OperationObserver() {
            @Override
            public void rolledBack(RollbackReport rollback) {
                totals.rolledBack(rollback);
                report.complete(rollback);
            }
        };
        try (AtomicOperationExecutor executor =
                new OperationExecutorBuilder().observer(reports).build()) {
            assertThatThrownBy(() -> executor.execute(failing)).hasMessage("no truck");
            Operation<?> retry = Objects.requireNonNull(report.get().again());
            assertThatThrownBy(() -> executor.execute(retry)).hasMessage("no refund");
            assertThat(totals.unresolvedRollbacks()).isOne();

            isBroken.set(false);
            executor.execute(retry);
            executor.execute(retry);

            assertThat(totals.unresolvedRollbacks()).isZero();
            assertThat(totals.failedRollbacks()).isOne();
        }
    }

    @Test
    void durableRollbackIsLeftToJournal() {
        OperationTotals totals = new OperationTotals();

        totals.rolledBack(new RollbackReport(
                "1", "ship", 1, Duration.ZERO, false, new IllegalStateException(), null, true, null));

        assertThat(totals.unresolvedRollbacks()).isZero();
    }
}
