package io.coordination.journal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An application transaction that calls its checks and listeners in the same order as the starter. */
final class SimulatedTransaction implements Journal.Transaction {

    private final JournalWalk walk;
    private final SimulatedInstance instance;
    private final boolean canWrite;
    private final List<Runnable> beforeCommitChecks = new ArrayList<>();
    private final Deque<Consumer<Boolean>> listeners = new ArrayDeque<>();
    private @Nullable End endWithCommit;
    private Consumer<Commit> commitListener = outcome -> {};
    private boolean hasEnded;
    private boolean isCommitted;
    private boolean isOpenInDatabase = true;

    SimulatedTransaction(JournalWalk walk, SimulatedInstance instance, boolean canWrite) {
        this.walk = walk;
        this.instance = instance;
        this.canWrite = canWrite;
    }

    /**
     * Runs the work in this transaction.
     *
     * @param onCommit runs when the database commits, which may be after this method has thrown
     */
    <T> T run(Callable<T> work, Runnable onCommit) throws Exception {
        instance.transaction.set(this);
        Commit outcome = null;
        try {
            T result = work.call();
            beforeCommitChecks.forEach(Runnable::run);
            hasEnded = true;
            instance.durableOperations.ensureNotAborted();
            outcome = Commit.UNANSWERED;
            isCommitted = instance.journal.callWithMoreFaults(
                    "commit", String.valueOf(endWithCommit), () -> commit(onCommit));
            outcome = isCommitted ? Commit.CONFIRMED : Commit.REFUSED;
            if (!isCommitted) {
                throw new IllegalStateException("duplicate key");
            }
            return result;
        } finally {
            hasEnded = true;
            instance.transaction.remove();
            if (outcome != null) {
                commitListener.accept(outcome);
            }
            if (outcome == Commit.UNANSWERED) {
                walk.count("unknown commits");
                // Delay the rollback so that a delayed commit usually arrives first
                walk.runDelayed(() -> walk.runDelayed(this::rollBack));
            } else if (instance.isDisconnected()) {
                walk.runDelayed(this::rollBack);
            } else {
                rollBack();
            }
            while (!listeners.isEmpty()) {
                listeners.pop().accept(outcome != null);
            }
        }
    }

    private boolean commit(Runnable onCommit) {
        if (!isOpenInDatabase || endWithCommit != null && !walk.tables.endInTransaction(this, endWithCommit)) {
            return false;
        }
        isOpenInDatabase = false;
        walk.tables.commit(this, instance.owner);
        onCommit.run();
        return true;
    }

    private void rollBack() {
        isOpenInDatabase = false;
        walk.tables.rollBack(this);
    }

    Runnable join(Consumer<Boolean> onCompletion) {
        listeners.push(onCompletion);
        return () -> listeners.remove(onCompletion);
    }

    @Override
    public boolean canWrite() {
        return canWrite;
    }

    /** As on MariaDB, a failure aborts only the statement. */
    @Override
    public boolean end(End end) {
        return instance.journal.callWithMoreFaults(
                "end in transaction", end, () -> !hasEnded && walk.tables.endInTransaction(this, end));
    }

    @Override
    public boolean endWithCommit(End end, Consumer<Commit> listener) {
        endWithCommit = end;
        commitListener = listener;
        return true;
    }

    @Override
    public void beforeCommit(Runnable check) {
        beforeCommitChecks.add(check);
    }

    @Override
    public boolean isCompleting() {
        return hasEnded;
    }

    @Override
    public boolean isCommitted() {
        return isCommitted;
    }

    @Override
    public boolean isRolledBackToSavepoint() {
        return false;
    }
}
