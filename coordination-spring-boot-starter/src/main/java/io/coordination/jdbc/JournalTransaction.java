package io.coordination.jdbc;

import io.coordination.journal.End;
import io.coordination.journal.Journal;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The calling thread's transaction, as seen by the journal. */
final class JournalTransaction implements Journal.Transaction, TransactionSynchronization {

    private final CallersTransaction transaction;
    private final JournalInserts inserts;
    private final @Nullable CommitPipeline pipeline;
    private final boolean canWrite;
    private final TransactionOutcome outcome = TransactionOutcome.track();
    private Runnable beforeCommitCheck = () -> {};
    private volatile boolean isCompleting;

    private JournalTransaction(
            CallersTransaction transaction, JournalInserts inserts, @Nullable CommitPipeline pipeline) {
        this.transaction = transaction;
        this.inserts = inserts;
        this.pipeline = pipeline;
        this.canWrite = !TransactionSynchronizationManager.isCurrentTransactionReadOnly()
                && !isRouted(transaction.dataSource())
                && transaction.isActive();
    }

    /** Returns the current thread's transaction, or null if none is active. */
    static @Nullable JournalTransaction current(
            CallersTransaction transaction, JournalInserts inserts, @Nullable CommitPipeline pipeline) {
        if (!transaction.isAnyActive()) {
            return null;
        }
        JournalTransaction current = new JournalTransaction(transaction, inserts, pipeline);
        TransactionSynchronizationManager.registerSynchronization(current);
        return current;
    }

    /**
     * Whether the data source routes connections. If so, the transaction may run on a tenant's database, where other
     * instances would not find the operation's end record.
     */
    private static boolean isRouted(@Nullable DataSource dataSource) {
        return dataSource instanceof AbstractRoutingDataSource
                || dataSource instanceof DelegatingDataSource proxy && isRouted(proxy.getTargetDataSource());
    }

    @Override
    public boolean canWrite() {
        return canWrite;
    }

    @Override
    public boolean end(End end) {
        return transaction.runInside(jdbc -> inserts.insertEndInTransaction(jdbc, end));
    }

    @Override
    public boolean endWithCommit(End end, Consumer<Commit> onSent) {
        return pipeline != null
                && pipeline.sendWithCommit(transaction, inserts.buildEndInsert(end), commit -> {
                    Commit result = Commit.UNANSWERED;
                    try {
                        commit.run();
                        result = Commit.CONFIRMED;
                    } catch (DataAccessException failure) {
                        result = SqlErrors.isServerResponse(failure) ? Commit.REFUSED : Commit.UNANSWERED;
                        throw failure;
                    } finally {
                        onSent.accept(result);
                    }
                });
    }

    @Override
    public void beforeCommit(Runnable callback) {
        beforeCommitCheck = callback;
    }

    @Override
    public void beforeCommit(boolean readOnly) {
        beforeCommitCheck.run();
    }

    /**
     * Marks the transaction as completing, so that the executor treats it as ended before other synchronizations are
     * notified.
     */
    @Override
    public void beforeCompletion() {
        isCompleting = true;
    }

    @Override
    public boolean isCompleting() {
        return isCompleting;
    }

    @Override
    public boolean isCommitted() {
        return outcome.isCommitted() && !outcome.isRolledBackToSavepoint();
    }

    @Override
    public boolean isRolledBackToSavepoint() {
        return outcome.isRolledBackToSavepoint();
    }
}
