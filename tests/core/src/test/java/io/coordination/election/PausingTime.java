package io.coordination.election;

import io.coordination.test.VirtualTime;
import io.coordination.time.Moment;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * The clock and scheduler of one simulated process. No tasks run while the process is paused; all tasks that have
 * become due run when it resumes.
 */
public final class PausingTime implements TimeSource, Scheduler {

    private final VirtualTime time;

    /** The tasks that became due during a pause, in order. */
    private final Queue<Runnable> deferredTasks = new ArrayDeque<>();

    private long pausedUntil;
    private boolean isKilled;

    public PausingTime(VirtualTime time) {
        this.time = time;
    }

    public void pause(long nanos) {
        pausedUntil = Math.max(pausedUntil, time.now().nanos() + nanos);
    }

    public boolean isPaused() {
        return time.now().nanos() < pausedUntil;
    }

    /** Marks the process as killed. */
    public void kill() {
        isKilled = true;
    }

    /** Runs an action as soon as the process is running. */
    public void execute(Runnable action) {
        at(time.now().nanos(), action);
    }

    @Override
    public Scheduled at(long dueAt, Runnable action) {
        boolean[] isCancelled = {false};
        time.at(Math.max(dueAt, time.now().nanos()), () -> run(action, isCancelled));
        return () -> isCancelled[0] = true;
    }

    private void run(Runnable action, boolean[] isCancelled) {
        if (!isPaused() && deferredTasks.isEmpty()) {
            runUnlessCancelled(action, isCancelled);
            return;
        }
        if (deferredTasks.isEmpty()) {
            time.at(pausedUntil, this::runDeferredTasks);
        }
        deferredTasks.add(() -> runUnlessCancelled(action, isCancelled));
    }

    private void runUnlessCancelled(Runnable action, boolean[] isCancelled) {
        if (!isKilled && !isCancelled[0]) {
            action.run();
        }
    }

    private void runDeferredTasks() {
        while (!isPaused() && !deferredTasks.isEmpty()) {
            deferredTasks.remove().run();
        }
        if (!deferredTasks.isEmpty()) {
            time.at(pausedUntil, this::runDeferredTasks);
        }
    }

    @Override
    public Moment now() {
        return time.now();
    }

    @Override
    public void close() {}
}
