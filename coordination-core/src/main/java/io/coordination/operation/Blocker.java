package io.coordination.operation;

/** The operation or the key that blocks a thread in an executor. */
sealed interface Blocker {

    record OnOperation(OperationTask task) implements Blocker {}

    record OnKey(String key) implements Blocker {}
}
