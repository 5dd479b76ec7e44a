package io.coordination.spring.method;

import io.coordination.lock.LockNotAcquiredException;
import io.coordination.operation.OperationContext;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;

/** One call of an annotated operation. */
final class OperationCall {

    private final OperationMethod method;
    private final ProxyMethodInvocation invocation;

    private volatile boolean begun;

    OperationCall(OperationMethod method, MethodInvocation invocation) {
        this.method = method;
        // A copy: inner advice may change the arguments, and the rollback gets the original ones
        this.invocation = (ProxyMethodInvocation) ((ProxyMethodInvocation) invocation).invocableClone();
    }

    ProxyMethodInvocation invocation() {
        return invocation;
    }

    /** Calls the method in the turn of the operation. A transaction of the caller keeps the lease until it has ended. */
    @Nullable
    Object proceed(OperationContext context, RunningTransaction transaction) throws Exception {
        if (method.lock() != null && context.attempt() == 1) {
            context.lease().ifPresent(transaction::keepsToo);
        }
        begun = true;
        // An invocation can proceed only once, and operations are retried
        return MethodCall.PROCEED.call(invocation.invocableClone());
    }

    /** The exception for a caller whose thread was interrupted while it waited. */
    CallInterruptedException interrupted(InterruptedException interruption) throws InterruptedException {
        return CallInterruptedException.of(
                "the turn of the operation \"" + method.name() + "\"", method.method(), interruption);
    }

    boolean hasBegun() {
        return begun;
    }

    void begins() {
        begun = true;
    }

    /** Whether the call is skipped because others hold the lock. */
    boolean isSkippedBy(@Nullable Throwable failure) {
        LockedMethod lock = method.lock();
        return !begun
                && lock != null
                && failure instanceof LockNotAcquiredException refused
                && lock.skips(refused, invocation);
    }
}
