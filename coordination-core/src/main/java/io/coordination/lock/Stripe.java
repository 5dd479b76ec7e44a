package io.coordination.lock;

import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.Mutex;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import io.coordination.time.TimeSource;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * One partition of a lock manager's resources (lock striping), with the mutex that guards their state machines. A step,
 * which is one state transition, runs on the thread that delivers the event. The resulting effects are run by one of
 * those threads, after it has released the mutex.
 */
final class Stripe {

    private static final Logger log = SanitizingLogger.named("io.coordination.lock");

    private final TimeSource time;
    private final Tickets tickets;
    private final Consumer<Effect> effectRunner;
    private final Alarm alarm;
    private final LockCounters counters;

    private final Mutex lock = new Mutex();
    private final Map<Resource, Entry> entries = new HashMap<>();
    final TreeSet<Entry> timers = new TreeSet<>(
            Comparator.<Entry>comparingLong(entry -> entry.timer).thenComparingLong(entry -> entry.number));
    private long nextNumber;

    /** A resource that this process holds or waits for. */
    static final class Entry {

        final Resource resource;
        final long number;
        final ArrayDeque<Effect> effects = new ArrayDeque<>(4);
        final ResourceLock lock;

        /** Whether a thread is currently running the effects. */
        boolean draining;

        /**
         * The time at which this entry's timer fires, which orders it among the timers. It is never later than the
         * lock's due time; firing early costs only one extra check.
         */
        long timer = Alarm.NEVER;

        Entry(Resource resource, long number, Tickets tickets) {
            this.resource = resource;
            this.number = number;
            this.lock = new ResourceLock(resource, tickets, effects);
        }
    }

    Stripe(TimeSource time, Tickets tickets, Consumer<Effect> effectRunner, Alarm alarm, LockCounters counters) {
        this.time = time;
        this.tickets = tickets;

        this.effectRunner = effectRunner;
        this.alarm = alarm;
        this.counters = counters;
    }

    <T extends @Nullable Object> T step(Resource resource, BiFunction<ResourceLock, Moment, T> step) {
        Entry entry;
        T result;
        Effect first;
        lock.lock();
        try {
            entry = entries.get(resource);
            if (entry == null) {
                entry = new Entry(resource, nextNumber++, tickets);
                entries.put(resource, entry);
                counters.onResourceAdded();
            }
            result = step.apply(entry.lock, time.now());
            first = claimEffects(entry);
        } finally {
            lock.unlock();
        }
        drainEffects(entry, first);
        return result;
    }

    /** Runs a step that has no result. */
    void run(Resource resource, BiConsumer<ResourceLock, Moment> step) {
        step(resource, (resourceLock, now) -> {
            step.accept(resourceLock, now);
            return resourceLock;
        });
    }

    /** Runs the steps that are due, and returns when the next step is due. */
    long tick() {
        while (true) {
            Entry entry;
            Effect first;
            lock.lock();
            try {
                if (timers.isEmpty()) {
                    return Alarm.NEVER;
                }
                Moment now = time.now();
                entry = timers.first();
                if (entry.timer > now.nanos()) {
                    return entry.timer;
                }
                timers.remove(entry);
                entry.timer = Alarm.NEVER;
                entry.lock.tick(now);
                first = claimEffects(entry);
            } finally {
                lock.unlock();
            }
            drainEffects(entry, first);
        }
    }

    /** Runs a step for each resource. */
    void runAll(BiConsumer<ResourceLock, Moment> step) {
        lock.call(() -> List.copyOf(entries.keySet())).forEach(resource -> run(resource, step));
    }

    /** Applies a query to the lock of the resource. Returns null if this stripe has no lock for the resource. */
    <T> @Nullable T read(Resource resource, Function<ResourceLock, @Nullable T> query) {
        return lock.call(() -> {
            Entry entry = entries.get(resource);
            return entry == null ? null : query.apply(entry.lock);
        });
    }

    void forEach(BiConsumer<Resource, ResourceLock> action) {
        lock.run(() -> entries.forEach((resource, entry) -> action.accept(resource, entry.lock)));
    }

    /**
     * Claims the entry's effects for this thread and returns the first one; this thread must then run all remaining
     * effects. Returns null if there is none or another thread is running them.
     */
    private @Nullable Effect claimEffects(Entry entry) {
        if (entry.draining) {
            return null;
        }
        Effect first = entry.effects.poll();
        if (first == null) {
            updateTimerAndState(entry);
        } else {
            entry.draining = true;
        }
        return first;
    }

    private void drainEffects(Entry entry, @Nullable Effect first) {
        Effect effect = first;
        while (effect != null) {
            try {
                effectRunner.accept(effect);
            } catch (RuntimeException | Error ex) {
                log.error("{} failed. Later steps still run. Please report this as a bug.", effect, ex);
            }
            lock.lock();
            try {
                entry.draining = false;
                effect = claimEffects(entry);
            } finally {
                lock.unlock();
            }
        }
    }

    private void updateTimerAndState(Entry entry) {
        if (entry.lock.isIdle()) {
            entries.remove(entry.resource);
            timers.remove(entry);
            counters.onResourceRemoved();
            return;
        }
        long due = entry.lock.due();
        if (due < entry.timer) {
            if (entry.timer != Alarm.NEVER) {
                timers.remove(entry);
            }
            entry.timer = due;
            timers.add(entry);
            alarm.ringNoLaterThan(due);
        }
    }
}
