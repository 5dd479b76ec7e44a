package io.coordination.spring.job;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the advice of a job whether a call comes from the scheduler. Safe for any thread. */
public final class ScheduledCalls {

    /** The thread waits for the store, so that a shutdown that waits for the job does not lose its outcome. */
    private static final Duration STORE_TIMEOUT = Duration.ofSeconds(2);

    /** An executor may drop a call. One that arrives later counts as a direct call. */
    private static final Duration ASYNC_TIMEOUT = Duration.ofMinutes(10);

    private static final Logger log = LoggerFactory.getLogger("io.coordination.job");

    private final ThreadLocal<ScheduledCall> onThread = new ThreadLocal<>();

    /** Calls of {@code @Async} methods that have not arrived. A direct call may take the place of one, which then takes its place in turn. */
    private final Map<ScheduledCall, CompletableFuture<Boolean>> underway = new ConcurrentHashMap<>();

    /** Runs the task of Spring on the thread of the scheduler. */
    void run(ScheduledCall call, Runnable task) {
        if (call.method.isAsync()) {
            expect(call);
        } else {
            onThread.set(call);
        }
        try {
            task.run();
        } catch (RuntimeException | Error failure) {
            call.failed(failure);
            withdraw(call);
            throw failure;
        } finally {
            onThread.remove();
            if (call.release()) {
                awaitStore(call);
            }
        }
    }

    private void expect(ScheduledCall call) {
        CompletableFuture<Boolean> arrival = new CompletableFuture<>();
        call.retain();
        underway.put(call, arrival);
        Object unused = arrival.completeOnTimeout(false, ASYNC_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .thenRun(() -> withdraw(call));
    }

    private void withdraw(ScheduledCall call) {
        CompletableFuture<Boolean> arrival = underway.remove(call);
        if (arrival != null) {
            arrival.complete(false);
            call.release();
        }
    }

    private static void awaitStore(ScheduledCall call) {
        boolean isInterrupted = Thread.interrupted();
        try {
            call.stored().get(STORE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            isInterrupted = true;
        } catch (ExecutionException | TimeoutException slow) {
            log.debug("The outcome of {} is stored in the background", call.method, slow);
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Begins an attempt of the scheduler's call of this method. Returns null for a direct call. */
    public @Nullable ScheduledCall enter(Object target, Method method) {
        if (onThread.get() == null && underway.isEmpty()) {
            return null;
        }
        ScheduledMethod called = ScheduledMethod.of(target, method);
        return enter(call -> call.method.equals(called));
    }

    /** As {@link #enter(Object, Method)}, for advice that knows only the name of the lock. */
    public @Nullable ScheduledCall enter(String lock) {
        return enter(call -> call.lock.equals(lock));
    }

    private @Nullable ScheduledCall enter(Predicate<ScheduledCall> matches) {
        ScheduledCall own = onThread.get();
        if (own != null && matches.test(own)) {
            return own.enter() ? own : null;
        }
        for (ScheduledCall call : underway.keySet()) {
            CompletableFuture<Boolean> arrival = matches.test(call) ? underway.remove(call) : null;
            if (arrival != null) {
                arrival.complete(true);
                call.enter();
                call.release();
                return call;
            }
        }
        return null;
    }
}
