package io.coordination.jdbc.internal.transaction;

import io.coordination.jdbc.internal.sql.Sql;
import java.util.function.UnaryOperator;

/**
 * A statement that is sent together with the check of a {@link Marker} and the commit, if they share a round trip.
 *
 * @param explanation replaces a failure of that round trip
 * @param runAlone runs the statement if they do not
 */
public record LastStatement(Sql sql, UnaryOperator<RuntimeException> explanation, Runnable runAlone) {}
