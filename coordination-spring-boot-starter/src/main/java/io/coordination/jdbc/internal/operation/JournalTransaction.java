package io.coordination.jdbc.internal.operation;

import io.coordination.jdbc.internal.connection.Session;
import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.dialect.SqlErrors;
import io.coordination.jdbc.internal.transaction.CallersTransaction;
import io.coordination.jdbc.internal.transaction.LastStatements;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionOutcome;
import io.coordination.journal.End;
import io.coordination.journal.Journal;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The calling thread's transaction, as seen by the journal. */
public record JournalTransaction(
        ThreadTransaction transaction,
        TransactionOutcome outcome,
        boolean isOnDataSource,
        CallersTransaction statements,
        JournalInserts inserts,
        Predicate<Session> reachesJournal)
        implements Journal.Transaction {

    /** Returns the current thread's transaction, or null if none is open. */
    public static @Nullable JournalTransaction current(
            CallersTransaction statements, JournalInserts inserts, Predicate<Session> reachesJournal) {
        ThreadTransaction innermost = ThreadTransaction.open();
        if (innermost == null) {
            return null;
        }
        ThreadTransaction writable = innermost.isReadOnly() ? null : statements.find();
        ThreadTransaction chosen = writable == null ? innermost : writable;
        return new JournalTransaction(
                chosen, TransactionOutcome.track(chosen), writable != null, statements, inserts, reachesJournal);
    }

    /** The transaction may run on a tenant's database, where other instances would not find the end record. */
    @Override
    public boolean canWrite() {
        return isOnDataSource && !transaction.isAborted() && statements.runInside(reachesJournal::test);
    }

    @Override
    public boolean end(End end) {
        transaction.watch();
        transaction.refuseReplay();
        return statements.runInside(jdbc -> inserts.insertEndInTransaction(jdbc, end));
    }

    @Override
    public boolean endWithCommit(End end, Consumer<Commit> onSent) {
        transaction.watch();
        Sql insert = statements.runInside(jdbc -> inserts.buildEndInsert(jdbc, end));
        LastStatements last = new LastStatements(
                pipeline -> {
                    pipeline.execute(insert);
                    pipeline.whenSent(() -> onSent.accept(Commit.CONFIRMED));
                },
                failure -> {
                    onSent.accept(SqlErrors.isCommitRefused(failure) ? Commit.REFUSED : Commit.UNANSWERED);
                    return statements.explain(failure);
                });
        return statements.runInside(jdbc -> CallersTransaction.sendWithCommit(transaction, jdbc, last));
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
        return transaction == (isOnDataSource ? statements.find() : ThreadTransaction.open());
    }
}
