package io.coordination.operation;

/** The next step of the thread that runs an operation, as its {@link Run} says. */
sealed interface Step {

    record Attempt(int number) implements Step {}

    /** Wait. A cancellation {@code endsEarly} a pause before another attempt, but not one before another rollback. */
    record Pause(long until, boolean endsEarly) implements Step {}

    /** Run the rollback of an operation: of the one that runs, or of one that was nested in it. */
    record Undo(Turn undoes, RollbackContext context) implements Step {}

    record AwaitNested() implements Step {}

    /** All is done: the turn passes on. */
    record Done() implements Step {}

    /** Another thread goes on, or the end of a transaction does. */
    record Nothing() implements Step {}
}
