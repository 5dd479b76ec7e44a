package io.coordination.test.simulation;

import io.coordination.time.Moment;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * The clocks and the timer of one process. Its tasks wait while the process is paused or suspended, and never run after
 * it has died.
 */
final class SimulatedMachine implements TimeSource, Scheduler {

    private static final long WALL_START_MICROS = 1_700_000_000_000_000L;

    private final EventQueue eventQueue;
    private final double rate;
    private final long startedAt;
    private final Queue<Runnable> deferred = new ArrayDeque<>();
    private long wallOffsetMicros;
    private long suspendedNanos;
    private long clockStoppedAt = Long.MIN_VALUE / 2;
    private long setBackAt = Long.MIN_VALUE / 2;
    private boolean paused;
    private boolean dead;

    /**
     * @param rate the nanoseconds that pass on its monotonic clock per nanosecond of simulation time
     * @param wallOffsetMicros the offset of its wall clock from simulation time; the wall clock does not drift
     */
    SimulatedMachine(EventQueue eventQueue, double rate, long wallOffsetMicros) {
        this.eventQueue = eventQueue;
        this.rate = rate;
        this.wallOffsetMicros = wallOffsetMicros;
        this.startedAt = eventQueue.now();
    }

    @Override
    public Moment now() {
        long elapsed = (long) ((eventQueue.now() - startedAt) * rate);
        return new Moment(
                1_000_000 + elapsed - suspendedNanos, WALL_START_MICROS + wallOffsetMicros + eventQueue.now() / 1_000);
    }

    @Override
    public Scheduled at(long nanos, Runnable task) {
        boolean[] cancelled = {false};
        schedule(nanos, task, cancelled);
        return () -> cancelled[0] = true;
    }

    /** Runs the action now, or when the process resumes. Never runs it if the process is dead. */
    void execute(Runnable action) {
        if (paused) {
            deferred.add(action);
        } else if (!dead) {
            action.run();
        }
    }

    /** Pauses the process, as a garbage collection would. Its clocks keep running. */
    void pause() {
        paused = true;
    }

    /** Resumes the process. If the machine was suspended, its monotonic clock may have been stopped in the meantime. */
    void resume(long clockStoppedNanos) {
        suspendedNanos += clockStoppedNanos;
        clockStoppedAt = clockStoppedNanos > 0 ? eventQueue.now() : clockStoppedAt;
        paused = false;
        for (int i = deferred.size(); i > 0; i--) {
            execute(deferred.remove());
        }
    }

    void setWallOffset(long micros) {
        setBackAt = micros < wallOffsetMicros ? eventQueue.now() : setBackAt;
        wallOffsetMicros = micros;
    }

    /** Returns whether the monotonic clock was stopped within the given time. */
    boolean wasClockStopped(long windowNanos) {
        return eventQueue.now() - clockStoppedAt < windowNanos;
    }

    /** Returns whether the wall clock was set back within the given time. */
    boolean wasSetBack(long windowNanos) {
        return eventQueue.now() - setBackAt < windowNanos;
    }

    void kill() {
        dead = true;
        paused = false;
        deferred.clear();
    }

    boolean isRunning() {
        return !paused && !dead;
    }

    @Override
    public void close() {}

    private void schedule(long nanos, Runnable task, boolean[] cancelled) {
        long remaining = (long) Math.ceil((nanos - now().nanos()) / rate);
        eventQueue.schedule(
                remaining,
                () -> execute(() -> {
                    if (cancelled[0]) {
                        return;
                    }
                    if (now().nanos() < nanos) {
                        schedule(nanos, task, cancelled);
                    } else {
                        task.run();
                    }
                }));
    }
}
