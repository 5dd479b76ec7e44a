package io.coordination.spring.actuate;

import io.coordination.operation.OperationObserver;
import io.coordination.operation.OperationOutcome;
import io.coordination.operation.OperationRejectedException;
import io.coordination.operation.OperationReport;
import io.coordination.operation.OperationStatus;
import io.coordination.operation.RollbackReport;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts the outcomes of operations since startup. Thread-safe and non-blocking. */
public final class OperationTotals implements OperationObserver {

    private final ConcurrentHashMap<OperationOutcome, LongAdder> ended = new ConcurrentHashMap<>();
    private final LongAdder rejected = new LongAdder();
    private final LongAdder rollbacks = new LongAdder();
    private final LongAdder failedRollbacks = new LongAdder();
    private final LongAdder unresolvedRollbacks = new LongAdder();
    private final LongAdder stalls = new LongAdder();

    @Override
    public void rejected(String name, OperationRejectedException rejection) {
        rejected.increment();
    }

    @Override
    public void rolledBack(RollbackReport report) {
        rollbacks.increment();
        if (report.failure() != null) {
            failedRollbacks.increment();
        }
        if (report.failure() != null && !report.isDurable()) {
            unresolvedRollbacks.increment();
            report.onRetrySucceeded(unresolvedRollbacks::decrement);
        }
    }

    @Override
    public void settled(OperationReport report) {
        ended.computeIfAbsent(report.outcome(), outcome -> new LongAdder()).increment();
    }

    @Override
    public void stalled(Duration since, List<OperationStatus> running) {
        stalls.increment();
    }

    public long ended(OperationOutcome outcome) {
        LongAdder count = ended.get(outcome);
        return count == null ? 0 : count.sum();
    }

    public long rejected() {
        return rejected.sum();
    }

    /** {@return the number of finished rollbacks, including failed ones} */
    public long rollbacks() {
        return rollbacks.sum();
    }

    public long failedRollbacks() {
        return failedRollbacks.sum();
    }

    /** Returns the number of failed rollbacks that no retry has made up for. The journal tracks the durable ones. */
    long unresolvedRollbacks() {
        return unresolvedRollbacks.sum();
    }

    public long stalls() {
        return stalls.sum();
    }
}
