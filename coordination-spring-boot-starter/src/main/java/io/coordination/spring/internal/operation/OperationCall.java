package io.coordination.spring.internal.operation;

import io.coordination.lock.LockNotAcquiredException;
import io.coordination.operation.OperationContext;
import io.coordination.spring.internal.annotation.MethodCall;
import io.coordination.spring.internal.lock.LockedMethod;
import io.coordination.spring.internal.lock.RunningTransaction;
import io.coordination.spring.method.CallInterruptedException;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;

/** One call of an annotated operation. */
final class OperationCall {

    private final OperationMethod method;
    private final ProxyMethodInvocation invocation;

    private volatile boolean started;

    public OperationCall(OperationMethod method, MethodInvocation invocation) {
        this.method = method;
        // Clone the invocation, because inner advice may change the arguments and the rollback needs the original ones
        this.invocation = (ProxyMethodInvocation) ((ProxyMethodInvocation) invocation).invocableClone();
    }

    public ProxyMethodInvocation invocation() {
        return invocation;
    }

    /**
     * Calls the method as the body of the operation. If the caller has a transaction, that transaction holds the lease
     * until it completes.
     */
    @Nullable
    Object proceed(OperationContext context, RunningTransaction transaction) throws Exception {
        if (method.lock() != null && context.attempt() == 1) {
            context.lease().ifPresent(transaction::adoptSecondHandle);
        }
        started = true;
        // An invocation can proceed only once, and operations are retried
        invocation.setUserAttribute(OwnTransaction.CONTEXT, context);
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

    public void markStarted() {
        started = true;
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
