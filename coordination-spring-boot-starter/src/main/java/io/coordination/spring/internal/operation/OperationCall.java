package io.coordination.spring.internal.operation;

import io.coordination.lock.Lease;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockSet;
import io.coordination.operation.InterceptedCall;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationContext;
import io.coordination.spring.internal.annotation.MethodCall;
import io.coordination.spring.internal.lock.LockedMethod;
import io.coordination.spring.internal.lock.RunningTransaction;
import io.coordination.spring.method.CallInterruptedException;
import java.util.function.UnaryOperator;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;

/** One call of an annotated operation. */
final class OperationCall {

    private final OperationMethod method;
    final ProxyMethodInvocation invocation;

    private volatile boolean started;
    private volatile @Nullable LockSet locks;
    private volatile @Nullable Lease lease;

    /** A reactive request replaces the user of the thread. */
    volatile String user;

    public OperationCall(OperationMethod method, MethodInvocation invocation) {
        this.method = method;
        this.user = method.needsUser() ? CurrentUser.ofThread() : "";
        // Clone the invocation, because inner advice may change the arguments and the rollback needs the original ones
        this.invocation = (ProxyMethodInvocation) ((ProxyMethodInvocation) invocation).invocableClone();
    }

    /** Applies the annotations to the operation of this call. Must be called once. */
    Operation<@Nullable Object> configure(
            Operation<@Nullable Object> operation, UnaryOperator<Object> contextDecorator) {
        LockedMethod lock = method.lock();
        locks = lock == null ? null : lock.beginAttempt(invocation);
        return method.configure(operation, invocation, locks, contextDecorator, user);
    }

    /** Returns null if this call has nothing to lock. */
    @Nullable
    LockSet locks() {
        return locks;
    }

    /**
     * Calls the method as the body of the operation. If the caller has a transaction, that transaction holds the lease
     * until it completes.
     */
    @Nullable
    Object proceed(OperationContext context, RunningTransaction transaction) throws Exception {
        if (locks != null && context.attempt() == 1) {
            context.lease().ifPresent(transaction::adoptSecondHandle);
        }
        markStarted(context);
        // An invocation can proceed only once, and operations are retried
        invocation.setUserAttribute(OwnTransaction.CALL, InterceptedCall.of(context));
        return MethodCall.PROCEED.call(invocation.invocableClone());
    }

    /** Returns the exception for a caller whose thread was interrupted while waiting. */
    CallInterruptedException toInterruptedException(InterruptedException interruption) throws InterruptedException {
        return CallInterruptedException.of(
                "the turn of the operation \"" + method.name() + "\"", method.method(), interruption);
    }

    boolean hasStarted() {
        return started;
    }

    public void markStarted(OperationContext context) {
        lease = locks == null ? null : context.lease().orElse(null);
        started = true;
    }

    /** Notes how the call has ended, for outer advice that retries it. */
    void onEnded(@Nullable Throwable failure) {
        LockedMethod lock = method.lock();
        Lease used = lease;
        if (failure != null && lock != null && used != null) {
            lock.onAttemptFailed(invocation, used, failure);
        }
    }

    /** Returns whether the call is skipped because the lock could not be acquired. */
    public boolean shouldSkip(@Nullable Throwable failure) {
        LockedMethod lock = method.lock();
        return !started
                && lock != null
                && failure instanceof LockNotAcquiredException notAcquired
                && lock.shouldSkip(notAcquired, invocation);
    }
}
