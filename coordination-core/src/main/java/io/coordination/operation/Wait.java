package io.coordination.operation;

/** The cause for which the thread of an operation waits. */
sealed interface Wait {

    /** The end of another operation. */
    record OnTurn(Turn turn) implements Wait {}

    record OnKey(String key) implements Wait {}
}
