package io.coordination.jdbc.internal.transaction;

import io.coordination.jdbc.internal.dialect.Sql;
import java.util.function.Consumer;

/**
 * A statement that is sent together with the check of a {@link Marker} and the commit, if they share a round trip.
 *
 * @param onFailure throws the failure of that round trip, or a better one. If it returns, the statement is run alone
 * @param runAlone runs the statement if they share no round trip
 */
public record LastStatement(Sql sql, Consumer<RuntimeException> onFailure, Runnable runAlone) {}
