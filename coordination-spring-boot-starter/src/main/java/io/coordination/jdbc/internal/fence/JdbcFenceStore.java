package io.coordination.jdbc.internal.fence;

import io.coordination.jdbc.FenceTable;
import io.coordination.jdbc.internal.connection.CachedRead;
import io.coordination.jdbc.internal.connection.CallersTransaction;
import io.coordination.jdbc.internal.connection.ConnectionGroup;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.KnownDataSources;
import io.coordination.jdbc.internal.connection.Origin;
import io.coordination.jdbc.internal.connection.OwnConnections;
import io.coordination.jdbc.internal.connection.PendingLookupException;
import io.coordination.jdbc.internal.connection.RequestBatcher;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.DriverTransactionStatus;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.MissingTableException;
import io.coordination.jdbc.internal.schema.TableSet;
import io.coordination.jdbc.internal.sql.HighWaterMarkUpdate;
import io.coordination.jdbc.internal.sql.Sql;
import io.coordination.jdbc.internal.transaction.FenceStore;
import io.coordination.jdbc.internal.transaction.IsolationLevels;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionConnection;
import io.coordination.lock.Lease;
import io.coordination.lock.StaleTokenException;
import io.coordination.runtime.Workers;
import java.sql.Connection;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/**
 * Fences transactions in the application's database with {@link FenceRows}. A transaction that may run in another
 * database, such as that of a tenant, takes {@link AdvisoryLocks}. If it reaches the table, it also locks the rows,
 * because other instances may know the same database by another URL, or use it without a router.
 *
 * <p>Locking a row costs the transaction a round trip. On PostgreSQL under {@code READ COMMITTED}, the tokens are
 * instead stored in a batch before the transaction begins, and confirmed in the round trip of its commit.
 */
public final class JdbcFenceStore implements FenceStore {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int BATCH_SIZE = 200;

    /** With more, the one statement that confirms them would be slower than locking each. */
    private static final int MAX_RAISED_LEASES = 100;

    /** @param rows null if the database is not supported, or is the default of a router and has no table */
    private record Setup(
            Origin origin, int urlHash, @Nullable FenceRows rows, boolean raisesAhead) {}

    /** The connections to the application's database, or to the default database of its router. */
    private record Home(
            OwnConnections connections, Database outside, CallersTransaction statements, boolean isRouted) {}

    private final FenceTable table;
    private final TableSet tables;

    private final @Nullable Home home;
    private final RequestBatcher<List<Lease>, List<Lease>> raises;

    private final CachedRead<Setup> setup = new CachedRead<>(this::readSetup);

    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private final FenceWaits waits;

    /** By physical connection, because tenants may share a URL but not their privileges. */
    private final Map<Connection, Boolean> reachesTable = Collections.synchronizedMap(new WeakHashMap<>());

    public JdbcFenceStore(@Nullable DataSource dataSource, FenceTable table, FenceWaits waits, ConnectionGroup group) {
        this.table = table;
        this.waits = waits;
        this.tables = new TableSet(Feature.FENCE, table.name());

        DataSource target = KnownDataSources.defaultTarget(dataSource);
        if (dataSource == null || target == null) {
            home = null;
        } else {
            // Without connections of their own, fenced locks only cost a round trip more
            OwnConnections connections = new OwnConnections(
                    target,
                    table.name(),
                    dialect -> null,
                    reason -> log.debug("Fenced locks cannot open a dedicated connection: {}.", reason));
            connections.onSwitch(setup::forget);
            group.add(connections);
            home = new Home(
                    connections,
                    new Database(connections, TIMEOUT, tables),
                    new CallersTransaction(dataSource, tables),
                    KnownDataSources.isRouted(dataSource));
        }
        raises = new RequestBatcher<>(Workers.onDemand("coordination-fences"), BATCH_SIZE, this::raiseAll);
    }

    private Setup setup(Supplier<@Nullable Setup> read) {
        try {
            Setup found = read.get();
            if (found == null) {
                throw new PendingLookupException(table.name(), setup);
            }
            return found;
        } catch (DataAccessException failure) {
            throw tables.translateFailure(failure, "A fenced lock needs the table of the fencing guard, but ");
        }
    }

    private Setup readSetup() {
        Home known = Objects.requireNonNull(home);
        Origin origin = known.outside().origin();
        try {
            return readSetup(known, origin);
        } catch (MissingTableException missing) {
            if (known.isRouted()) {
                return new Setup(origin, 0, null, false);
            }
            throw missing;
        }
    }

