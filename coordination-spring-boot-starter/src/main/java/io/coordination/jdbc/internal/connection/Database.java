package io.coordination.jdbc.internal.connection;

import io.coordination.jdbc.DedicatedConnections;
import io.coordination.jdbc.internal.connection.Connections.Purpose;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.Dialect.Commit;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Runs the starter's statements. It provides the connection with its timeout and dialect, and explains failures. Work outside the caller's transaction is repeated after a deadlock or a similar failure, so it must be idempotent. Thread-safe.
 *
 * @param timeout the maximum time to wait for a response
 */
public record Database(Connections connections, Duration timeout, Explainer explainer) {

    private static final int MAX_ATTEMPTS = 5;
    private static final long MIN_BACKOFF = TimeUnit.MILLISECONDS.toNanos(2);

    /** Replaces a failure with one that tells the user what to do. */
    @FunctionalInterface
    public interface Explainer {
        Explainer NONE = (session, failure) -> failure;

        DataAccessException explain(Session session, DataAccessException failure);

        default <T> T run(Session session, Function<Session, T> statements) {
            try {
                return statements.apply(session);
            } catch (DataAccessException failure) {
                throw explain(session, failure);
            }
        }
    }

    /** Returns the database to which the data source leads on a thread without a tenant. */
    public static Database of(DataSource dataSource, Duration timeout, Explainer explainer) {
        return new Database(
                dataSource instanceof DedicatedConnections dedicated
                        ? dedicated.connections()
                        : BorrowedConnections.ofStore(dataSource),
                timeout,
                explainer);
    }

    /** Runs statements in auto-commit mode. */
    public void run(Consumer<Session> statements) {
        call(session -> {
            statements.accept(session);
            return session;
        });
    }

    public <T> T call(Function<Session, T> statements) {
        return call(Purpose.OTHER, statements);
    }

    public <T> T call(Purpose purpose, Function<Session, T> statements) {
        for (int attempt = 1; ; attempt++) {
            try {
                return connections.execute(
                        purpose,
                        timeout,
                        connection -> Session.on(connection, session -> explainer.run(session, statements)));
            } catch (SQLException failure) {
                throw new CannotGetJdbcConnectionException(
                        "Failed to obtain a connection outside the caller's transaction", failure);
            } catch (DataAccessException failure) {
                if (attempt == MAX_ATTEMPTS
                        || !SqlErrors.isRetryable(failure) && !(failure instanceof PendingLookupException)) {
                    throw failure;
                }
                LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(MIN_BACKOFF << attempt) + 1);
            }
        }
    }

    /** Runs statements that need no shared transaction, in as few round trips as possible. */
    public <T> T pipeline(Purpose purpose, Commit commit, Function<Statements, T> body) {
        return call(purpose, session -> Statements.runWithoutTransaction(session, commit, body));
    }

    /** Uses a pipeline for its settings, without which PostgreSQL may read the whole table. */
    public <T> List<T> query(Purpose purpose, Function<Dialect, Sql> sql, RowMapper<T> mapper) {
        return pipeline(purpose, Commit.MAY_BE_LOST, batch -> batch.query(sql.apply(batch.dialect), mapper));
    }

    /** Like {@link #pipeline}, in a transaction that the given statements begin. */
    public <T> T inOwnTransaction(Function<Dialect, List<String>> begin, Function<Statements, T> body) {
        return call(session -> Statements.runInTransaction(session, begin, body));
    }

    /** Runs statements in a transaction that the driver begins, which works on any database. */
    public <T> T inOwnTransaction(Function<Session, T> statements) {
        return call(session -> Objects.requireNonNull(new TransactionTemplate(
                        new DataSourceTransactionManager(Objects.requireNonNull(session.getDataSource())))
                .execute(status -> {
                    TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                        @Override
                        public void afterCompletion(int outcome) {
                            ReplayCheck.closeIfStillOpen(session.connection());
                        }
                    });
                    ReplayCheck replay = ReplayCheck.start(session);
                    T result = statements.apply(session);
                    replay.requireSameSession(session);
                    return result;
                })));
    }

    /** See {@link io.coordination.lock.LeaseStore#bottleneck}. */
    public @Nullable String describeBottleneck() {
        return connections.describeBottleneck();
    }
}
