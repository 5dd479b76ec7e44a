package io.coordination.jdbc.internal.transaction;

import io.coordination.jdbc.internal.connection.ConnectionWork;
import io.coordination.jdbc.internal.connection.KnownDataSources;
import io.coordination.jdbc.internal.connection.ReplayCheck;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.connection.Statements;
import io.coordination.jdbc.internal.dialect.DriverTransactionStatus;
import io.coordination.jdbc.internal.dialect.RollbackBehavior;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.jdbc.internal.dialect.TransactionState;
import io.coordination.runtime.internal.WarningLimit;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.ConnectionProxy;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.jdbc.datasource.SimpleConnectionHandle;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.ResourceHolderSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The JDBC connection of a transaction. */
public final class TransactionConnection {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");
    private static final WarningLimit WARNING = new WarningLimit();

    private final ConnectionHolder holder;
    private final @Nullable HibernateTransaction hibernate;
    private final long createdAt = System.nanoTime();

    /** Null unless the driver is MariaDB's. */
    private @Nullable Object firstSession;

    private @Nullable RollbackBehavior behavior;

    /** The failure with which a statement of the starter has lost this connection. */
    @Nullable
    Throwable loss;

    private TransactionConnection(ConnectionHolder holder, @Nullable HibernateTransaction hibernate) {
        this.hibernate = hibernate;
        this.holder = holder;
    }

    static @Nullable TransactionConnection of(
            DefaultTransactionStatus status, @Nullable HibernateTransaction hibernate) {
        return status.getTransaction() instanceof JdbcTransactionObjectSupport jdbc && jdbc.hasConnectionHolder()
                ? new TransactionConnection(jdbc.getConnectionHolder(), hibernate)
                : null;
    }

    /** Finds the connection of a manager without a tracker. Returns null unless exactly one has a transaction. */
    static @Nullable TransactionConnection find() {
        TransactionConnection found = null;
        for (Map.Entry<Object, Object> resource :
                TransactionSynchronizationManager.getResourceMap().entrySet()) {
            if (resource.getKey() instanceof DataSource dataSource
                    && resource.getValue() instanceof ConnectionHolder bound
                    && hasBegun(dataSource)) {
                if (found != null) {
                    return null;
                }
                found = new TransactionConnection(bound, null);
            }
        }
        return found;
    }

    public Connection get() {
        return holder.getConnection();
    }

    /** Returns the data source to which Spring has bound the connection, or null while the transaction is suspended. */
    public @Nullable DataSource dataSource() {
        for (Map.Entry<Object, Object> resource :
                TransactionSynchronizationManager.getResourceMap().entrySet()) {
            if (resource.getValue() == holder && resource.getKey() instanceof DataSource dataSource) {
                return dataSource;
            }
        }
        return null;
    }

    boolean isBound() {
        return TransactionSynchronizationManager.getResourceMap().containsValue(holder);
    }

    boolean isHeldBy(@Nullable Object resource) {
        return resource == holder;
    }

    /** Whether other code is using the connection, and so may have a result open. */
    boolean isInUse() {
        return holder.isOpen() || (hibernate != null && hibernate.hasOpenResult());
    }

    public boolean isBoundTo(DataSource dataSource) {
        return TransactionSynchronizationManager.getResource(dataSource) == holder;
    }

    /**
     * Whether the connection is a lazy proxy that has no physical connection yet. Inspecting {@code toString} is the
     * only way to determine this without borrowing a connection from the pool.
     */
    public static boolean isUnusedLazyProxy(Connection connection) {
        return connection instanceof ConnectionProxy && connection.toString().startsWith("Lazy Connection proxy");
    }

    /** Whether the transaction has not taken a connection from the pool yet. */
    public boolean isUnused() {
        return (hibernate != null && !hibernate.isConnected()) || isUnusedLazyProxy(get());
    }

    public Duration age() {
        return Duration.ofNanos(System.nanoTime() - createdAt);
    }

    /** Runs statements of the starter. If one loses the connection, the transaction does not commit. */
    public <T> T call(Function<Session, T> statements) {
        return Session.onCallers(
                get(), jdbc -> statements.apply(jdbc.reportFailuresTo((failed, failure) -> onFailure(failure))));
    }

    void onFailure(Throwable failure) {
        if (SqlErrors.isConnectionFailure(failure)) {
            loss = failure;
        }
    }

    /** Runs reads. On PostgreSQL, a transaction that had run no statement is left without a snapshot. */
    public <T> T callUnnoticed(Function<Session, T> reads) {
        boolean wasEmpty = isEmptyOnPostgres();
        T result = call(reads);
        return !wasEmpty || isEmptyOnPostgres()
                ? result
                : ask(connection -> {
                    connection.rollback();
                    return result;
                });
    }

    private boolean isEmptyOnPostgres() {
        return behavior() == RollbackBehavior.POSTGRESQL && !ask(DriverTransactionStatus::mayHaveRunStatements);
    }

    /** Returns a text that changes whenever the transaction writes. Empty if that is unknown, or a library may hold writes back. */
    public Optional<String> describeWrites() {
        try {
            if (BufferedWrites.mayExist(hibernate)) {
                return Optional.empty();
            }
            return Optional.of(
                    isUnused() || isEmptyOnPostgres()
                            ? ""
                            : call(jdbc -> String.join(
                                    " ",
                                    jdbc.query(
                                            jdbc.dialect().writeCountersQuery(),
                                            (row, index) -> row.getString(
                                                    row.getMetaData().getColumnCount())))));
        } catch (RuntimeException failure) {
            log.debug("Could not find out whether a transaction has written", failure);
            return Optional.empty();
        }
    }

