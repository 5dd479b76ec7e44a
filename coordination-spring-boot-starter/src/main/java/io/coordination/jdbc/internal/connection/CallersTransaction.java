package io.coordination.jdbc.internal.connection;

import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.jdbc.internal.transaction.LastStatements;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionOutcome;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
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

    public CallersTransaction(DataSource dataSource, Database.Explainer explainer) {
        this.dataSource = KnownDataSources.unwrapTransactionAwareProxy(dataSource);
        this.database = new Database(BorrowedConnections.ofCaller(dataSource), Timeouts.DEFAULT_TIMEOUT, explainer);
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
        return database.inCallersTransaction(dataSource, statements);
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

    /**
     * Returns the transaction with which the thread's writes are committed or rolled back, or null if there is none.
     */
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

    /**
     * Schedules statements for the round trip of the commit, as {@link LastStatements} describes. Returns false if the
     * caller must run them itself.
     */
    public static boolean sendWithCommit(
            ThreadTransaction transaction, Session jdbc, List<Sql> statements, Consumer<Runnable> wrapper) {
        Function<List<Sql>, Sql> join = jdbc.dialect().joinWithCommit(jdbc);
        return join != null && transaction.commitWith(new LastStatements(() -> statements, join, wrapper));
    }

    /**
     * Like {@link #sendWithCommit}, for an update or delete that must change this number of rows.
     *
     * @param onFailure gets the SQL state of a division by zero if the number differs. If it returns, the commit follows
     */
    public static boolean changeWithCommit(
            ThreadTransaction transaction, Session jdbc, Sql change, int rows, Consumer<RuntimeException> onFailure) {
        Sql checked = jdbc.dialect().failUnlessChanged(change, rows);
        return checked != null
                && sendWithCommit(transaction, jdbc, jdbc.dialect().usingIndexes(checked), commit -> {
                    try {
                        Database.callOnCallers(jdbc.connection(), last -> {
                            commit.run();
                            return last;
                        });
                    } catch (RuntimeException failure) {
                        onFailure.accept(failure);
                    }
                });
    }

    /** Returns a handler for {@link #changeWithCommit} that throws the given exception if a row is missing. */
    public static Consumer<RuntimeException> failWith(Supplier<RuntimeException> missingRow) {
        return failure -> {
            throw SqlErrors.isDivisionByZero(failure) ? missingRow.get() : failure;
        };
    }

    /** Deletes one row. If it is missing, this call or the commit throws the given exception. */
    public void deleteRowLast(Session jdbc, Sql delete, Supplier<RuntimeException> failure) {
        if (!changeWithCommit(require(), jdbc, delete, 1, failWith(failure))
                && jdbc.dialect().updateInCallersTransaction(jdbc, delete) != 1) {
            throw failure.get();
        }
    }
}
