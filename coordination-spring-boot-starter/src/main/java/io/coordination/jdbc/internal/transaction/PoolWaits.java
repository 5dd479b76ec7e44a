package io.coordination.jdbc.internal.transaction;

import io.coordination.jdbc.internal.connection.KnownDataSources;
import io.coordination.jdbc.internal.connection.PoolState;
import io.coordination.lock.internal.LeaseListener;
import io.coordination.lock.internal.PoolCheck;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Tells the guard of the pool which connections a waiting thread keeps. */
public record PoolWaits(LongSupplier nanos) implements LeaseListener {

    /**
     * Connections that no waiting thread keeps are taken to be at work for this long. They may be stuck too, as behind a
     * row that the waiting thread has locked, and not every wait has a limit.
     */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    public PoolWaits() {
        this(System::nanoTime);
    }

    @Override
    public @Nullable PoolCheck findPoolCheck() {
        Map<DataSource, BooleanSupplier> pools = HashMap.newHashMap(1);
        for (Object key : TransactionOutcome.heldResources().keySet()) {
            if (key instanceof DataSource dataSource) {
                DataSource pool = Objects.requireNonNullElse(KnownDataSources.findPool(dataSource), dataSource);
                pools.put(pool, PoolState.starvationCheck(pool));
            }
        }
        return pools.isEmpty() ? null : new KeptConnections(pools);
    }

    private final class KeptConnections implements PoolCheck {

        private final Map<DataSource, BooleanSupplier> starvationChecks;
        private final long since = nanos.getAsLong();

        KeptConnections(Map<DataSource, BooleanSupplier> starvationChecks) {
            this.starvationChecks = starvationChecks;
        }

        @Override
        public boolean isExhaustedBy(Collection<PoolCheck> waiting) {
            boolean isOverdue = nanos.getAsLong() - since > PATIENCE.toNanos();
            return starvationChecks.entrySet().stream()
                    .filter(pool -> pool.getValue().getAsBoolean())
                    .map(Map.Entry::getKey)
                    .anyMatch(pool -> isOverdue || countKept(pool, waiting) >= PoolState.countActive(pool));
        }

        private static long countKept(DataSource pool, Collection<PoolCheck> waiting) {
            return waiting.stream()
                    .filter(each -> each instanceof KeptConnections kept && kept.starvationChecks.containsKey(pool))
                    .count();
        }
    }
}
