package io.coordination.operation;

/** The next step for the thread that runs an operation, as decided by its {@link OperationRun}. */
sealed interface Step {

    record Attempt(int number) implements Step {}

    /**
     * Wait until the given time. A cancellation ends the pause before a retry of the body ({@code endsEarly}), but not
     * the pause before a retry of a rollback.
     */
    record Pause(long until, boolean endsEarly) implements Step {}

    /** Run the rollback of the current operation or of one of its nested operations. */
    record Undo(OperationTask target, RollbackContext context) implements Step {}

    record AwaitNested() implements Step {}

    /** The operation has finished: release its execution slot. */
    record Done() implements Step {}

    /** Do nothing: the operation continues on another thread, or when a transaction ends. */
    record Nothing() implements Step {}
}
