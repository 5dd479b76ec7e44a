package io.coordination.spring.job;

import io.coordination.Internal;
import io.coordination.job.Firing;
import io.coordination.job.JobRegistry;
import io.coordination.runtime.internal.Delays;
import io.coordination.runtime.internal.Futures;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/**
 * Lets the advice of a job determine whether a call comes from the scheduler. Thread-safe.
 *
 * @hidden
 */
@Internal
public final class ScheduledCalls {

    /**
     * How long the thread waits for a job's outcome to be stored, so that the outcome is not lost in a shutdown that
     * waits for the job.
     */
    private static final Duration STORE_TIMEOUT = Duration.ofSeconds(2);

    /** An executor may drop a call. A call that arrives after this timeout counts as a direct call. */
    private static final Duration ASYNC_TIMEOUT = Duration.ofMinutes(10);

    private final ThreadLocal<ScheduledCall> currentCall = new ThreadLocal<>();

    /**
     * Scheduled calls of {@code @Async} methods that have not yet reached the executor's thread. A direct call may be
     * mistaken for a pending scheduled call, in which case the two swap roles.
     */
    private final Map<ScheduledCall, CompletableFuture<Boolean>> pendingAsyncCalls = new ConcurrentHashMap<>();

    /** Runs the task of a job on the calling thread. */
    public void run(ScheduledMethod method, String lock, Firing firing, JobRegistry registry, Runnable task) {
        ScheduledCall call = new ScheduledCall(method, lock, firing, registry);
        if (call.method.isAsync()) {
            addPendingCall(call);
        } else {
            currentCall.set(call);
        }
        try {
            task.run();
        } catch (RuntimeException | Error failure) {
            call.recordFailure(failure);
            cancelPendingCall(call);
            throw failure;
        } finally {
            end(call);
        }
    }

    private void end(ScheduledCall call) {
        currentCall.remove();
        if (call.release()) {
            awaitOutcomeStored(call);
        }
    }

    private void addPendingCall(ScheduledCall call) {
        CompletableFuture<Boolean> arrival = new CompletableFuture<>();
        call.retain();
        pendingAsyncCalls.put(call, arrival);
        Object unused = Delays.completeOnTimeout(arrival, false, ASYNC_TIMEOUT).thenRun(() -> cancelPendingCall(call));
    }

    private void cancelPendingCall(ScheduledCall call) {
        if (removePendingCall(call)) {
            call.release();
        }
    }

    private boolean removePendingCall(ScheduledCall call) {
        CompletableFuture<Boolean> arrival = pendingAsyncCalls.remove(call);
        if (arrival != null) {
            arrival.complete(true);
        }
        return arrival != null;
    }

    private static void awaitOutcomeStored(ScheduledCall call) {
        boolean isInterrupted = Thread.interrupted();
        // After a timeout, the outcome is stored in the background
        Futures.await(call.outcomeStored, STORE_TIMEOUT);
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Resumes the scheduler's call of an {@code @Async} method on the executor's thread. */
    @Nullable
    Object resume(ScheduledMethod method, MethodInvocation invocation) throws Throwable {
        ScheduledCall call = currentCall(method) != null ? null : takePendingCall(method);
        return call == null ? invocation.proceed() : runResumed(call, invocation);
    }

    /** The starter recognizes a job's thread by a method of this class whose name begins with "run". */
    private @Nullable Object runResumed(ScheduledCall call, MethodInvocation invocation) throws Throwable {
        currentCall.set(call);
        try {
            return invocation.proceed();
        } catch (Throwable failure) {
            call.recordFailure(failure);
            throw failure;
        } finally {
            end(call);
        }
    }

    private @Nullable ScheduledCall takePendingCall(ScheduledMethod method) {
        for (ScheduledCall call : List.copyOf(pendingAsyncCalls.keySet())) {
            if (call.method.equals(method) && removePendingCall(call)) {
                return call;
            }
        }
        return null;
    }

    /** Returns the scheduler's call on the calling thread, or null if there is none. */
    public @Nullable ScheduledCall currentCall() {
        return currentCall.get();
    }

    /** Returns the scheduler's call of this method on the calling thread, or null if there is none. */
    @Nullable
    ScheduledCall currentCall(ScheduledMethod method) {
        ScheduledCall call = currentCall.get();
        return call != null && method.equals(call.method) ? call : null;
    }

    /** Begins an attempt of the scheduler's call of this method. Returns null for a direct call. */
    public @Nullable ScheduledCall enter(MethodInvocation invocation) {
        ScheduledCall call = currentCall.get();
        return call != null && call.enter(invocation) ? call : null;
    }

    /** Same as {@link #enter(MethodInvocation)}, for advice that knows only the lock name. */
    public @Nullable ScheduledCall enter(String lock) {
        ScheduledCall call = currentCall.get();
        return call != null && call.lock.equals(lock) && call.enter() ? call : null;
    }
}
