package io.coordination.spring.internal.lock;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseFrame;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockSet;
import io.coordination.lock.LockSets;
import io.coordination.spring.internal.annotation.MethodCall;
import io.coordination.spring.job.ScheduledCall;
import io.coordination.spring.method.CallInterruptedException;
import java.util.concurrent.CompletionStage;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/**
 * Runs a method while holding its locks, until it returns or its {@code CompletionStage} completes. The calling thread
 * blocks while waiting for the locks. During the invocation, a {@link LeaseFrame} binds the lease to the thread.
 */
public record BlockingCall(LockedMethod method, RunningTransaction transaction) implements MethodCall {

    @Override
    public @Nullable Object run(MethodInvocation invocation) throws Throwable {
        LockSet requestedLocks = method.beginAttempt(invocation);
        if (requestedLocks == null) {
            return invocation.proceed();
        }
        Lease lease;
        try {
            lease = LockSets.acquire(method.lockManager().get(), requestedLocks);
        } catch (InterruptedException interrupted) {
            throw CallInterruptedException.of("the lock " + requestedLocks, method.method(), interrupted);
        } catch (LockNotAcquiredException notAcquired) {
            if (method.shouldSkip(notAcquired, invocation)) {
                return method.returnType().skippedResult();
            }
            method.proceedOrThrow(notAcquired);
            return invocation.proceed();
        }
        try {
            return method.returnType().isStage()
                    ? runUntilCompleted(invocation, lease)
                    : runUntilReturned(invocation, lease);
        } catch (Throwable failure) {
            method.onAttemptFailed(invocation, lease, failure);
            throw failure;
        }
    }

    @SuppressWarnings("try") // closes the frame before the lease
    private @Nullable Object runUntilReturned(MethodInvocation invocation, Lease lease) throws Throwable {
        if (transaction.adopt(lease)) {
            try {
                return invocation.proceed();
            } finally {
                RunningTransaction.markRetained(lease);
            }
        }
        try (LeaseFrame frame = lease.enter()) {
            Object result = invocation.proceed();
            ScheduledCall scheduledCall = ScheduledCall.of(invocation);
            if (scheduledCall != null) {
                scheduledCall.markWorkDone();
            }
            return result;
        } finally {
            lease.closeAndWait();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the future is returned to the caller
    private @Nullable Object runUntilCompleted(MethodInvocation invocation, Lease lease) throws Throwable {
        CompletionStage<?> stage;
        try {
            transaction.adoptSecondHandle(lease);
            stage = invokeForStage(invocation, lease);
        } catch (Throwable failure) {
            lease.closeAndWait();
            throw failure;
        }
        if (stage == null) {
            lease.closeAndWait();
            return null;
        }
        return LockedFuture.of(
                stage,
                lease,
                method.abortsOnLeaseLoss(),
                failure -> method.onAttemptFailed(invocation, lease, failure));
    }

    @SuppressWarnings("try") // the frame variable exists only to be closed
    private static @Nullable CompletionStage<?> invokeForStage(MethodInvocation invocation, Lease lease)
            throws Throwable {
        CompletionStage<?> stage = null;
        try (LeaseFrame frame = lease.enter()) {
            stage = (CompletionStage<?>) invocation.proceed();
        } catch (LeaseLostException lost) {
            if (stage == null) {
                throw lost;
            }
            // The work continues, and the returned stage reports the loss when it completes
        }
        return stage;
    }
}
