package io.coordination.spring.actuate;

import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.OperationCounts;
import io.coordination.spring.actuate.OperationsReport.CurrentRow;
import io.coordination.spring.actuate.OperationsReport.EndedRow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reports the operations of this instance. Thread-safe. */
public final class OperationsView {

    private final AtomicOperationExecutor executor;
    final OperationTotals totals;
    private final @Nullable OperationHistory history;

    /** @param history null if the endpoint that shows the history is disabled */
    public OperationsView(
            AtomicOperationExecutor executor, OperationTotals totals, @Nullable OperationHistory history) {
        this.executor = executor;
        this.totals = totals;
        this.history = history;
    }

    OperationsReport report(@Nullable String name, int maxRows) {
        List<EndedRow> recent = history == null ? List.of() : history.newestFirst();
        List<EndedRow> ended = recent.stream()
                .filter(operation -> name == null || operation.name().equals(name))
                .toList();
        return new OperationsReport(
                OperationsReport.Now.of(executor.counts()),
                OperationsReport.Totals.of(totals),
                executor.operations().stream()
                        .filter(operation -> name == null || operation.name().equals(name))
                        .limit(maxRows)
                        .map(CurrentRow::of)
                        .toList(),
                ended.stream().limit(maxRows).toList(),
                OperationsReport.TimesRow.of(ended).stream().limit(maxRows).toList());
    }

    OperationCounts counts() {
        return executor.counts();
    }
}