    // ---- rollbacks by the database

    /** Leaves an unused lazy connection alone, because the application may not have chosen its tenant yet. */
    private RollbackBehavior behavior() {
        if (behavior == null) {
            if (isUnusedLazyProxy(get())) {
                return RollbackBehavior.UNKNOWN;
            }
            try {
                behavior = RollbackBehavior.of(get());
                firstSession = firstSession == null ? DriverTransactionStatus.keepAutoCommitMode(get()) : firstSession;
            } catch (SQLException closed) {
                // The transaction's next statement or its commit reports this
                return RollbackBehavior.UNKNOWN;
            }
        }
        return behavior;
    }

    boolean needsMarker() {
        return behavior() != RollbackBehavior.POSTGRESQL;
    }

    /** Whether the database is known to commit the transaction for a statement such as {@code truncate}. */
    boolean commitsImplicitly() {
        return needsMarker() && behavior() != RollbackBehavior.UNKNOWN;
    }

    /** Returns the check of the marker, or null if none could be left. */
    @Nullable
    Supplier<TransactionState> leaveMarker() {
        try {
            return ask(connection -> Optional.ofNullable(behavior().leaveMarker(connection)))
                    .<Supplier<TransactionState>>map(check -> () -> ask(check::doInConnection))
                    .orElse(null);
        } catch (DataAccessException failure) {
            if (!SqlErrors.isConnectionFailure(failure) && WARNING.once()) {
                log.warn(
                        "A savepoint could not be set, so the starter cannot notice if the database rolls back this"
                                + " transaction after a deadlock that the application catches. Let such errors end the"
                                + " transaction. This is logged once.",
                        failure);
            }
            return null;
        }
    }

    boolean isAborted(boolean asksServer) {
        return ask(connection -> behavior().isAborted(connection, asksServer));
    }

    /** Sets no timeout, so that only those of the application apply, as they do to its own commit. */
    void commitWith(Consumer<Statements> last) {
        Session.on(get(), jdbc -> {
            Statements statements = new Statements(jdbc);
            last.accept(statements);
            statements.commit();
            return statements.flush();
        });
    }

    private <T> T ask(ConnectionWork<T> question) {
        try {
            return question.execute(get());
        } catch (SQLException failure) {
            onFailure(failure);
            throw Session.on(get(), jdbc -> jdbc.translateException("Completing the transaction", null, failure));
        }
    }

    // ---- a driver that replays: see ReplayCheck

    /** A wrapper of the pool might connect too early, so its connection is not inspected until a feature needs it. */
    void afterBegin() {
        DataSource pool = dataSource();
        if (pool != null && KnownDataSources.isKnown(pool) && isHeld()) {
            firstSession = DriverTransactionStatus.keepAutoCommitMode(get());
        }
    }

    /** A marker that was left after a replay does not prove that the earlier statements are still there. */
    void afterMarker() {
        if (firstSession != null && !firstSession.equals(DriverTransactionStatus.keepAutoCommitMode(get()))) {
            loss = new SQLTransientConnectionException("The driver has reconnected during the transaction.");
        }
    }

    void afterRollback() {
        if (firstSession != null && isHeld()) {
            ReplayCheck.closeIfStillOpen(get());
        }
    }

    /** JPA may take its connection late, and return it early. */
    private boolean isHeld() {
        return hibernate == null
                ? holder.getConnectionHandle() instanceof SimpleConnectionHandle
                : hibernate.isConnected();
    }

    // ---- transactions without a known connection

    /** Whether statements on the data source take part in the thread's transaction. */
    static boolean takesPart(DataSource dataSource) {
        return hasBegun(dataSource) || isEnlisted(dataSource);
    }

    /**
     * Whether a transaction manager has begun a transaction on the data source. The JDBC manager marks its connection.
     * The JPA manager binds a connection that is not synchronized with the transaction, whereas connections that Spring
     * binds during another manager's transaction are synchronized.
     */
    private static boolean hasBegun(DataSource dataSource) {
        var manager = new DataSourceTransactionManager(dataSource) {
            private static final long serialVersionUID = 1L;

            boolean hasBegun() {
                return isExistingTransaction(doGetTransaction());
            }
        };
        return manager.hasBegun()
                || TransactionSynchronizationManager.getResource(dataSource) instanceof ConnectionHolder connection
                        && !connection.isSynchronizedWithTransaction();
    }

    /** Whether this is a JTA transaction, in which every connection is enlisted. */
    private static boolean isEnlisted(DataSource dataSource) {
        return !isSingleResourceTransaction()
                && Boolean.FALSE.equals(new JdbcTemplate(dataSource, true).execute((Connection connection) -> {
                    // Some pools enlist a connection only when its first statement is created
                    connection.createStatement().close();
                    return connection.getAutoCommit();
                }));
    }

    /**
     * Whether the thread's transaction covers a single resource. A single-resource transaction manager binds its
     * resource without a synchronization. JTA binds no resource, and resources that are bound later have a
     * synchronization.
     */
    private static boolean isSingleResourceTransaction() {
        int synchronizedResources = 0;
        for (var resource : TransactionSynchronizationManager.getResourceMap().entrySet()) {
            if (resource.getKey() instanceof DataSource other && hasBegun(other)) {
                return true;
            }
            if (resource.getValue() instanceof ResourceHolderSupport holder
                    && !(holder instanceof ConnectionHolder)
                    && holder.isSynchronizedWithTransaction()) {
                synchronizedResources++;
            }
        }
        return synchronizedResources
                > TransactionSynchronizationManager.getSynchronizations().stream()
                        .filter(ResourceHolderSynchronization.class::isInstance)
                        .count();
    }
}
