package io.coordination.jdbc.internal.transaction;

import static org.springframework.transaction.support.TransactionSynchronization.STATUS_COMMITTED;
import static org.springframework.transaction.support.TransactionSynchronization.STATUS_ROLLED_BACK;
import static org.springframework.transaction.support.TransactionSynchronization.STATUS_UNKNOWN;

import io.coordination.jdbc.internal.dialect.SqlErrors;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Records the outcome of one transaction's commit. Spring's status does not tell: after a commit that has failed, it depends
 * on the type of the exception, and on whether the following rollback has worked. Here, a commit that was sent counts as
 * refused only if its error says so.
 */
final class CommitOutcome {

    private enum State {
        NOT_SENT,
        /** No result has been seen yet. */
        SENT,
        COMMITTED,
        REFUSED,
        UNKNOWN
    }

    private final List<Runnable> waitingForFailure = new ArrayList<>(0);

    private State state = State.NOT_SENT;

    void markSent() {
        state = State.SENT;
    }

    boolean isSent() {
        return state != State.NOT_SENT;
    }

    boolean isAwaitingResult() {
        return state == State.SENT;
    }

    /** Only the first failure is that of the commit. */
    void onFailure(Throwable failure) {
        if (state == State.SENT) {
            SQLException error = SqlErrors.sqlCause(failure);
            state = error != null && SqlErrors.isCommitRefused(error) ? State.REFUSED : State.UNKNOWN;
        }
    }

    void markRefused() {
        if (state == State.SENT) {
            state = State.REFUSED;
        }
    }

    void markCommitted() {
        state = State.COMMITTED;
    }

    /**
     * Passes the real status to the action.
     *
     * @param mayWait whether {@link #onEnd} will follow. Spring shows an untranslated failure only after its synchronizations
     */
    void resolve(int reportedStatus, boolean mayWait, IntConsumer action) {
        if (reportedStatus == STATUS_COMMITTED || state == State.COMMITTED) {
            action.accept(STATUS_COMMITTED);
        } else if (mayWait && state == State.SENT && reportedStatus == STATUS_UNKNOWN) {
            waitingForFailure.add(() -> resolve(reportedStatus, false, action));
        } else {
            action.accept(state == State.NOT_SENT || state == State.REFUSED ? STATUS_ROLLED_BACK : STATUS_UNKNOWN);
        }
    }

    /** @param failure that of the commit, unless the manager has rolled back since */
    void onEnd(@Nullable Throwable failure) {
        if (failure != null) {
            onFailure(failure);
        }
        waitingForFailure.forEach(Runnable::run);
        waitingForFailure.clear();
    }
}
