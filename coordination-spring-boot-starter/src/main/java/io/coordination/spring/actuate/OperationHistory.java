package io.coordination.spring.actuate;

import io.coordination.operation.OperationObserver;
import io.coordination.operation.OperationReport;
import io.coordination.spring.actuate.OperationsReport.EndedRow;
import java.util.List;

/** The operations that ended last. Keeps a short text of each failure, and no results. Safe for any thread; never blocks. */
public final class OperationHistory implements OperationObserver {

    private static final int DEFAULT_CAPACITY = 256;

    private final RingBuffer<EndedRow> operations;

    /** A history of {@value #DEFAULT_CAPACITY} operations. */
    public OperationHistory() {
        this(DEFAULT_CAPACITY);
    }

    public OperationHistory(int capacity) {
        operations = new RingBuffer<>(capacity, "operation");
    }

    @Override
    public void settled(OperationReport report) {
        operations.add(EndedRow.of(report));
    }

    public List<EndedRow> newestFirst() {
        return operations.newestFirst();
    }
}
