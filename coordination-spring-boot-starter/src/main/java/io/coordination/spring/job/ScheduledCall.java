package io.coordination.spring.job;

import io.coordination.job.Ending;
import io.coordination.job.Ending.NotRun;
import io.coordination.job.Firing;
import io.coordination.job.Hold;
import io.coordination.job.JobRegistry;
import io.coordination.job.JobTick;
import io.coordination.lock.LockNotAcquiredException.Reason;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;

/**
 * One call of a job by the scheduler, on its way through the advice of the method. Outer advice may retry it or pass it to another thread, and the
 * method may end after it has returned. The firing ends when all of that has. Safe for any thread.
 */
public final class ScheduledCall {

    /** The attribute of an invocation that has its call. */
    public static final String ATTRIBUTE = ScheduledCall.class.getName();

    final ScheduledMethod method;
    final String lock;

    private final Firing firing;
    private final JobRegistry registry;
    private final CompletableFuture<@Nullable Void> stored = new CompletableFuture<>();

    /** The scheduler's own call, and the attempts that have not finished. */
    private int open = 1;

    private boolean isInside;
    private boolean hasBegun;
    private @Nullable JobTick tick;
    private @Nullable Ending refusal;
    private Ending ending = NotRun.NOT_REACHED;

    ScheduledCall(ScheduledMethod method, String lock, Firing firing, JobRegistry registry) {
        this.method = method;
        this.lock = lock;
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

    /** Begins an attempt, which needs {@link #leave} and {@link #finish}. Returns false for a call that the job itself makes. */
    boolean enter() {
        synchronized (this) {
            if (isInside) {
                return false;
            }
            isInside = true;
            refusal = null;
            open++;
            return true;
        }
    }

    /** Claims the tick at the first attempt, and makes it the current one of this thread. Returns null if the call must be skipped. */
    public @Nullable JobTick begin(Hold hold) {
        JobTick claimed = hasBegun ? tick : firing.begin(hold);
        synchronized (this) {
            hasBegun = true;
            tick = claimed;
        }
        registry.setCurrentTick(claimed);
        return claimed;
    }

    /** {@return whether the store has confirmed the claim} */
    public boolean isClaimed() {
        return firing.isClaimed();
    }

    /** The method does not run in this attempt, because it has not got its lock. */
    public void refused(Reason reason) {
        synchronized (this) {
            refusal = reason == Reason.BUSY ? NotRun.LOCK_BUSY : NotRun.LOCK_UNAVAILABLE;
        }
    }

    /** The thread of the attempt returns from the method. */
    public void leave() {
        registry.setCurrentTick(null);
        synchronized (this) {
            isInside = false;
        }
    }

    /** The attempt has ended, and has released its lock. */
    public void finish(@Nullable Throwable failure) {
        synchronized (this) {
            if (!hasBegun) {
                ending = NotRun.DECLINED;
            } else if (refusal == null) {
                ending = new Ending.Ran(
                        failure instanceof CompletionException && failure.getCause() != null
                                ? failure.getCause()
                                : failure);
            } else if (!(ending instanceof Ending.Ran)) {
                ending = refusal;
            }
        }
        release();
    }

    /** The scheduler's call has thrown an exception. The adapter for ShedLock does not see it. */
    void failed(Throwable failure) {
        synchronized (this) {
            if (ending instanceof Ending.Ran ran && ran.failure() == null) {
                ending = new Ending.Ran(failure);
            }
        }
    }

    /** Keeps the firing open until a further {@link #release}. */
    void retain() {
        synchronized (this) {
            open++;
        }
    }

    /** Returns whether that has ended the firing. */
    boolean release() {
        Ending last;
        synchronized (this) {
            if (--open > 0) {
                return false;
            }
            last = ending;
        }
        Object unused = firing.end(last).thenRun(() -> stored.complete(null));
        return true;
    }

    /** Completes after the end of the firing, when the store has it or has failed. */
    CompletableFuture<@Nullable Void> stored() {
        return stored;
    }
}
