package io.coordination.jdbc.internal.transaction;

import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.dialect.TransactionState;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Something in a transaction that a rollback removes, and that no other transaction can put back.
 *
 * @param isRow whether it is a row of the starter's tables, which the release of an earlier savepoint keeps
 * @param commitIfIntact checks, runs the given statements and commits in one round trip, or null if that is not
 *     possible
 */
record Marker(
        boolean isRow,
        Supplier<TransactionState> check,
        @Nullable Function<List<Sql>, TransactionState> commitIfIntact) {

    static Marker ofRow(BooleanSupplier isStored) {
        return new Marker(
                true,
                () -> isStored.getAsBoolean() ? TransactionState.MAY_HAVE_COMMITTED : TransactionState.ROLLED_BACK,
                null);
    }
}
