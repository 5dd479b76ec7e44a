package io.coordination.jdbc.internal.transaction;

import io.coordination.jdbc.internal.connection.Database;
import io.coordination.jdbc.internal.connection.KnownDataSources;
import io.coordination.jdbc.internal.connection.OwnConnections;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.connection.Timeouts;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/**
 * Runs statements on a data source, in the calling thread's {@link ThreadTransaction} or outside it.
 *
 * <p>The transaction belongs to the caller: this class never ends it early or retries a statement in it, and all
 * exceptions propagate to the caller.
 */
public final class CallersTransaction {

    private final DataSource dataSource;
    private final Database database;
    private final Database.Explainer explainer;

    /** @param substitute applies to statements outside a transaction, if the thread still holds a connection */
    public CallersTransaction(OwnConnections own, Database.Explainer explainer, Substitute substitute) {
        this.dataSource = own.dataSource();
        this.database = new Database(new PoolBypass(own, substitute), Timeouts.DEFAULT_TIMEOUT, explainer);
        this.explainer = explainer;
    }

    /** For a feature that runs no statement outside a transaction on the threads of its callers. */
    public CallersTransaction(OwnConnections own, Database.Explainer explainer) {
        this(own, explainer, new Substitute(connection -> false, true));
    }

    public DataSource dataSource() {
        return dataSource;
    }

    /** Compares as Spring does when it binds a connection, so proxies count as their targets. */
    public boolean uses(DataSource other) {
        return TransactionSynchronizationUtils.unwrapResourceIfNecessary(dataSource)
                .equals(TransactionSynchronizationUtils.unwrapResourceIfNecessary(
                        KnownDataSources.unwrapTransactionAwareProxy(other)));
    }

    /** Runs statements in this transaction, with a temporary network timeout on its connection. */
    public <T> T runInside(Function<Session, T> statements) {
        return Session.inTransaction(
                dataSource,
                jdbc -> explainer.run(jdbc.reportFailuresTo(ThreadTransaction::onStatementFailure), statements));
    }

    /** Sets a network timeout on the transaction's connection until it completes, unless the connection already has one. */
    public void setTimeoutUntilCompletion(Duration timeout) {
        new JdbcTemplate(dataSource, true).execute((Connection connection) -> {
            int original = Timeouts.setTimeout(connection, (int) Math.min(Integer.MAX_VALUE, timeout.toMillis()));
            if (original != 0) {
                return Timeouts.setTimeout(connection, original);
            }
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    Timeouts.restore(connection, original);
                }
            });
            return original;
        });
    }

    /** Runs statements in this transaction, or without a transaction if the thread has none. */
    public <T> T run(Function<Session, T> statements) {
        return isActive() ? runInside(statements) : runOutside(statements);
    }

    /** Runs statements in auto-commit mode. They are retried after transient failures such as deadlocks. */
    public <T> T runOutside(Function<Session, T> statements) {
        return database.call(jdbc -> {
            jdbc.dialect().limitLockWait(jdbc);
            return statements.apply(jdbc);
        });
    }

    /** Like {@link #runOutside}, in a transaction of their own. */
    public <T> T runInOwnTransaction(Function<Session, T> statements) {
        return database.inOwnTransaction(jdbc -> {
            jdbc.dialect().limitLockWait(jdbc);
            return statements.apply(jdbc);
        });
    }

    /** Like {@link #runOutside}, for work that begins a transaction with a manager of this data source. */
    public <T> T runWithManager(Supplier<T> work) {
        return database.call(jdbc -> {
            Runnable restore = TransactionOutcome.hideTransaction();
            TransactionSynchronizationManager.bindResource(dataSource, new ConnectionHolder(jdbc.connection()));
            try {
                return work.get();
            } finally {
                TransactionSynchronizationManager.unbindResource(dataSource);
                restore.run();
            }
        });
    }

    /** Returns the transaction with which the thread's writes are committed or rolled back, if there is one. */
    public @Nullable ThreadTransaction find() {
        return ThreadTransaction.on(dataSource);
    }

    public ThreadTransaction require() {
        return Objects.requireNonNull(find(), "The transaction has ended.");
    }

    public boolean isActive() {
        return find() != null;
    }

    /**
     * Notifies the callback, after this transaction has completed, of whether it was committed. Without a transaction,
     * the callback runs immediately.
     */
    public void afterCompletion(Consumer<Boolean> callback) {
        ThreadTransaction transaction = find();
        if (transaction == null) {
            callback.accept(true);
        } else {
            TransactionOutcome.addListener(
                    transaction, status -> callback.accept(status == TransactionOutcome.Status.COMMITTED));
        }
    }

    /** Schedules statements for the round trip of the commit. Returns false if the caller must run them itself. */
    public static boolean sendWithCommit(ThreadTransaction transaction, Session jdbc, LastStatements statements) {
        return jdbc.dialect().canPipeline(jdbc) && transaction.commitWith(statements);
    }

    /**
     * Like {@link #sendWithCommit}, for an update or delete that must change this number of rows.
     *
     * @param missingRow creates the exception of the commit if the number differs
     * @param explainer replaces any other failure
     */
    public static boolean changeWithCommit(
            ThreadTransaction transaction,
            Session jdbc,
            Sql change,
            int rows,
            Supplier<RuntimeException> missingRow,
            UnaryOperator<RuntimeException> explainer) {
        Sql checked = jdbc.dialect().failUnlessChanged(change, rows);
        if (checked == null) {
            return false;
        }
        List<Sql> steps = jdbc.dialect().usingIndexes(checked);
        return sendWithCommit(
                transaction,
                jdbc,
                new LastStatements(
                        last -> steps.forEach(last::execute),
                        failure -> SqlErrors.isDivisionByZero(failure) ? missingRow.get() : explainer.apply(failure)));
    }

    /** Explains the failure of {@link LastStatements} as that of any other statement. */
    public RuntimeException explain(RuntimeException failure) {
        return failure instanceof DataAccessException error && SqlErrors.isTableUnusable(error)
                ? runInside(jdbc -> explainer.explain(jdbc, error))
                : failure;
    }

    /** Deletes one row. If it is missing, this call or the commit throws the given exception. */
    public void deleteRowLast(Session jdbc, Sql delete, Supplier<RuntimeException> failure) {
        if (!changeWithCommit(require(), jdbc, delete, 1, failure, this::explain)
                && jdbc.dialect().updateInCallersTransaction(jdbc, delete) != 1) {
            throw failure.get();
        }
    }
}
