package io.coordination.spring.internal.lifecycle;

import io.coordination.time.Scheduler;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A view of a scheduler that holds back the tasks that become due while it is paused. Thread-safe. */
public final class PausableScheduler implements Scheduler {

    private final Scheduler target;

    // Guarded by this object
    private final Set<Task> heldBack = new LinkedHashSet<>();
    private boolean isPaused;

    public PausableScheduler(Scheduler target) {
        this.target = target;
    }

    private final class Task implements Runnable {
        private final long dueAt;
        private final Runnable action;
        private volatile boolean isCancelled;

        Task(long dueAt, Runnable action) {
            this.dueAt = dueAt;
            this.action = action;
        }

        @Override
        public void run() {
            synchronized (PausableScheduler.this) {
                if (isPaused) {
                    heldBack.add(this);
                    return;
                }
            }
            if (!isCancelled) {
                action.run();
            }
        }
    }

    @Override
    public Scheduled at(long nanos, Runnable action) {
        Task task = new Task(nanos, action);
        Scheduled scheduled = target.at(nanos, task);
        return () -> {
            task.isCancelled = true;
            scheduled.cancel();
        };
    }

    public synchronized void pause() {
        isPaused = true;
    }

    public void resume() {
        List<Task> due;
        synchronized (this) {
            isPaused = false;
            due = List.copyOf(heldBack);
            heldBack.clear();
        }
        due.forEach(task -> target.at(task.dueAt, task));
    }

    /** Does nothing, because the owner of the underlying scheduler closes it. */
    @Override
    public void close() {}
}
