package io.coordination.timer.internal;

import io.coordination.ProcessId;
import io.coordination.durable.internal.TimerTopics;
import io.coordination.runtime.SerialTask;
import io.coordination.runtime.Workers;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sets and fires the timers on this instance. It sends no statement until this or another instance uses timers.
 * Thread-safe.
 */
public final class TimerService {

    public final TimerStore store;
    public final TimerTopics topics;
    public final TimerCount count;

    private final ProcessId self;
    private final TimeSource time;
    private final SerialTask task;
    private final CompletableFuture<Boolean> active = new CompletableFuture<>();

    /** Guarded by itself. */
    private final TimerSchedule schedule = new TimerSchedule();

    /** Whether the database is known to have the record of {@link TimerStore#markInUse}. A failover may lose it. */
    private volatile boolean isMarked;

    private volatile Function<String, Consumer<Duration>> observers = topic -> lateness -> {};

    public TimerService(TimerStore store, TimerTopics topics, ProcessId self, TimeSource time, Scheduler scheduler) {
        this.store = store;
        this.topics = topics;
        this.count = new TimerCount(store, time);
        this.self = self;
        this.time = time;
        this.task = new SerialTask(
                "The firing of timers", this::fireDue, Workers.onDemand("coordination-timers"), time, scheduler);
        task.cancel();
    }

    public void start() {
        task.resume();
        store.watchMark(this::onHeartbeat);
        if (isActive()) {
            wake();
        }
    }

    /** The future completes when the timers that are firing have been committed. */
    public CompletableFuture<@Nullable Void> stop() {
        return task.stop();
    }

    /** Checks the tables, and makes all instances fire timers. Blocks on the first call. */
    public void activate() {
        if (!isMarked) {
            store.markInUse();
            isMarked = true;
            active.complete(true);
        }
    }

    public boolean isActive() {
        return active.isDone();
    }

    /** Runs the action now, or when the application begins to use timers. */
    public void whenActive(Runnable action) {
        var unused = active.thenRun(action);
    }

    /** Sets the source of each topic's observer, which gets the lateness of the timers that this instance fires. */
    public void observe(Function<String, Consumer<Duration>> value) {
        observers = value;
    }

    /** Returns how long the oldest pending timer has been due. Does not block. */
    public Duration overdue() {
        synchronized (schedule) {
            return schedule.overdue(time.nanos());
        }
    }

    public void set(TimerName name, DueTime due, Object payload, Map<String, String> headers) {
        topics.publisher().serialize(name.topic(), payload, headers, (body, allHeaders) -> {
            long dueAt = estimate(due);
            store.set(name, due, body, allHeaders);
            store.afterTransaction(dueAt, this::onSet);
            // Creates the meter, even if other instances fire all timers
            var unused = observers.apply(name.topic());
        });
    }

    private long estimate(DueTime due) {
        synchronized (schedule) {
            return due instanceof DueTime.After ? schedule.estimateNow(time.nanos()) + due.micros() : due.micros();
        }
    }

    /** Returns the timers with this id in any topic. */
    public List<StoredTimer> search(String id) {
        return TimerName.isValidId(id)
                ? store.find(topics.queryNames().stream()
                        .map(topic -> new TimerName(topic, id))
                        .toList())
                : List.of();
    }

    /** Fires a timer ahead of its time. Returns false if it has fired, or was cancelled or replaced. */
    public boolean fireNow(String handle) {
        boolean isDue = store.makeDue(handle);
        wake();
        return isDue;
    }

    /** Looks for due timers now. Does not block. */
    public void wake() {
        restartAtZero();
        task.request();
    }

    private void restartAtZero() {
        synchronized (schedule) {
            schedule.restartAtZero();
        }
    }

    private void onHeartbeat(boolean hasMark) {
        if (!hasMark) {
            isMarked = false;
        }
        if (hasMark || isActive()) {
            wake();
        }
    }

    private void onSet(long dueAt) {
        wakeAfter(() -> schedule.onSet(dueAt, time.nanos()));
    }

    private void wakeAfter(Supplier<@Nullable Duration> step) {
        Duration delay;
        synchronized (schedule) {
            delay = step.get();
        }
        if (delay != null) {
            task.requestAfter(delay);
        }
    }

    private void fireDue() {
        // An application that no longer uses timers may have dropped the table
        if (!isActive() && !store.exists()) {
            return;
        }
        activate();
        TimerStore.DueTimes times = readDueTimes();
        List<TimerTopics.FiredMessage> fired = times.first() <= times.now()
                ? store.fire(self, times.first(), topics.publisher()::needsBroadcast)
                : List.of();
        if (fired.isEmpty()) {
            wakeAfter(() -> schedule.nextDelay(time.nanos()));
        } else {
            topics.onFired(fired);
            fired.forEach(message -> observers.apply(message.row().topic()).accept(message.lateness()));
            task.request();
        }
    }

    private TimerStore.DueTimes readDueTimes() {
        long from;
        synchronized (schedule) {
            from = schedule.beginRead();
        }
        try {
            TimerStore.DueTimes times = store.readDueTimes(from);
            synchronized (schedule) {
                schedule.onRead(times, time.nanos());
            }
            return times;
        } catch (RuntimeException failure) {
            restartAtZero();
            throw failure;
        }
    }
}
