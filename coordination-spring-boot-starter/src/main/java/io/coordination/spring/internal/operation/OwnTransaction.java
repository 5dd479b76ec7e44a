package io.coordination.spring.internal.operation;

import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionOutcome;
import io.coordination.jdbc.internal.transaction.TransactionOutcome.Status;
import io.coordination.journal.DurableOperations;
import io.coordination.operation.InterceptedCall;
import io.coordination.operation.InterceptedCall.Commit;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.spring.internal.annotation.ReturnType;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.transaction.TransactionStatus;

/**
 * Gives an operation and the transaction of its method's {@code @Transactional} one outcome.
 *
 * @param status the method's part of the transaction: all of it, a savepoint, or a share in that of its caller
 */
public record OwnTransaction(InterceptedCall call, ThreadTransaction transaction, TransactionStatus status) {

    /** The attribute of an invocation that has the {@link InterceptedCall} of its operation. */
    static final String CALL = "io.coordination.operation.call";

    private static final Logger log = SanitizingLogger.named("io.coordination.operation");

    /** Calls the method, and records the success of a durable operation. Must be called within the transaction. */
    public static @Nullable Object proceed(MethodInvocation invocation, DurableOperations journal) throws Throwable {
        OwnTransaction own = find(invocation);
        Object result;
        try {
            result = invocation.proceed();
        } catch (Throwable failure) {
            if (own != null) {
                own.onFailure(failure);
            }
            throw failure;
        }
        if (own == null) {
            journal.succeedWithTransaction(result);
        } else {
            own.onReturn(result, journal);
        }
        return result != null && ReturnType.REACTOR_PRESENT ? ReactiveCommit.guard(result) : result;
    }

    /** Returns null unless the method has begun or joined a transaction that is open. */
    private static @Nullable OwnTransaction find(MethodInvocation invocation) {
        if (!(((ProxyMethodInvocation) invocation).getUserAttribute(CALL) instanceof InterceptedCall call)) {
            return null;
        }
        ThreadTransaction transaction = ThreadTransaction.open();
        TransactionStatus status = transaction == null ? null : transaction.statusOf(invocation);
        return transaction == null || status == null ? null : new OwnTransaction(call, transaction, status);
    }

    private void onReturn(@Nullable Object result, DurableOperations journal) {
        if (!call.isAsync()) {
            rollBackUnless(() -> call.tryBeginCommit(result, null));
        } else if (result instanceof CompletableFuture<?> stage
                && stage.isDone()
                && !stage.isCompletedExceptionally()) {
            rollBackUnless(() -> call.tryBeginCommit(stage.join(), null));
        } else {
            // The stage outlives the transaction, and may still time out
            rollBackUnless(() -> !call.isCancelled());
        }
        if (status.isNewTransaction() || status.hasSavepoint()) {
            reportEnd();
        }
        if (status.isNewTransaction()) {
            if (call.interceptor() != null && call.operation().id() != null && !call.isAsync()) {
                transaction.flushIfEntitiesIn(result);
            }
            // The callbacks before the commit may add steps
            transaction.beforeCommit(() -> journal.succeedWithTransaction(result));
        }
    }

    /** Spring commits after a checked exception, such as that of the operation's own interrupt. */
    private void onFailure(Throwable failure) {
        if (status.isNewTransaction()) {
            rollBackUnless(() -> call.tryBeginCommit(null, failure));
            reportEnd();
        } else {
            rollBackUnless(() -> !call.isCancelled());
        }
    }

    /** A transaction that cannot write has nothing to protect from a timeout. */
    private void rollBackUnless(BooleanSupplier mayCommit) {
        if (!status.isReadOnly() && !mayCommit.getAsBoolean()) {
            status.setRollbackOnly();
        }
    }

    private void reportEnd() {
        if (hasNoJournal()
                && (call.operation().hasRollbackInMemory() || call.options().retries() > 0)) {
            transaction.requireLiveConnection();
        }
        if (call.operation().hasRollback()) {
            transaction.watchEvenIfReadOnly();
        }
        TransactionOutcome.addListenerFirst(transaction, this::onEnd, this::onEnd);
    }

    private void onEnd(Status outcome) {
        if (outcome != Status.UNKNOWN) {
            call.onCommitEnded(outcome == Status.COMMITTED ? Commit.COMMITTED : Commit.ROLLED_BACK);
        } else if (hasNoJournal()) {
            call.onCommitEnded(Commit.UNKNOWN);
            log.warn(
                    "The database has not answered the commit of the operation {}, which may have happened. The operation fails, but is neither undone nor retried. Make it durable to have the outcome looked up.",
                    call.peekId());
        }
    }

    /** Whether only the answer to the commit decides the outcome. A durable operation can read it from its journal. */
    private boolean hasNoJournal() {
        return call.commitState() == Commit.RUNNING
                && !call.isInTransaction()
                && call.outermost().interceptor() == null;
    }
}
