package io.coordination.operation;

import org.jspecify.annotations.Nullable;

/** The outcome and end time of an operation. */
record Ending(OperationOutcome outcome, @Nullable Throwable failure, long at) {

    boolean isSuccess() {
        return outcome == OperationOutcome.SUCCEEDED;
    }

    Ending asFailure() {
        return new Ending(OperationOutcome.FAILED, failure, at);
    }
}
