package io.coordination.jdbc;

import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionOutcome;
import io.coordination.journal.End;
import io.coordination.journal.Journal;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;

/** The calling thread's transaction, as seen by the journal. */
final class JournalTransaction implements Journal.Transaction {

    private final ThreadTransaction transaction;
    private final CallersTransaction statements;
    private final JournalInserts inserts;
    private final boolean canWrite;
    private final TransactionOutcome outcome;

    private JournalTransaction(
            ThreadTransaction transaction, boolean canWrite, CallersTransaction statements, JournalInserts inserts) {
        this.transaction = transaction;
        this.canWrite = canWrite;
        this.statements = statements;
        this.inserts = inserts;
        this.outcome = TransactionOutcome.track(transaction);
    }

    /**
     * Returns the current thread's transaction, or null if none is open. On a routing data source, the transaction may
     * run on a tenant's database, where other instances would not find the operation's end record.
     */
    static @Nullable JournalTransaction current(CallersTransaction statements, JournalInserts inserts) {
        ThreadTransaction innermost = ThreadTransaction.open();
        if (innermost == null) {
            return null;
        }
        ThreadTransaction writable =
                innermost.isReadOnly() || KnownDataSources.isRouted(statements.dataSource()) ? null : statements.find();
        return new JournalTransaction(writable == null ? innermost : writable, writable != null, statements, inserts);
    }

    @Override
    public boolean canWrite() {
        return canWrite;
    }

    @Override
    public boolean end(End end) {
        transaction.watch();
        return statements.runInside(jdbc -> inserts.insertEndInTransaction(jdbc, end));
    }

    @Override
    public boolean endWithCommit(End end, Consumer<Commit> onSent) {
        transaction.watch();
        return statements.sendWithCommit(inserts.buildEndInsert(end), CallersTransaction.Planning.CACHED, commit -> {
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
    public void beforeCommit(Runnable check) {
        transaction.beforeCommit(check);
    }

    @Override
    public boolean isCompleting() {
        return transaction.isCompleting();
    }

    @Override
    public boolean isCommitted() {
        return outcome.isConfirmed();
    }

    @Override
    public boolean isRolledBackToSavepoint() {
        return outcome.isRolledBackToSavepoint();
    }

    @Override
    public boolean isOpenOnCallingThread() {
        return transaction.isOpenOnCallingThread();
    }

    @Override
    public boolean isCurrent() {
        return transaction == (canWrite ? statements.find() : ThreadTransaction.open());
    }
}
