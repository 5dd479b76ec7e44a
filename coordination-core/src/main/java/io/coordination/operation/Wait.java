package io.coordination.operation;

/** The reason why an operation's thread is waiting. */
sealed interface Wait {

    /** A wait for another operation to end. */
    record OnOperation(OperationTask task) implements Wait {}

    record OnKey(String key) implements Wait {}
}
