package io.coordination.operation;

/** What a thread waits for in an executor. */
sealed interface Blocker {

    record OnOperation(OperationTask task) implements Blocker {}

    record OnKey(String key) implements Blocker {}
}
