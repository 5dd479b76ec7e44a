package io.coordination.runtime;

import io.coordination.Internal;
import io.coordination.time.Alarm;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Runs a task on request, never concurrently with itself. Requests made during a run are coalesced into the next run. A
 * failed run is retried.
 *
 * @hidden
 */
@Internal
public final class SerialTask {

    private static final Duration RETRY_DELAY = Duration.ofMillis(250);
    private static final Scheduler.Scheduled NO_TIMER = () -> {};

    private final Runnable task;
    private final Executor executor;
    private final TimeSource time;
    private final Scheduler scheduler;
    private final Outage outage;

    private CompletableFuture<@Nullable Void> stopped = new CompletableFuture<>();
    private boolean isRequested;
    private boolean isRunning;
    private boolean isStopped;
    private long timerAt = Alarm.NEVER;
    private Scheduler.Scheduled timer = NO_TIMER;

    /**
     * Creates a task.
     *
     * @param name a description of the task, used as the subject of log messages
     */
    public SerialTask(String name, Runnable task, Executor executor, TimeSource time, Scheduler scheduler) {
        this.task = task;
        this.executor = executor;
        this.time = time;
        this.scheduler = scheduler;
        this.outage = new Outage(name);
    }

    /** {@return a task with a thread and a timer of its own, which exist only while they are needed} */
    public static SerialTask standalone(String name, String threadName, Runnable task) {
        TimeSource time = new SystemTimeSource();
        return new SerialTask(name, task, Workers.onDemand(threadName), time, new SystemScheduler(time));
    }

    /** Requests a run without blocking. */
    public void request() {
        synchronized (this) {
            isRequested = true;
            if (isRunning || isStopped) {
                return;
            }
            isRunning = true;
        }
        try {
            executor.execute(this::runWhileRequested);
        } catch (RuntimeException | Error rejected) {
            synchronized (this) {
                isRunning = false;
            }
            onFailure(rejected);
        }
    }

    /** Requests a run after the given delay, unless an earlier run is already scheduled. */
    public void requestAfter(Duration delay) {
        long dueAt = time.nanos() + delay.toNanos();
        Scheduler.Scheduled replaced;
        synchronized (this) {
            if (isStopped || timerAt <= dueAt) {
                return;
            }
            timerAt = dueAt;
            replaced = timer;
            timer = NO_TIMER;
        }
        // A timer that is no longer needed would keep its thread alive
        replaced.cancel();
        Scheduler.Scheduled scheduled = scheduler.at(dueAt, () -> onTimer(dueAt));
        synchronized (this) {
            if (timerAt == dueAt) {
                timer = scheduled;
                return;
            }
        }
        scheduled.cancel();
    }

    private void onTimer(long dueAt) {
        synchronized (this) {
            if (timerAt != dueAt) {
                return;
            }
            timerAt = Alarm.NEVER;
        }
        request();
    }

    private void runWhileRequested() {
        while (takeRequest()) {
            try {
                task.run();
                outage.onSuccess();
            } catch (RuntimeException | Error failure) {
                onFailure(failure);
            }
        }
        completeIfStopped();
    }

    private synchronized boolean takeRequest() {
        isRunning = isRequested && !isStopped;
        isRequested = false;
        return isRunning;
    }

    private void onFailure(Throwable failure) {
        outage.onFailure(failure, time.nanos());
        requestAfter(RETRY_DELAY);
    }

    public synchronized boolean isStopped() {
        return isStopped;
    }

    /** Starts no further runs until {@link #resume}. The returned future completes when the current run has ended. */
    public CompletableFuture<@Nullable Void> stop() {
        CompletableFuture<@Nullable Void> completion;
        synchronized (this) {
            isStopped = true;
            completion = stopped;
        }
        completeIfStopped();
        return completion;
    }

    /** Like {@link #stop}, without waiting for the current run. Also drops a delayed request, so that its timer thread can end. */
    public void cancel() {
        var unused = stop();
        Scheduler.Scheduled scheduled;
        synchronized (this) {
            scheduled = timer;
            timer = NO_TIMER;
            timerAt = Alarm.NEVER;
        }
        scheduled.cancel();
    }

    /** Starts accepting requests again. */
    public synchronized void resume() {
        isStopped = false;
        stopped = new CompletableFuture<>();
    }

    private void completeIfStopped() {
        CompletableFuture<@Nullable Void> completion;
        synchronized (this) {
            if (!isStopped || isRunning) {
                return;
            }
            completion = stopped;
        }
        completion.complete(null);
    }
}
