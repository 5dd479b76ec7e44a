package io.coordination.spring.internal.lock;

import io.coordination.lock.Lease;
import io.coordination.lock.LockSet;
import io.coordination.spring.job.ScheduledCall;
import java.util.Set;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;

/**
 * An attempt that failed under its lease. Outer advice, such as {@code @Retryable}, retries a call with copies of one
 * invocation. The copies share their attributes, so the next attempt finds this one there.
 *
 * @param scheduled the run of the job, because all runs of a reactive job share one invocation
 * @param isRetried whether the next attempt has begun
 */
record FailedAttempt(
        Lease lease, Throwable failure, @Nullable ScheduledCall scheduled, boolean isRetried) {

    private static final String ATTRIBUTE = FailedAttempt.class.getName();

    static void remember(MethodInvocation invocation, Lease lease, Throwable failure) {
        set(invocation, new FailedAttempt(lease, failure, ScheduledCall.of(invocation), false));
    }

    /** Begins an attempt. Returns the attempt that it retries, or null if it is no retry. */
    static @Nullable FailedAttempt beginNext(MethodInvocation invocation, LockSet locks) {
        FailedAttempt last = find(invocation);
        if (last == null) {
            return null;
        }
        boolean isRetry = !last.isRetried
                && last.scheduled == ScheduledCall.of(invocation)
                && last.lease.byResource().keySet().equals(Set.copyOf(locks.resources()));
        FailedAttempt retried = isRetry ? new FailedAttempt(last.lease, last.failure, last.scheduled, true) : null;
        set(invocation, retried);
        return retried;
    }

    static @Nullable FailedAttempt find(MethodInvocation invocation) {
        return invocation instanceof ProxyMethodInvocation proxy
                ? (FailedAttempt) proxy.getUserAttribute(ATTRIBUTE)
                : null;
    }

    private static void set(MethodInvocation invocation, @Nullable FailedAttempt attempt) {
        ((ProxyMethodInvocation) invocation).setUserAttribute(ATTRIBUTE, attempt);
    }
}
