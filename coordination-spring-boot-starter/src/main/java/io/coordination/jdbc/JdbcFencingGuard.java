package io.coordination.jdbc;

import io.coordination.Internal;
import io.coordination.jdbc.internal.dialect.SeveralWriters;
import io.coordination.jdbc.internal.fence.FenceRows;
import io.coordination.jdbc.internal.fence.FenceWaits;
import io.coordination.jdbc.internal.fence.HighWaterMarks;
import io.coordination.jdbc.internal.fence.TransactionFence;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.HighWaterMarkUpdate;
import io.coordination.jdbc.internal.schema.TableSet;
import io.coordination.lock.Fence;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;

/**
 * Rejects writes from a holder whose lease has ended. The guard stores the highest token seen for each resource in a
 * table next to the data, within the transaction that writes the data. A lower token causes that transaction to roll
 * back, an equal token passes, and a higher token is stored when the transaction commits.
 *
 * <pre>{@code
 * @Transactional
 * void sell(Seat seat, Lease lease) {
 *     guard.check(lease);
 *     seats.save(seat.sold());
 * }
 * }</pre>
 *
 * <p>A lock with {@code fenced = true} needs no such call.
 *
 * <p>Call the guard before the first read on which a write depends: other checks of the same resource then wait until
 * the transaction ends. The guard consults only the database. {@link Lease#ensureHeld()} checks the lease against the
 * local clocks.
 *
 * <p>Thread-safe. A check runs in the transaction of the calling thread, and blocks for one statement per resource.
 */
public final class JdbcFencingGuard implements Fence {

    private static final Duration REVOCATION_TIMEOUT = Duration.ofSeconds(5);

    /** One token table per data source. */
    private final List<HighWaterMarks> tokenTables;

    private final FenceWaits waits;
    private final Set<HighWaterMarks> inspectedTables = ConcurrentHashMap.newKeySet();

    /** Creates a guard that uses the default table, {@value FenceTable#DEFAULT_NAME}. */
    public JdbcFencingGuard(DataSource dataSource) {
        this(dataSource, new FenceTable(FenceTable.DEFAULT_NAME));
    }

    /** Creates a guard that uses the given table. */
    public JdbcFencingGuard(DataSource dataSource, FenceTable table) {
        this(List.of(dataSource), table);
    }

    /**
     * Creates a guard for data in several databases. A check runs in the database on which the caller has a
     * transaction.
     *
     * @param dataSources the data sources, each of which contains the table; if the caller has transactions on several
     *     of them, the first is used
     */
    public JdbcFencingGuard(Collection<DataSource> dataSources, FenceTable table) {
        this(dataSources, table, new FenceWaits());
    }

    /**
     * Creates a guard that reports its long waits to the given object.
     *
     * @hidden
     */
    @Internal
    public JdbcFencingGuard(Collection<DataSource> dataSources, FenceTable table, FenceWaits waits) {
        this.waits = waits;
        HighWaterMarks.Layout layout = new HighWaterMarks.Layout(
                new TableSet(Feature.FENCE, table.name()),
                table.application(),
                FenceRows.KEY_COLUMNS,
                "token",
                "<=",
                "guard",
                "Call the guard inside the transaction that writes, for example in a @Transactional method; otherwise a"
                        + " later holder could write between the check and the write.");
        this.tokenTables = HighWaterMarks.forDataSources(dataSources, layout);
    }

    /**
     * Checks the token of each resource of a lease, in acquisition order; see {@link #check(Resource, FencingToken)}.
     */
    public void check(Lease lease) {
        for (Lease resourceLease : lease.byResource().values()) {
            check(resourceLease.resource(), resourceLease.token());
        }
    }

    /**
     * Allows the transaction to continue only if no higher token has been seen for the resource.
     *
     * @throws StaleTokenException if a higher token has been seen; under Spring's rollback rules, the transaction then
     *     rolls back
     * @throws IllegalStateException if the calling thread has no transaction on this data source, or the table is
     *     missing
     */
    public void check(Resource resource, FencingToken token) {
        if (TransactionFence.snapshotFor(resource, token) == TransactionFence.Snapshot.COMPARED) {
            // The statement would conflict with the lock's own raise of this token, which the commit checks
            return;
        }
        HighWaterMarks marks = HighWaterMarks.forCurrentTransaction(tokenTables);
        HighWaterMarkUpdate update = waits.<@Nullable HighWaterMarkUpdate>watch(
                resource, () -> marks.raise(FenceRows.key(resource), token.value(), errorPrefix(resource)));
        if (update == null) {
            throw new StaleTokenException(resource, token);
        }
        marks.watchRowLock(update, () -> new StaleTokenException(resource, token));
        TransactionFence.markGuarded(resource, token);
        if (inspectedTables.add(marks)) {
            // A second check of a token changes no row, so only its row lock stops a later holder
            marks.run(jdbc -> SeveralWriters.find(jdbc.dialect(), jdbc))
                    .ifPresent(cluster -> waits.warnOfDatabase(cluster.localLockWarning("JdbcFencingGuard")));
        }
    }

    /**
     * Rejects this token and all lower ones from now on. Runs in a new transaction, which waits up to 5 s for
     * transactions that have checked the resource.
     *
     * @throws DataAccessException if those transactions do not end in time, or the database does not respond
     */
    @Override
    public void shutOut(Resource resource, FencingToken token) {
        List<IllegalStateException> missingTableErrors = new ArrayList<>();
        for (HighWaterMarks marks : tokenTables) {
            try {
                marks.raiseInNewTransaction(
                        FenceRows.key(resource), token.value() + 1, errorPrefix(resource), REVOCATION_TIMEOUT);
            } catch (IllegalStateException missing) {
                missingTableErrors.add(missing);
            }
        }
        // No checks can run in a database that lacks the table, so fail only if all of them lack it
        if (missingTableErrors.size() == tokenTables.size()) {
            throw missingTableErrors.get(0);
        }
    }

    private static String errorPrefix(Resource resource) {
        return "The write to " + resource + " cannot be checked";
    }
}
