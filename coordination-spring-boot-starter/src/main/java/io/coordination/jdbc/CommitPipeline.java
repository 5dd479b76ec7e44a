package io.coordination.jdbc;

import java.sql.PreparedStatement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.ArgumentPreparedStatementSetter;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Sends the final statement of a PostgreSQL transaction together with the commit. This saves a round trip, and the
 * process cannot pause between the two. It works only with Spring's own JDBC transaction manager, which does nothing
 * between its last listener and the commit. Other managers, such as the JPA manager, write during their commit.
 */
final class CommitPipeline implements TransactionExecutionListener {

    private final JdbcTransactionManager manager;
    private final ThreadLocal<Deque<OpenTransaction>> openTransactions = ThreadLocal.withInitial(ArrayDeque::new);

    private static final class OpenTransaction {
        final TransactionExecution transaction;

        /** Null for a savepoint. */
        final @Nullable Object connectionHolder;

        @Nullable
        Runnable pipelinedCommit;

        OpenTransaction(TransactionExecution transaction, @Nullable Object connectionHolder) {
            this.transaction = transaction;
            this.connectionHolder = connectionHolder;
        }
    }

    private CommitPipeline(JdbcTransactionManager manager) {
        this.manager = manager;
    }

    /** Returns null unless the manager is a plain {@link JdbcTransactionManager} for this data source. */
    static @Nullable CommitPipeline attachTo(@Nullable PlatformTransactionManager manager, DataSource dataSource) {
        if (!(manager instanceof JdbcTransactionManager jdbcManager)
                || jdbcManager.getClass() != JdbcTransactionManager.class
                || jdbcManager.getDataSource() != dataSource) {
            return null;
        }
        CommitPipeline pipeline = new CommitPipeline(jdbcManager);
        // Copy the list, because transactions may be running
        List<TransactionExecutionListener> listeners = new ArrayList<>(jdbcManager.getTransactionExecutionListeners());
        listeners.add(pipeline);
        jdbcManager.setTransactionExecutionListeners(listeners);
        return pipeline;
    }

    /**
     * Schedules the statement to be sent with the commit. Returns false if the caller must run the statement itself.
     *
     * @param wrapper runs the statement and the commit, or throws
     */
    boolean sendWithCommit(CallersTransaction transaction, Sql statement, Consumer<Runnable> wrapper) {
        OpenTransaction current = openTransactions.get().peek();
        if (current == null
                || current.pipelinedCommit != null
                || current.connectionHolder != connectionHolder()
                || !isLastListener()
                || !transaction.runInside(jdbc -> Dialect.of(jdbc).canPipeline(jdbc))) {
            return false;
        }
        // If the statement fails, the server skips the commit. Otherwise, the manager's subsequent commit sends
        // nothing.
        current.pipelinedCommit = () -> wrapper.accept(() -> transaction.runInside(jdbc ->
                jdbc.execute(statement.text() + "; commit", (PreparedStatement pipelined) -> {
                    new ArgumentPreparedStatementSetter(statement.values()).setValues(pipelined);
                    return pipelined.execute();
                })));
        return true;
    }

    private boolean isLastListener() {
        return manager.getTransactionExecutionListeners() instanceof List<?> listeners
                && equals(listeners.get(listeners.size() - 1));
    }

    private @Nullable Object connectionHolder() {
        return TransactionSynchronizationManager.getResource(Objects.requireNonNull(manager.getDataSource()));
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
        if (failure == null) {
            openTransactions
                    .get()
                    .push(new OpenTransaction(transaction, transaction.isNested() ? null : connectionHolder()));
        }
    }

    @Override
    public void beforeCommit(TransactionExecution transaction) {
        OpenTransaction current = openTransactions.get().peek();
        if (current != null && current.transaction.equals(transaction) && current.pipelinedCommit != null) {
            current.pipelinedCommit.run();
        }
    }

    @Override
    public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
        afterRollback(transaction, failure);
    }

    @Override
    public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
        openTransactions.get().removeIf(open -> open.transaction.equals(transaction));
    }
}
