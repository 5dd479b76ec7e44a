package io.coordination.jdbc.internal.transaction;

import io.coordination.jdbc.internal.connection.Statements;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The statements that share a round trip with the commit, on PostgreSQL. The process cannot pause between the two, and if a
 * statement fails, the server skips the commit. They belong to one feature, because a failure would not show whose it is.
 *
 * @param statements adds them, just before the commit
 * @param onFailure gets the failure of that round trip, and returns the exception for the caller
 */
public record LastStatements(Consumer<Statements> statements, UnaryOperator<RuntimeException> onFailure) {}
