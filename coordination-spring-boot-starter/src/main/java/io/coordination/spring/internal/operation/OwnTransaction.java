package io.coordination.spring.internal.operation;

import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionOutcome;
import io.coordination.journal.DurableOperations;
import io.coordination.operation.InterceptedCall;
import io.coordination.operation.OperationContext;
import io.coordination.operation.internal.CommittingCall;
import io.coordination.operation.internal.CommittingCall.Commit;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.spring.internal.annotation.ReturnType;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.AopUtils;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.util.ClassUtils;

/** Gives an operation and the transaction of its method's {@code @Transactional} one outcome. */
public final class OwnTransaction {

    /** The attribute of an invocation that has the {@link OperationContext} of its call. */
    static final String CONTEXT = "io.coordination.operation.context";

    private static final Logger log = SanitizingLogger.named("io.coordination.operation");

    private final InterceptedCall call;
    private final CommittingCall commit;
    private final ThreadTransaction transaction;
    private final TransactionStatus status;

    private OwnTransaction(
            InterceptedCall call, CommittingCall commit, ThreadTransaction transaction, TransactionStatus status) {
        this.call = call;
        this.commit = commit;
        this.transaction = transaction;
        this.status = status;
    }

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
        InterceptedCall call = invocation instanceof ProxyMethodInvocation proxied
                        && proxied.getUserAttribute(CONTEXT) instanceof OperationContext context
                ? InterceptedCall.of(context)
                : null;
        ThreadTransaction transaction = call == null ? null : ThreadTransaction.open();
        if (call == null || transaction == null || !(call.context() instanceof CommittingCall commit)) {
            return null;
        }
        try {
            TransactionStatus status = TransactionAspectSupport.currentTransactionStatus();
            // Spring names a status after its method, so any other name belongs to a caller
            String name = ClassUtils.getQualifiedMethodName(
                    invocation.getMethod(), AopUtils.getTargetClass(Objects.requireNonNull(invocation.getThis())));
            return status.getTransactionName().equals(name) && status.hasTransaction()
                    ? new OwnTransaction(call, commit, transaction, status)
                    : null;
        } catch (NoTransactionException begunByCode) {
            return null;
        }
    }

    private void onReturn(@Nullable Object result, DurableOperations journal) {
        if (!call.isAsync()) {
            beginCommit(result, null);
        } else if (result instanceof CompletableFuture<?> stage
                && stage.isDone()
                && !stage.isCompletedExceptionally()) {
            beginCommit(stage.join(), null);
        } else {
            // The stage outlives the transaction, and may still time out
            rollBackIf(call.context().isCancelled());
        }
        reportEnd();
        if (status.isNewTransaction() && journal.isInUse()) {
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
            beginCommit(null, failure);
            reportEnd();
        } else {
            rollBackIf(call.context().isCancelled());
        }
    }

    /** A transaction that cannot write has nothing to protect from a timeout. */
    private void beginCommit(@Nullable Object value, @Nullable Throwable failure) {
        rollBackIf(!status.isReadOnly() && !commit.tryBeginCommit(value, failure));
    }

    private void rollBackIf(boolean isCancelled) {
        if (isCancelled && !status.isReadOnly()) {
            status.setRollbackOnly();
        }
    }

    /** Tells the call how its transaction or savepoint ends. A durable operation reads an unknown outcome from its journal. */
    private void reportEnd() {
        if (!status.isNewTransaction()) {
            if (status.hasSavepoint()) {
                TransactionOutcome.addListenerFirst(
                        transaction, () -> commit.onCommitEnded(Commit.ROLLED_BACK), outcome -> {});
            }
            return;
        }
        boolean isUnprotected = commit.commitState() == Commit.RUNNING
                && !call.isInTransaction()
                && call.outermost().interceptor() == null;
        if (isUnprotected
                && (call.operation().hasRollbackInMemory() || call.options().retries() > 0)) {
            transaction.requireLiveConnection();
        }
        if (call.operation().hasRollback()) {
            transaction.watchEvenIfReadOnly();
        }
        TransactionOutcome.addListenerFirst(transaction, () -> {}, outcome -> {
            if (outcome != TransactionOutcome.Status.UNKNOWN) {
                commit.onCommitEnded(
                        outcome == TransactionOutcome.Status.COMMITTED ? Commit.COMMITTED : Commit.ROLLED_BACK);
            } else if (isUnprotected && call.outermost().interceptor() == null) {
                commit.onCommitEnded(Commit.UNKNOWN);
                log.warn(
                        "The database has not answered the commit of the operation {}, which may have happened. The operation fails, but is neither undone nor retried. Make it durable to have the outcome looked up.",
                        call.id());
            }
        });
    }
}
