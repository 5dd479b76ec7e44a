package io.coordination.jdbc.internal.transaction;

import io.coordination.jdbc.internal.dialect.Sql;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The statements that share a round trip with the commit. The process cannot pause between the two, and if a statement
 * fails, the server skips the commit. They belong to one feature, because a failure would not show whose it is.
 *
 * @param statements called just before the commit, and must return the same list each time
 * @param joinWithCommit returns one text for the statements and the commit
 * @param wrapper runs that round trip, and may replace its failure
 */
public record LastStatements(
        Supplier<List<Sql>> statements, Function<List<Sql>, Sql> joinWithCommit, Consumer<Runnable> wrapper) {}
