package io.coordination.spring.actuate;

import io.coordination.operation.OperationObserver;
import io.coordination.operation.OperationReport;
import io.coordination.spring.actuate.OperationsReport.EndedRow;
import java.util.List;

/**
 * Keeps the most recently ended operations. It stores no results, and only a short description of each failure.
 * Thread-safe and non-blocking.
 */
public final class OperationHistory implements OperationObserver {

    private static final int DEFAULT_CAPACITY = 256;

    private final RingBuffer<EndedRow> operations;

    /** Creates a history that keeps {@value #DEFAULT_CAPACITY} operations. */
    public OperationHistory() {
        this(DEFAULT_CAPACITY);
    }

    public OperationHistory(int capacity) {
        operations = new RingBuffer<>(capacity);
    }

    @Override
    public void settled(OperationReport report) {
        operations.add(EndedRow.of(report));
    }

    public List<EndedRow> newestFirst() {
        return operations.newestFirst();
    }
}
