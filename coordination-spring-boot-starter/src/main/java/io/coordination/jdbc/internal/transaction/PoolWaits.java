package io.coordination.jdbc.internal.transaction;

import io.coordination.jdbc.internal.connection.PoolState;
import io.coordination.lock.internal.LeaseListener;
import java.util.List;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Tells the guard of the pool which connections a waiting thread keeps. */
public final class PoolWaits implements LeaseListener {

    @Override
    public @Nullable BooleanSupplier findPoolCheck() {
        List<BooleanSupplier> checks = TransactionOutcome.heldResources().keySet().stream()
                .filter(DataSource.class::isInstance)
                .map(key -> PoolState.starvationCheck((DataSource) key))
                .toList();
        return checks.isEmpty() ? null : () -> checks.stream().anyMatch(BooleanSupplier::getAsBoolean);
    }
}
