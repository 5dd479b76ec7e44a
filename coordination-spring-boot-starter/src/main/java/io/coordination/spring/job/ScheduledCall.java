package io.coordination.spring.job;

import io.coordination.Internal;
import io.coordination.job.Firing;
import io.coordination.job.HoldLimits;
import io.coordination.job.JobCallResult;
import io.coordination.job.JobCallResult.NotRun;
import io.coordination.job.JobRegistry;
import io.coordination.job.JobTick;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLoss;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LockNotAcquiredException.Reason;
import io.coordination.runtime.internal.Futures;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;

/**
 * One invocation of a job by the scheduler, as it passes through the method's advice. Outer advice may retry it or hand
 * it to another thread, and the method may complete asynchronously. Its {@link Firing} ends when all of this work has
 * finished. Thread-safe.
 *
 * @hidden
 */
@Internal
public final class ScheduledCall {

    /** The invocation attribute that holds the call. */
    private static final String ATTRIBUTE = ScheduledCall.class.getName();

    private static final int MAX_CAUSE_DEPTH = 20;
    private static final Set<LeaseLoss.Reason> LEASE_EXPIRY_REASONS =
            Set.of(LeaseLoss.Reason.EXPIRED, LeaseLoss.Reason.TAKEN);

    final ScheduledMethod method;
    final String lock;

    private final boolean isReactive;
    private final Firing firing;
    private final JobRegistry registry;

    /** Completes after the firing has ended and its outcome has been stored, or storing has failed. */
    final CompletableFuture<@Nullable Void> outcomeStored = new CompletableFuture<>();

    /** Counts the scheduler's own call and the unfinished attempts. */
    private int referenceCount = 1;

    private boolean isExecuting;
    private boolean claimAttempted;
    private boolean isWorkDone;
    private @Nullable JobTick tick;
    private @Nullable Lease lastLease;
    private @Nullable JobCallResult skipReason;
    private JobCallResult result = NotRun.NOT_REACHED;

    ScheduledCall(ScheduledMethod method, String lock, Firing firing, JobRegistry registry) {
        this.method = method;
        this.lock = lock;
        this.isReactive = method.isReactive();
        this.firing = firing;
        this.registry = registry;
    }

    /** Returns null if the invocation is a direct call. */
    public static @Nullable ScheduledCall of(MethodInvocation invocation) {
        return invocation instanceof ProxyMethodInvocation proxy
                        && proxy.getUserAttribute(ATTRIBUTE) instanceof ScheduledCall call
                ? call
                : null;
    }

    /**
     * Begins an attempt and attaches this call to the invocation. The attempt must be ended with {@link #leave} and
     * {@link #finish}. Returns false for a different method and for a call made by the job itself.
     */
    public boolean enter(MethodInvocation invocation) {
        boolean isAttempt = method.equals(ScheduledMethod.of(invocation)) && enter();
        if (isAttempt) {
            ((ProxyMethodInvocation) invocation).setUserAttribute(ATTRIBUTE, this);
        }
        return isAttempt;
    }

    synchronized boolean enter() {
        if (isExecuting) {
            return false;
        }
        isExecuting = true;
        skipReason = null;
        isWorkDone = false;
        referenceCount++;
        return true;
    }

    /**
     * Claims the tick (the scheduled execution) on the first attempt, blocking until the claim is decided. Returns null
     * if the call must be skipped.
     */
    public @Nullable JobTick begin(HoldLimits holdLimits) {
        JobTick claimedTick = claim(holdLimits);
        if (!isReactive) {
            registry.setCurrentTick(claimedTick);
        }
        return claimedTick;
    }

    /** A subscription may be canceled before or during the claim. In that case, the firing ends after the claim. */
    private @Nullable JobTick claim(HoldLimits holdLimits) {
        synchronized (this) {
            if (claimAttempted || referenceCount == 0) {
                return tick;
            }
            referenceCount++;
        }
        try {
            JobTick claimedTick = firing.begin(holdLimits);
            synchronized (this) {
                claimAttempted = true;
                tick = claimedTick;
            }
            return claimedTick;
        } finally {
            release();
        }
    }

    /**
     * Binds a tick to the calling thread, for use by a coroutine. Returns an action that restores the previous tick.
     */
    public Runnable attach(JobTick claimedTick) {
        JobTick previous = registry.currentTick().orElse(null);
        registry.setCurrentTick(claimedTick);
        return () -> registry.setCurrentTick(previous);
    }

    /** {@return whether the call has tried to claim a tick, and has got none} */
    public synchronized boolean hasLostTick() {
        return claimAttempted && tick == null;
    }

    /** {@return whether the store has confirmed the claim} */
    public boolean isClaimed() {
        return firing.isClaimed();
    }

    /** Keeps the lease of this attempt for a retry. The ShedLock adapter has no invocation in which to keep it. */
    public synchronized void rememberLease(Lease lease) {
        lastLease = lease;
    }

    /** {@return the lease that an earlier attempt has remembered, or null} */
    public synchronized @Nullable Lease lastLease() {
        return lastLease;
    }

    /** Records that the method does not run in this attempt because its lock was not acquired. */
    public void onLockNotAcquired(Reason reason) {
        skip(reason == Reason.BUSY ? NotRun.LOCK_BUSY : NotRun.LOCK_UNAVAILABLE);
    }

    /** Records why the method does not run in this attempt. The first reason counts. */
    public synchronized void skip(NotRun reason) {
        skipReason = Objects.requireNonNullElse(skipReason, reason);
    }

    /**
     * Records that the work of this attempt takes effect even if the lease is lost, so that losing the lease does not
     * cause the tick to be retried.
     */
    public synchronized void markWorkDone() {
        isWorkDone = true;
    }

    /** Records that the method has returned or its publisher has terminated. */
    public void leave() {
        if (!isReactive) {
            registry.setCurrentTick(null);
        }
        synchronized (this) {
            isExecuting = false;
        }
    }

    /** Records that the attempt has ended and released its lock. */
    public void finish(@Nullable Throwable failure) {
        synchronized (this) {
            if (!claimAttempted) {
                result = NotRun.DECLINED;
            } else if (skipReason == null) {
                result = toResult(failure);
            } else if (result instanceof NotRun) {
                result = skipReason;
            }
        }
        release();
    }

    private JobCallResult toResult(@Nullable Throwable thrown) {
        Throwable failure = thrown == null ? null : Futures.unwrap(thrown);
        boolean hasLostLease = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSE_DEPTH)
                .anyMatch(cause -> cause instanceof LeaseLostException lost
                        && LEASE_EXPIRY_REASONS.contains(lost.loss().reason()));
        return failure != null && hasLostLease && !isWorkDone
                ? new JobCallResult.Aborted(failure)
                : new JobCallResult.Ran(failure);
    }

    /** Records an exception thrown by the scheduler's call, which the ShedLock adapter does not see. */
    synchronized void recordFailure(Throwable failure) {
        if (result instanceof JobCallResult.Ran ran && ran.failure() == null) {
            result = new JobCallResult.Ran(failure);
        }
    }

    /** Keeps the firing open until a matching {@link #release}. */
    synchronized void retain() {
        referenceCount++;
    }

    /** Returns whether this release ended the firing. */
    boolean release() {
        JobCallResult finalResult;
        synchronized (this) {
            if (--referenceCount > 0) {
                return false;
            }
            finalResult = result;
        }
        Object unused = firing.end(finalResult).thenRun(() -> outcomeStored.complete(null));
        return true;
    }
}
