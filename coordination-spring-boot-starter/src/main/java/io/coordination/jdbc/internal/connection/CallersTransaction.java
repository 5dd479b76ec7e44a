package io.coordination.jdbc.internal.connection;

import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.jdbc.internal.schema.HighWaterMarkUpdate;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.transaction.LastStatement;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionOutcome;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.ArgumentPreparedStatementSetter;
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

    /** Makes the commit fail if the transaction has lost the lock of the row, and a larger number is stored there. */
    public void watchRowLock(HighWaterMarkUpdate update, Supplier<RuntimeException> failure) {
        require().watchRowLock(update.id(), () -> {
            if (runInside(jdbc -> jdbc.dialect().lockHighWaterMark(jdbc, update)).stream()
                    .anyMatch(stored -> stored > (Long) update.number())) {
                throw failure.get();
            }
        });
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
     * Schedules a statement to be sent together with the commit. If it fails, the server skips the commit. Returns
     * false if the caller must run the statement itself.
     *
     * @param wrapper runs the statement and the commit, or throws
     */
    public boolean sendWithCommit(Sql statement, Consumer<Runnable> wrapper) {
        return runInside(jdbc -> jdbc.dialect().canPipeline(jdbc))
                && require()
                        .commitWith(() -> wrapper.accept(() -> runInside(
                                jdbc -> execute(jdbc, new Sql("").add(statement).add("; commit")))));
    }

    /**
     * Runs the last statements of the transaction, if possible in one round trip with its commit. Must be called from
     * an action {@linkplain ThreadTransaction#beforeCommit before the commit}.
     *
     * @param joinWithCommit see {@link Dialect#joinWithCommit}
     * @param wrapper runs the statements, and may replace their failure
     */
    public void runLast(
            Supplier<List<Sql>> statements,
            @Nullable Function<List<Sql>, Sql> joinWithCommit,
            Consumer<Runnable> wrapper) {
        if (joinWithCommit == null
                || !require().commitWith(() -> wrapper.accept(() -> commitWith(statements.get(), joinWithCommit)))) {
            List<Sql> remaining = statements.get();
            wrapper.accept(() -> runInside(jdbc -> {
                Statements pipeline = new Statements(jdbc);
                remaining.forEach(pipeline::execute);
                return pipeline.flush();
            }));
        }
    }

    /** Sets no network timeout, because the application's own commit has none either. */
    private void commitWith(List<Sql> statements, Function<List<Sql>, Sql> joinWithCommit) {
        if (!statements.isEmpty()) {
            execute(new JdbcTemplate(dataSource, true), joinWithCommit.apply(statements));
        }
    }

    private static boolean execute(JdbcTemplate jdbc, Sql statements) {
        return Boolean.TRUE.equals(jdbc.execute(statements.text(), (PreparedStatement pipelined) -> {
            new ArgumentPreparedStatementSetter(statements.values()).setValues(pipelined);
            return pipelined.execute();
        }));
    }

    /**
     * Like {@link #sendWithCommit}, for an update or delete that must change the given number of rows. Otherwise the
     * transaction is rolled back with the given exception.
     */
    public boolean requireWithCommit(Sql change, int rows, Supplier<RuntimeException> failure) {
        Sql checked = runInside(jdbc -> Optional.ofNullable(jdbc.dialect().failUnlessChanged(change, rows)))
                .orElse(null);
        return checked != null && sendWithCommit(checked, commit -> runExplained(commit, failure));
    }

    /**
     * Schedules a change for the round trip of the commit. Unless it changes this number of rows, that round trip
     * fails with the SQL state of a division by zero.
     */
    public static void changeLast(ThreadTransaction transaction, Session jdbc, LastStatement change, int rows) {
        Runnable runAlone = change.runAlone();
        Dialect dialect = jdbc.dialect();
        Sql checked = dialect.failUnlessChanged(change.sql(), rows);
        Function<List<Sql>, Sql> joinWithCommit = dialect.joinWithCommit(jdbc);
        if (checked == null || joinWithCommit == null) {
            runAlone.run();
            return;
        }
        Runnable commit = () -> {
            try {
                Database.callOnCallers(
                        jdbc.connection(), last -> execute(last, joinWithCommit.apply(dialect.usingIndexes(checked))));
            } catch (RuntimeException failure) {
                change.onFailure().accept(failure);
                runAlone.run();
            }
        };
        if (!transaction.commitWithCheck(new LastStatement(checked, change.onFailure(), runAlone))
                && !transaction.commitWith(commit)) {
            runAlone.run();
        }
    }

    /**
     * Deletes one row, if possible in one round trip with the commit. If the row is missing, this call or the commit
     * throws the given exception.
     */
    public void deleteRowLast(Session jdbc, Sql delete, Supplier<RuntimeException> failure) {
        Dialect dialect = jdbc.dialect();
        Runnable deleteAlone = () -> {
            if (runInside(last -> dialect.updateInCallersTransaction(last, delete)) != 1) {
                throw failure.get();
            }
        };
        Consumer<RuntimeException> onFailure = refusal -> {
            throw explain(refusal, failure);
        };
        changeLast(require(), jdbc, new LastStatement(delete, onFailure, deleteAlone), 1);
    }

    private static void runExplained(Runnable commit, Supplier<RuntimeException> failure) {
        try {
            commit.run();
        } catch (RuntimeException refusal) {
            throw explain(refusal, failure);
        }
    }

    private static RuntimeException explain(RuntimeException refusal, Supplier<RuntimeException> failure) {
        return SqlErrors.isDivisionByZero(refusal) ? failure.get() : refusal;
    }
}
