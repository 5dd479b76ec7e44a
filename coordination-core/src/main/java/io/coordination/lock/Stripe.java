package io.coordination.lock;

import io.coordination.runtime.BriefSpin;
import io.coordination.runtime.RunningBody;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import io.coordination.time.TimeSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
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

    /** The number of idle resources to keep, because recently used resources are likely to be used again. */
    static final int MAX_LINGERING = 8;

    private static final Logger log = SanitizingLogger.named("io.coordination.lock");

    private final TimeSource time;
    private final Tickets tickets;
    private final @Nullable FastPath fastPath;
    private final Consumer<Effect> effectRunner;
    private final Alarm alarm;
    private final LockCounters counters;

    private final ReentrantLock lock = new ReentrantLock();
    private final BooleanSupplier tryLock = lock::tryLock;
    private final Map<Resource, Entry> entries = new HashMap<>();
    private final ArrayDeque<Entry> lingering = new ArrayDeque<>();
    final TreeSet<Entry> timers = new TreeSet<>((first, second) -> first.timer != second.timer
            ? Long.compare(first.timer, second.timer)
            : Long.compare(first.number, second.number));
    private long nextNumber;

    /** A state transition that receives its argument as a parameter, which avoids allocating a lambda per call. */
    interface Step<A, T extends @Nullable Object> {
        T apply(ResourceLock lock, A argument, Moment now);
    }

    /** A resource that this process holds or waits for, or did so recently. */
    static final class Entry {

        final Resource resource;
        final long number;
        final ArrayDeque<Effect> effects = new ArrayDeque<>(4);
        final ResourceLock lock;

        /** Whether this process holds or waits for the resource. If not, the entry may be dropped at any time. */
        boolean active;

        boolean lingering;

        /** Whether a thread is currently running the effects. */
        boolean draining;

        /**
         * The time at which this entry's timer fires, which orders it among the timers. It is never later than the
         * lock's due time; firing early costs only one extra check.
         */
        long timer = Alarm.NEVER;

        Entry(Resource resource, long number, Tickets tickets, @Nullable FastPath fastPath) {
            this.resource = resource;
            this.number = number;
            this.lock = new ResourceLock(resource, tickets, fastPath, effects);
        }
    }

    Stripe(
            TimeSource time,
            Tickets tickets,
            @Nullable FastPath fastPath,
            Consumer<Effect> effectRunner,
            Alarm alarm,
            LockCounters counters) {
        this.time = time;
        this.tickets = tickets;
        this.fastPath = fastPath;
        this.effectRunner = effectRunner;
        this.alarm = alarm;
        this.counters = counters;
    }

    <T extends @Nullable Object> T step(Resource resource, BiFunction<ResourceLock, Moment, T> step) {
        return step(resource, step, (lock, function, now) -> function.apply(lock, now));
    }

    <A, T extends @Nullable Object> T step(Resource resource, A argument, Step<A, T> step) {
        Entry entry;
        T result;
        Effect first;
        acquireLock();
        try {
            entry = entries.get(resource);
            if (entry == null) {
                entry = new Entry(resource, nextNumber++, tickets, fastPath);
                entries.put(resource, entry);
            }
            if (!entry.active) {
                entry.active = true;
                counters.onResourceAdded();
            }
            result = step.apply(entry.lock, argument, time.now());
            first = claimEffects(entry);
        } finally {
            lock.unlock();
        }
        drainEffects(entry, first);
        return result;
    }

    /** Runs a step if this process holds or waits for the resource. */
    void stepIfPresent(Resource resource, BiConsumer<ResourceLock, Moment> step) {
        Entry entry;
        Effect first;
        acquireLock();
        try {
            entry = entries.get(resource);
            if (entry == null || !entry.active) {
                return;
            }
            step.accept(entry.lock, time.now());
            first = claimEffects(entry);
        } finally {
            lock.unlock();
        }
        drainEffects(entry, first);
    }

    /** Runs the steps that are due, and returns when the next step is due. */
    long tick() {
        while (true) {
            Entry entry;
            Effect first;
            acquireLock();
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

    void shutDown() {
        List<Resource> resources = new ArrayList<>();
        forEach((resource, resourceLock) -> resources.add(resource));
        resources.forEach(resource -> stepIfPresent(resource, ResourceLock::shutDown));
    }

    /**
     * Releases the leases of threads that have called {@link System#exit} within a {@link LeaseFrame}, because those
     * threads never resume. A lease without a frame is not released, because it may have been passed to another thread.
     */
    void releaseLeasesOfExitingThreads() {
        List<Grant> held = new ArrayList<>();
        forEach((resource, resourceLock) ->
                Optional.ofNullable(resourceLock.held()).ifPresent(held::add));
        for (Grant grant : held) {
            RunningBody work = grant.runningBody;
            if (work != null && work.isExiting()) {
                stepIfPresent(grant.waiter.resource, (resourceLock, now) -> resourceLock.onReleased(grant, now));
            }
        }
    }

    /** Applies a query to the lock of the resource. Returns null if this stripe has no lock for the resource. */
    <T> @Nullable T read(Resource resource, Function<ResourceLock, @Nullable T> query) {
        acquireLock();
        try {
            Entry entry = entries.get(resource);
            return entry == null ? null : query.apply(entry.lock);
        } finally {
            lock.unlock();
        }
    }

    void forEach(BiConsumer<Resource, ResourceLock> action) {
        acquireLock();
        try {
            entries.forEach((resource, entry) -> action.accept(resource, entry.lock));
        } finally {
            lock.unlock();
        }
    }

    /**
     * Acquires the mutex, spinning briefly first. Steps are short, so the mutex is usually free again before a thread
     * could be parked.
     */
    @SuppressWarnings("LockNotBeforeTry") // the try block is in the callers
    private void acquireLock() {
        if (!lock.tryLock() && !BriefSpin.until(tryLock)) {
            lock.lock();
        }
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
            acquireLock();
            try {
                effect = entry.effects.poll();
                if (effect == null) {
                    entry.draining = false;
                    updateTimerAndState(entry);
                }
            } finally {
                lock.unlock();
            }
        }
    }

    private void updateTimerAndState(Entry entry) {
        long due = entry.lock.due();
        if (due < entry.timer) {
            if (entry.timer != Alarm.NEVER) {
                timers.remove(entry);
            }
            entry.timer = due;
            timers.add(entry);
            alarm.ringNoLaterThan(due);
        }
        if (entry.active && entry.lock.isIdle()) {
            entry.active = false;
            retainIdleEntry(entry);
            counters.onResourceRemoved();
        }
    }

    private void retainIdleEntry(Entry idle) {
        if (!idle.lingering) {
            idle.lingering = true;
            lingering.add(idle);
        }
        if (lingering.size() > MAX_LINGERING) {
            Entry oldest = lingering.remove();
            oldest.lingering = false;
            if (!oldest.active) {
                entries.remove(oldest.resource);
                timers.remove(oldest);
                oldest.timer = Alarm.NEVER;
            }
        }
    }
}
