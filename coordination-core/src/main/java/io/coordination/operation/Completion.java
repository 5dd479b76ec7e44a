package io.coordination.operation;

import org.jspecify.annotations.Nullable;

/** The outcome and end time of an operation. */
record Completion(OperationOutcome outcome, @Nullable Throwable failure, long endedAt) {

    boolean isSuccess() {
        return outcome == OperationOutcome.SUCCEEDED;
    }
}
