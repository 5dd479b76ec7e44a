package io.coordination.durable;

import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Runs a task after each request, never twice at once. Requests during a run share the next one. A run that fails is repeated. */
final class SerialTask {

    private static final Duration RETRY_AFTER = Duration.ofMillis(250);

    private final Runnable task;
    private final Executor executor;
    private final DurableContext context;
    private final Outage outage;

    private CompletableFuture<@Nullable Void> stopped = new CompletableFuture<>();
    private boolean isRequested;
    private boolean isRunning;
    private boolean isStopped;
    private long timerAt = Alarm.NEVER;

    SerialTask(String name, Runnable task, Executor executor, DurableContext context) {
        this.task = task;
        this.executor = executor;
        this.context = context;
        this.outage = new Outage(name);
    }

    /** Does not block. */
    void request() {
        synchronized (this) {
            isRequested = true;
            if (isRunning || isStopped) {
                return;
            }
            isRunning = true;
        }
        try {
            executor.execute(this::runAll);
        } catch (RuntimeException | Error noThread) {
            synchronized (this) {
                isRunning = false;
            }
            failed(noThread);
        }
    }

    /** Requests a run after this time, unless an earlier one is planned. */
    void requestAfter(Duration pause) {
        long at = context.time().nanos() + pause.toNanos();
        synchronized (this) {
            if (isStopped || timerAt <= at) {
                return;
            }
            timerAt = at;
        }
        Object unused = context.scheduler().at(at, () -> ring(at));
    }

    private void ring(long at) {
        synchronized (this) {
            if (timerAt != at) {
                return;
            }
            timerAt = Alarm.NEVER;
        }
        request();
    }

    private void runAll() {
        while (takeRequest()) {
            try {
                task.run();
                outage.succeeded();
            } catch (RuntimeException | Error failure) {
                failed(failure);
            }
        }
        completeIfStopped();
    }

    private boolean takeRequest() {
        synchronized (this) {
            isRunning = isRequested && !isStopped;
            isRequested = false;
            return isRunning;
        }
    }

    private void failed(Throwable failure) {
        outage.failed(failure, context.time().nanos());
        requestAfter(RETRY_AFTER);
    }

    boolean isStopped() {
        synchronized (this) {
            return isStopped;
        }
    }

    /** Begins no more runs, until {@link #resume}. Completes when the present one has ended. */
    CompletableFuture<@Nullable Void> stop() {
        CompletableFuture<@Nullable Void> end;
        synchronized (this) {
            isStopped = true;
            end = stopped;
        }
        completeIfStopped();
        return end;
    }

    /** Takes requests again. */
    void resume() {
        synchronized (this) {
            isStopped = false;
            stopped = new CompletableFuture<>();
        }
    }

    private void completeIfStopped() {
        CompletableFuture<@Nullable Void> end;
        synchronized (this) {
            if (!isStopped || isRunning) {
                return;
            }
            end = stopped;
        }
        end.complete(null);
    }
}