    private Setup readSetup(Home known, Origin origin) {
        return known.outside().call(jdbc -> {
            if (!jdbc.dialect().isSupported()) {
                return new Setup(origin, 0, null, false);
            }
            FenceRows rows = FenceRows.read(jdbc, table);
            if (!rows.hasUsedAt() && hasWarned.compareAndSet(false, true)) {
                log.warn(
                        "The table {} lacks the column used_at, so the rows of fenced locks are never deleted. Run the"
                                + " starter's scripts for release 0.4, then restart this instance.",
                        table.name());
            }
            // Callers may hold all connections of the pool while they wait, so a batch needs connections of its own
            return new Setup(
                    origin,
                    jdbc.urlHash(),
                    rows,
                    !known.isRouted()
                            && rows.format().dialect().canPipeline(jdbc)
                            && Boolean.TRUE.equals(jdbc.execute((Connection connection) ->
                                    known.connections().bypassesPool())));
        });
    }

    @Override
    public boolean prepare() {
        try {
            return home == null || setup(setup::get).rows() != null || home.isRouted();
        } catch (DataAccessException unavailable) {
            log.debug("The database of fenced locks does not respond yet", unavailable);
            return true;
        }
    }

    @Override
    public List<Lease> raise(List<Lease> leases) {
        Setup known = setup.getIfKnown();
        return known != null && known.raisesAhead() && leases.size() <= MAX_RAISED_LEASES
                ? raises.send(leases)
                : List.of();
    }

    /** Does not fail, because the batcher would then repeat parts of the batch while their callers wait. */
    private Function<List<Lease>, List<Lease>> raiseAll(List<List<Lease>> requests) {
        List<Lease> leases = requests.stream().flatMap(List::stream).toList();
        try {
            Set<Lease> raised =
                    runOutside((rows, jdbc) -> rows.raise(jdbc, leases)).orElse(Set.of());
            return request -> request.stream().filter(raised::contains).toList();
        } catch (DataAccessException failure) {
            log.debug("Could not store fencing tokens ahead of their transactions", failure);
            return request -> List.of();
        }
    }

    private <T> Optional<T> runOutside(BiFunction<FenceRows, Session, T> statements) {
        FenceRows rows = knownRows();
        return home == null || rows == null
                ? Optional.empty()
                : Optional.of(home.outside().call(jdbc -> statements.apply(rows, jdbc)));
    }

    @Override
    public boolean checkAtCommit(ThreadTransaction transaction, List<Lease> raised) {
        FenceRows rows = transaction.connection() == null ? null : findRows(transaction);
        if (home == null || rows == null || !isKnownDatabase(home, rows)) {
            return false;
        }
        CallersTransaction statements = home.statements();
        // With a snapshot, the confirmation would conflict with that of an inner transaction
        int isolation = statements.runInside(jdbc ->
                jdbc.execute((Connection connection) -> IsolationLevels.of(statements.dataSource(), connection)));
        if (isolation >= Connection.TRANSACTION_REPEATABLE_READ) {
            return false;
        }
        transaction.watch();
        transaction.beforeCommit(() -> {
            Sql confirmation = rows.confirmation(raised);
            Lease first = raised.get(0);
            Supplier<RuntimeException> failure = () -> new StaleTokenException(first.resource(), first.token());
            if (!statements.requireWithCommit(confirmation, raised.size(), failure)
                    && statements.runInside(jdbc -> jdbc.update(confirmation.text(), confirmation.values()))
                            != raised.size()) {
                throw failure.get();
            }
        });
        return true;
    }

    /** Returns the table if the transaction uses the application's data source, and otherwise null. */
    private @Nullable FenceRows findRows(ThreadTransaction transaction) {
        Home known = home;
        if (known == null || known.statements().find() != transaction) {
            return null;
        }
        if (mayHaveMoved(known)) {
            setup.forget();
        }
        Setup current = setup.getIfKnown();
        if (current != null) {
            return current.rows();
        }
        // Callers that wait for this lock may hold all connections of the pool
        known.statements()
                .runInside(jdbc -> jdbc.execute((Connection borrowed) -> {
                    known.connections().verifyAgainst(borrowed);
                    return borrowed;
                }));
        // A data source of an unknown kind cannot be bypassed
        return setup(known.outside().origin().isKnown() ? setup::get : () -> setup.tryGetUnless(any -> false))
                .rows();
    }

