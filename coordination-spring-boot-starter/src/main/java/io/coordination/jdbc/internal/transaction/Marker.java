package io.coordination.jdbc.internal.transaction;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Something in a transaction that a rollback removes.
 *
 * @param row identifies the row that serves as the marker, or null if it is not a row of the starter's tables
 * @param commitIfPresent checks and commits in one round trip, or null if that is not possible
 */
record Marker(
        @Nullable Object row,
        BooleanSupplier isPresent,
        @Nullable BooleanSupplier commitIfPresent) {}
