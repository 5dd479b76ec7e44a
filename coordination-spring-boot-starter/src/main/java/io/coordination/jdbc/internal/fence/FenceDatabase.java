package io.coordination.jdbc.internal.fence;

import io.coordination.jdbc.FenceTable;
import io.coordination.jdbc.internal.connection.CachedRead;
import io.coordination.jdbc.internal.connection.ConnectionGroup;
import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.KnownDataSources;
import io.coordination.jdbc.internal.connection.OwnConnections;
import io.coordination.jdbc.internal.connection.Priority;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.SeveralWriters;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.MissingTableException;
import io.coordination.jdbc.internal.schema.TableSet;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.runtime.LogText;
import io.coordination.runtime.SerialTask;
import io.coordination.runtime.Workers;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.sql.Connection;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.PermissionDeniedDataAccessException;
import org.springframework.dao.TransientDataAccessResourceException;

/** The database that has the fence table: that of the application, or the default one of its router. Thread-safe. */
public final class FenceDatabase implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");
    private static final Duration RECHECK_DELAY = Duration.ofSeconds(10);

    /** How a connection of the application relates to the table. */
    enum Access {
        /** It has the URL and the user of the starter's own connections. */
        DIRECT,
        /** It can read a table of that name, which may be a copy, or read-only. */
        UNCERTAIN,
        NONE
    }

    /** @param problem why the table is not used, or not fully; otherwise empty */
    private record Setup(Dialect dialect, @Nullable FenceRows rows, boolean canRaise, String problem) {}

    final FenceTable table;
    final FenceWaits waits;
    final boolean detectsCaughtDeadlocks;

    private final @Nullable DataSource dataSource;
    private final TableSet tables;
    private final @Nullable OwnConnections own;
    private final OwnConnections.@Nullable Share connections;
    private final @Nullable Database outside;
    private final CachedRead<Setup> setup = new CachedRead<>(this::readSetup);
    private final SerialTask recheck =
            SerialTask.standalone("Reading the fence table", "coordination-fences", this::recheck);
    private final SerialTask sweeper;
    private final WarningLimit warning = new WarningLimit();
    private final AtomicBoolean isDown = new AtomicBoolean();

    private volatile boolean hasRaised;
    private volatile String connectionProblem = "";

    /** @param ofLocks has the table if the application has no single default database */
    public FenceDatabase(
            @Nullable DataSource dataSource,
            @Nullable DataSource ofLocks,
            FenceTable table,
            FenceWaits waits,
            boolean detectsCaughtDeadlocks,
            ConnectionGroup group,
            TimeSource time,
            Scheduler scheduler) {
        this.dataSource = dataSource == null ? null : KnownDataSources.unwrapTransactionAwareProxy(dataSource);
        this.table = table;
        this.waits = waits;
        this.detectsCaughtDeadlocks = detectsCaughtDeadlocks;
        this.tables = new TableSet(Feature.FENCE, table.name());
        DataSource target =
                Optional.ofNullable(KnownDataSources.defaultTarget(dataSource)).orElse(ofLocks);
        this.own = target == null ? null : group.of(target);
        this.connections = own == null
                ? null
                : own.share(
                        Priority.LOCK,
                        table.name(),
                        reason ->
                                connectionProblem = "The starter cannot open a connection of its own: " + reason + ".");
        this.outside = connections == null ? null : new Database(connections, TIMEOUT, tables);
        this.sweeper = new SerialTask(
                "Deleting the rows of fenced locks",
                this::sweep,
                Workers.onDemand("coordination-sweeper"),
                time,
                scheduler);
        if (own != null) {
            own.onSwitch(setup::forget);
            // Sweep soon, because an instance may not live for an hour
            sweeper.requestAfter(Duration.ofSeconds(ThreadLocalRandom.current().nextInt(150, 450)));
        }
    }

    /** Whether statements on the application's data source take part in the transaction. */
    public boolean isUsedBy(ThreadTransaction transaction) {
        return dataSource != null && ThreadTransaction.on(dataSource) == transaction;
    }

    boolean isRouted() {
        return KnownDataSources.isRouted(dataSource);
    }

    Database outside() {
        return Objects.requireNonNull(outside);
    }

    private Setup readSetup() {

        Setup found = outside().call(jdbc -> {
            FenceRows rows = null;
            String problem = "";
            boolean canRaise = false;
            try {
                rows = jdbc.dialect().isSupported() ? FenceRows.of(jdbc, table) : null;
                if (rows != null) {
                    tables.requireAddedColumns(jdbc);
                    rows.probeRaise(jdbc);
                    canRaise = true;
                    hasRaised = true;
                }
            } catch (DataAccessException failure) {
                // A failover or a rotated user must not select the fallback
                boolean isLasting = !hasRaised && (SqlErrors.isUnsupported(failure) || SqlErrors.isReadOnly(failure));
                if (!isLasting && !SqlErrors.isMissingTable(failure)) {
                    throw failure;
                }
                problem = String.valueOf(tables.translateFailure(tables.explain(jdbc, failure), "")
                        .getMessage());
            }
            warnOfSeveralWriters(jdbc, canRaise);
            return new Setup(jdbc.dialect(), rows, canRaise, problem);
        });

        isDown.set(false);
        return found;
    }

    /** A raise and a check both change the row of the token, so a cluster notices their conflict without a lock. */
    private void warnOfSeveralWriters(Session jdbc, boolean canRaise) {
        SeveralWriters.find(jdbc.dialect(), jdbc)
                .flatMap(cluster -> canRaise
                        ? cluster.staleReadWarning()
                        : Optional.of(cluster.localLockWarning("The fallback of fenced locks")))
                .ifPresent(waits::warnOfDatabase);
    }

    /** Whether {@link #rows} and {@link #access} are valid. Takes no connection. */
    boolean isKnown() {
        return own == null || own.isCurrent() && setup.getIfKnown() != null;
    }

    /** Reads the setup if it is unknown. Waits only briefly for the pool, whose connections callers may all hold. */
    void lookUp() {
        if (connections != null && !isKnown()) {
            connections.refreshForCaller(setup);
        }
    }

    /** Returns why transactions in this database cannot be fenced. Returns null if they can, or if it does not respond. */
    public @Nullable String findObstacle() {
        try {
            Setup found = connections == null || isDown.get() ? null : setup.get();
            if (found != null
                    && found.rows() == null
                    && !FenceDialect.of(found.dialect()).hasAdvisoryLocks()
                    && !isRouted()) {
                return found.dialect().isSupported()
                        ? found.problem()
                        : "only PostgreSQL, MariaDB, MySQL and H2 are supported.";
            }
            warnOfFallback();
        } catch (DataAccessException unavailable) {
            isDown.set(true);
            log.debug("The database of fenced locks does not respond yet", unavailable);
        }
        return null;
    }

    void warnOfFallback() {
        Setup known = setup.getIfKnown();
        String problem = known == null || known.problem().isEmpty() ? connectionProblem : known.problem();
        if (!problem.isEmpty() && warning.once()) {
            log.warn("Fenced locks fall back to advisory locks, which protect only reads in transactions. {}", problem);
        }
    }

    @Nullable
    FenceRows rows() {
        Setup known = setup.getIfKnown();
        return known == null ? null : known.rows();
    }

    /** Returns null unless tokens can be raised without the pool. */
    @Nullable
    FenceRows raisableRows() {
        Setup known = setup.getIfKnown();
        if (known == null || connections == null || !known.dialect().isSupported()) {
            return null;
        }
        if (known.canRaise() && connections.bypassesPool()) {
            return known.rows();
        }
        recheck.requestAfter(RECHECK_DELAY);
        return null;
    }

    /** Returns null unless tokens can be raised on this connection. Needs no other connection. */
    @Nullable
    FenceRows raisableRowsOn(Session jdbc) {
        return !isDown.get() && knownAccess(jdbc) == Access.DIRECT ? raisableRows() : null;
    }

    /** Whether the data source would give the calling thread a connection of this database's pool. */
    boolean isSelectedBy(DataSource source) {
        return own != null && setup.getIfKnown() != null && own.isSelectedBy(source);
    }

    /** Whether the connection is already known to have {@linkplain Access#DIRECT direct access}. */
    boolean isDirect(Connection caller) {
        return own != null && !isRouted() && isKnown() && own.hadSameLogin(caller);
    }

    Access access(Session caller) {
        // The connection of a router's tenant says nothing about the default database
        if (connections != null && !(isRouted() && isKnown())) {
            connections.follow(caller);
        }
        lookUp();
        return knownAccess(caller);
    }

    private Access knownAccess(Session caller) {
        FenceRows rows = rows();
        if (own == null || rows == null) {
            return Access.NONE;
        }
        boolean isDirect = own.hasSameLogin(caller);
        boolean reaches = isDirect && !isRouted() || own.sees(caller, rows.table());
        return !reaches ? Access.NONE : isDirect ? Access.DIRECT : Access.UNCERTAIN;
    }

    /** Says what to do if a transaction of the application cannot write the table. */
    RuntimeException explain(RuntimeException failure) {
        String start = "The transaction is not committed, because its fencing token cannot be checked in the table "
                + table.name() + ": ";
        String error = LogText.of(String.valueOf(
                NestedExceptionUtils.getMostSpecificCause(failure).getMessage()));
        if (SqlErrors.isAccessDenied(failure)) {
            return new PermissionDeniedDataAccessException(
                    start + "its user or role lacks a grant (" + error
                            + "). Grant it select, insert and update on that table, and usage of its schema.",
                    failure);
        }
        return SqlErrors.isReadOnly(failure)
                ? new TransientDataAccessResourceException(
                        start + "the transaction or its server is read-only (" + error
                                + "). If it only reads, declare it with @Transactional(readOnly = true).",
                        failure)
                : failure;
    }

    /** Whether the last call has failed. If so, the database is tried again in the background. */
    boolean isDown() {
        if (isDown.get()) {
            recheck.requestAfter(Duration.ofMillis(200));
        }
        return isDown.get();
    }

    void onFailure(RuntimeException failure) {
        if (failure instanceof MissingTableException) {
            setup.forget();
        }
        if (isDown.compareAndSet(false, true)) {
            log.warn(
                    "A fencing token could not be stored in the table {}. Until that works again, each read-write"
                            + " transaction stores its token, and earlier reads may not be protected: {}",
                    table.name(),
                    LogText.describe(failure));
        }
        recheck.request();
    }

    private void recheck() {
        try {
            setup.refresh();
        } catch (RuntimeException unavailable) {
            log.debug("The database of fenced locks does not respond", unavailable);
        }
    }

    /** Deletes the rows of locks that are no longer used. */
    public void sweep() {
        sweeper.requestAfter(Duration.ofMinutes(ThreadLocalRandom.current().nextInt(30, 90)));
        try {
            Optional.ofNullable(rows()).ifPresent(rows -> rows.sweep(outside()));
        } catch (RuntimeException failure) {
            log.warn(
                    "Old rows of fenced locks could not be deleted; retrying in about an hour: {}",
                    LogText.describe(failure));
        }
    }

    @Override
    public void close() {
        sweeper.cancel();
        recheck.cancel();
    }
}