    private @Nullable FenceRows knownRows() {
        Setup known = setup.getIfKnown();
        return known == null ? null : known.rows();
    }

    /** Behind a data source of an unknown kind, only a new connection with another URL shows that the pool may have been replaced. */
    private boolean mayHaveMoved(Home known) {
        Setup current = setup.getIfKnown();
        if (current == null || current.rows() == null || known.isRouted()) {
            return false;
        }
        return current.origin().isKnown()
                ? known.outside().isReplaced(current.origin())
                : known.statements()
                        .runInside(jdbc -> current.urlHash() != jdbc.urlHash()
                                && !reachesTable.containsKey(DriverTransactionStatus.unwrap(jdbc.connection())));
    }

    private static boolean isKnownDatabase(Home known, FenceRows rows) {
        return !known.isRouted() && rows.url().equals(known.statements().runInside(Session::url));
    }

    @Override
    public Protection lock(ThreadTransaction transaction, List<Lease> leases) {
        return waits.watch(leases.get(0).resource(), () -> lockInDatabase(transaction, leases));
    }

    private Protection lockInDatabase(ThreadTransaction transaction, List<Lease> leases) {
        TransactionConnection connection = transaction.connection();
        if (connection != null) {
            AdvisoryLocks.warnIfRoutedLazily(connection);
        }
        FenceRows rows = findRows(transaction);
        if (home != null && rows != null && isKnownDatabase(home, rows)) {
            return lockRows(home.statements(), rows, leases, mayHaveSnapshot(home.statements()));
        }
        DataSource dataSource = connection == null ? null : connection.dataSource();
        if (connection == null || dataSource == null) {
            boolean writesToDatabase = transaction.flushesInCommit()
                    || home != null && home.statements().find() == transaction;
            return writesToDatabase ? Protection.UNSUPPORTED : Protection.NO_DATABASE;
        }
        CallersTransaction statements = new CallersTransaction(dataSource, tables);
        boolean mayHaveSnapshot = mayHaveSnapshot(statements);
        boolean isLocked = AdvisoryLocks.lock(transaction, connection, statements, table.application(), leases);
        if (rows != null && reachesTable(connection.physical(), statements, rows)) {
            return lockRows(statements, rows, leases, mayHaveSnapshot);
        }
        if (!isLocked) {
            return Protection.UNSUPPORTED;
        }
        return mayHaveSnapshot ? Protection.SNAPSHOT_UNKNOWN : Protection.CURRENT;
    }

    private boolean reachesTable(Connection physical, CallersTransaction statements, FenceRows rows) {
        Boolean reaches = reachesTable.get(physical);
        if (reaches == null) {
            reaches = statements.runInside(jdbc -> {
                Dialect dialect = jdbc.dialect();
                return dialect.equals(rows.format().dialect())
                        && dialect.reachesTable(jdbc, rows.table(), rows.catalog());
            });
            reachesTable.put(physical, reaches);
        }
        return reaches;
    }

    private static Protection lockRows(
            CallersTransaction statements, FenceRows rows, List<Lease> leases, boolean mayHaveSnapshot) {
        for (Lease lease : leases) {
            HighWaterMarkUpdate update = rows.toUpdate(lease);
            statements.runInside(jdbc -> {
                if (mayHaveSnapshot) {
                    rows.lockIfUnchanged(jdbc, lease, update);
                } else {
                    rows.lock(jdbc, lease, update);
                }
                return update;
            });
            statements.watchRowLock(update, () -> new StaleTokenException(lease.resource(), lease.token()));
        }
        return Protection.CURRENT;
    }

    /** Under {@code SERIALIZABLE}, MariaDB and MySQL have no snapshot, and the others report a conflict themselves. */
    private static boolean mayHaveSnapshot(CallersTransaction statements) {
        return statements.runInside(jdbc -> jdbc.execute(
                (Connection connection) -> IsolationLevels.ofExistingSnapshot(statements.dataSource(), connection)
                        == Connection.TRANSACTION_REPEATABLE_READ));
    }

    @Override
    public void sweep() {
        FenceRows rows = knownRows();
        if (home != null && rows != null) {
            rows.sweep(home.outside());
        }
    }

    @Override
    public void close() {
        if (home != null) {
            home.connections().close();
        }
    }
}
