package io.coordination.spring.internal.operation;

import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionOutcome;
import io.coordination.journal.DurableOperations;
import io.coordination.operation.InterceptedCall;
import io.coordination.operation.OperationContext;
import io.coordination.operation.internal.CommittingCall;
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
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** Gives an operation and the transaction of its method's {@code @Transactional} one outcome. */
public final class OwnTransaction {

    /** The attribute of an invocation that has the {@link OperationContext} of its call. */
    static final String CONTEXT = "io.coordination.operation.context";

    private static final Logger log = SanitizingLogger.named("io.coordination.operation");

    private final InterceptedCall call;
    private final CommittingCall commit;
    private final TransactionStatus status;

    private OwnTransaction(InterceptedCall call, CommittingCall commit, TransactionStatus status) {
        this.call = call;
        this.commit = commit;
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
        if (own == null || own.onReturn(result)) {
            journal.succeedWithTransaction(result);
        }
        return result != null && ReturnType.REACTOR_PRESENT ? ReactiveCommit.guard(result) : result;
    }

    /** Returns null unless the method has begun or joined a transaction that may write. */
    private static @Nullable OwnTransaction find(MethodInvocation invocation) {
        InterceptedCall call = invocation instanceof ProxyMethodInvocation proxied
                        && proxied.getUserAttribute(CONTEXT) instanceof OperationContext context
                ? InterceptedCall.of(context)
                : null;
        if (call == null
                || !(call.context() instanceof CommittingCall commit)
                || !TransactionSynchronizationManager.isActualTransactionActive()) {
            return null;
        }
        try {
            TransactionStatus status = TransactionAspectSupport.currentTransactionStatus();
            // Spring names a status after its method, so any other name belongs to a caller
            String name = ClassUtils.getQualifiedMethodName(
                    invocation.getMethod(), AopUtils.getTargetClass(Objects.requireNonNull(invocation.getThis())));
            return status.getTransactionName().equals(name) && status.hasTransaction() && !status.isReadOnly()
                    ? new OwnTransaction(call, commit, status)
                    : null;
        } catch (NoTransactionException begunByCode) {
            return null;
        }
    }

    /** Returns false if the transaction will be rolled back, because the operation has already failed. */
    private boolean onReturn(@Nullable Object result) {
        if (!call.isAsync()) {
            return beginCommit(() -> commit.onCommitAfterReturn(result));
        }
        if (result instanceof CompletableFuture<?> stage && stage.isDone() && !stage.isCompletedExceptionally()) {
            return beginCommit(() -> commit.onCommitAfterReturn(stage.join()));
        }
        // The stage outlives the transaction, and may still time out
        return rollBackIf(call.context().isCancelled());
    }

    /** Spring commits after a checked exception, such as that of the operation's own interrupt. */
    private void onFailure(Throwable failure) {
        if (status.isNewTransaction()) {
            beginCommit(() -> commit.onCommitAfterFailure(failure));
        } else {
            rollBackIf(call.context().isCancelled());
        }
    }

    private boolean beginCommit(Runnable onCommit) {
        ThreadTransaction transaction = status.isNewTransaction() ? ThreadTransaction.open() : null;
        if (transaction != null) {
            watch(transaction, onCommit);
        }
        return rollBackIf(!commit.tryBeginCommit());
    }

    /** Returns whether the transaction may still commit. */
    private boolean rollBackIf(boolean isCancelled) {
        if (isCancelled) {
            status.setRollbackOnly();
        }
        return !isCancelled;
    }

    /** A durable operation reads an unknown outcome from its journal. */
    private void watch(ThreadTransaction transaction, Runnable onCommit) {
        boolean hasNoJournal = !call.isInTransaction() && call.outermost().interceptor() == null;
        if (hasNoJournal
                && (call.operation().hasRollbackInMemory() || call.options().retries() > 0)) {
            transaction.requireLiveConnection();
        }
        TransactionOutcome.addListenerFirst(transaction, outcome -> {
            if (outcome == TransactionOutcome.Status.COMMITTED) {
                onCommit.run();
            } else if (outcome == TransactionOutcome.Status.ROLLED_BACK) {
                commit.onRollback();
            } else if (hasNoJournal) {
                commit.markCommitInDoubt();
                log.warn(
                        "The database has not answered the commit of the operation {}, which may have happened. The operation fails, but is neither undone nor retried. Make it durable to have the outcome looked up.",
                        call.id());
            }
        });
    }
}
