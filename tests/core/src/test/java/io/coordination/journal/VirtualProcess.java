package io.coordination.journal;

import io.coordination.time.Moment;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.scheduling.annotation.Scheduled;

/** The threads and the clock of one process on a {@link VirtualTimeScheduler}. Closing it kills the process. */
class VirtualProcess implements TimeSource, Scheduler {

    /** Terminates the threads of a dead process, so that they can no longer change anything. */
    static final class KilledException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        KilledException() {
            super("killed", null, false, false);
        }
    }

    final VirtualTimeScheduler.Group tasks = new VirtualTimeScheduler.Group();

    private final VirtualTimeScheduler scheduler;

    VirtualProcess(VirtualTimeScheduler scheduler) {
        this.scheduler = scheduler;
    }

    /**
     * Schedules a task in virtual time. For a retry delay, this method advances the time directly, because the executor
     * blocks for that duration.
     */
    @Override
    public Scheduled at(long nanos, Runnable task) {
        if (task.getClass().getNestHost().getSimpleName().equals("CallRunner")) {
            sleep(nanos - nanos());
            task.run();
            return () -> {};
        }
        AtomicBoolean isCancelled = new AtomicBoolean();
        scheduler.start(tasks, nanos - nanos(), () -> {
            if (!isCancelled.get()) {
                task.run();
            }
        });
        return () -> isCancelled.set(true);
    }

    void sleep(long nanos) {
        scheduler.sleep(tasks, nanos);
    }

    void await(Future<?> future) {
        while (!future.isDone()) {
            sleep(Duration.ofMillis(500).toNanos());
            ensureAlive();
        }
    }

    void ensureAlive() {
        if (tasks.isDead) {
            throw new KilledException();
        }
    }

    @Override
    public Moment now() {
        return new Moment(scheduler.now(), scheduler.now() / 1_000);
    }

    @Override
    public void close() {
        tasks.isDead = true;
    }
}
