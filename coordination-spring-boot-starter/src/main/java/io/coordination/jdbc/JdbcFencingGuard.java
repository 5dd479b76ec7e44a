package io.coordination.jdbc;

import io.coordination.lock.Fence;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.dao.DataAccessException;

/**
 * Refuses the writes of a holder whose lease has ended. It keeps the largest token seen of each resource in a table beside the
 * data, in the transaction that writes the data: a smaller token makes that transaction roll back, an equal one passes, a larger
 * one is stored when the transaction commits.
 *
 * <pre>{@code
 * @Transactional
 * void sell(Seat seat, Lease lease) {
 *     guard.check(lease);
 *     seats.save(seat.sold());
 * }
 * }</pre>
 *
 * <p>Check before the first read on which a write depends: until the end of the transaction, other checks of the same resource
 * wait. Only the database is asked. {@link Lease#ensureHeld()} checks the lease by the clocks of this machine.
 *
 * <p>Threads: may be called from any thread, in the transaction of that thread. Blocking: one statement for each resource.
 */
public final class JdbcFencingGuard implements Fence {

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** One for each data source. */
    private final List<HighWaterMarks> tokens;

    /** A guard with its table under the default name, {@value FenceTable#DEFAULT_NAME}. */
    public JdbcFencingGuard(DataSource dataSource) {
        this(dataSource, new FenceTable(FenceTable.DEFAULT_NAME));
    }

    /** A guard with its own table. */
    public JdbcFencingGuard(DataSource dataSource, FenceTable table) {
        this(List.of(dataSource), table);
    }

    /**
     * A guard for data in several databases. A check takes place in the one on which the caller has a transaction.
     *
     * @param dataSources have such a table each; if the caller has transactions on several, the first of these counts
     */
    public JdbcFencingGuard(Collection<DataSource> dataSources, FenceTable table) {
        HighWaterMarks.Layout layout = new HighWaterMarks.Layout(
                new FeatureTables(table.name(), FenceTable.DEFAULT_NAME),
                table.application(),
                List.of("lock_name", "lock_key"),
                "token",
                "<=",
                "guard",
                "Call the guard inside the transaction that writes, for example in a @Transactional method; otherwise a"
                        + " later holder could write between the check and the write.");
        this.tokens = HighWaterMarks.in(dataSources, layout);
    }

    /** Checks the token of each resource of a lease, in the order of acquisition; see {@link #check(Resource, FencingToken)}. */
    public void check(Lease lease) {
        for (Lease each : lease.byResource().values()) {
            check(each.resource(), each.token());
        }
    }

    /**
     * Lets the transaction go on only if no larger token has been seen for the resource.
     *
     * @throws StaleTokenException if there is a larger one; by Spring's rules the transaction then rolls back
     * @throws IllegalStateException if the calling thread is in no transaction on this data source, or the table is missing
     */
    public void check(Resource resource, FencingToken token) {
        if (!HighWaterMarks.ofTransaction(tokens).raise(key(resource), token.value(), failure(resource))) {
            throw new StaleTokenException(resource, token);
        }
    }

    /**
     * {@inheritDoc} In a transaction of its own, which waits up to 5 s for transactions that have checked the resource.
     *
     * @throws DataAccessException if those did not end in time, or the database does not answer
     */
    @Override
    public void shutOut(Resource resource, FencingToken token) {
        List<IllegalStateException> withoutTable = new ArrayList<>();
        for (HighWaterMarks each : tokens) {
            try {
                each.raiseOutside(key(resource), token.value() + 1, failure(resource), PATIENCE);
            } catch (IllegalStateException missing) {
                withoutTable.add(missing);
            }
        }
        // Nothing is checked in a database without the table
        if (withoutTable.size() == tokens.size()) {
            throw withoutTable.get(0);
        }
    }

    private static List<String> key(Resource resource) {
        return List.of(resource.name(), resource.key());
    }

    private static String failure(Resource resource) {
        return "The write to " + resource + " cannot be checked";
    }
}
