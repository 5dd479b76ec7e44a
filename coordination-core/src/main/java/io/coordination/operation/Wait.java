package io.coordination.operation;

/** The reason why an operation's thread is waiting. */
sealed interface Wait {

    /** A wait for another operation, represented by its {@link Turn}, to end. */
    record OnTurn(Turn turn) implements Wait {}

    record OnKey(String key) implements Wait {}
}
