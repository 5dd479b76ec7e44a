package io.coordination.lock;

import io.coordination.lock.Deadlock.Hold;
import io.coordination.lock.Deadlock.Wait;
import io.coordination.runtime.RunningBody;
import io.coordination.time.Alarm;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the threads of one manager that hold a lease while they block for another one, and breaks deadlocks among
 * them.
 *
 * <p>If every lease in a cycle is bound to its thread by a {@link LeaseFrame}, the cycle is broken as soon as its last
 * thread blocks. A lease handle without a frame may have been passed to another thread, so a cycle through such a
 * handle is broken only once all its waits are long, that is, have lasted 1.5 s.
 *
 * <p>Thread-safe. A registered thread cannot proceed while another thread is searching. This class's lock must be
 * acquired before the lock of a stripe, never after it.
 */
final class BlockedHolders implements LongWaits {

    private static final long LONG_WAIT = TimeUnit.MILLISECONDS.toNanos(1500);

    private final TimeSource time;
    private final Function<Resource, @Nullable Grant> grants;
    private final Alarm alarm;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    private final ReentrantLock lock = new ReentrantLock();
    private final Map<Thread, BlockedThread> byThread = new HashMap<>();
    private final Map<Wait, BlockedThread> shortWaits = new LinkedHashMap<>();
    private final Map<Wait, BlockedThread> longWaits = new LinkedHashMap<>();
    private long nextWaitNumber;

    /** The registration of a blocked thread, which that thread must close. */
    final class BlockedThread implements AutoCloseable {
        private final Thread thread = RunningBody.thread();
        private final long longWaitAt = time.nanos() + LONG_WAIT;
        private final Wait wait;
        private final Waiter waiter;
        private final Consumer<Refusal> refuse;

        private BlockedThread(Wait wait, Waiter waiter, Consumer<Refusal> refuse) {
            this.wait = wait;
            this.waiter = waiter;
            this.refuse = refuse;
        }

        @Override
        public void close() {
            boolean unused = locked(() -> remove(this));
        }
    }

    /**
     * Creates the tracker.
     *
     * @param grants returns the current grant of a resource in this manager
     */
    BlockedHolders(TimeSource time, Scheduler scheduler, Function<Resource, @Nullable Grant> grants) {
        this.time = time;
        this.grants = grants;
        this.alarm = new Alarm(scheduler, this::checkLongWaits);
    }

    /**
     * Registers the calling thread, which is about to block. If this closes a cycle, one wait in the cycle is aborted.
     *
     * @param waiter provides the caller and the deadline, and is done when the wait has ended
     * @param wanted the wait ends when the thread acquires any one of these resources
     * @param refuse aborts the wait unless it has already ended; called at most once, on any thread
     */
    BlockedThread add(Waiter waiter, List<Resource> wanted, Consumer<Refusal> refuse) {
        long deadline = waiter.since.micros() + waiter.options.waitNanos() / 1000;
        List<Runnable> refusals = new ArrayList<>();
        BlockedThread added = locked(() -> {
            BlockedThread blocked =
                    new BlockedThread(new Wait(waiter.holder, nextWaitNumber++, deadline, wanted), waiter, refuse);
            byThread.put(blocked.thread, blocked);
            shortWaits.put(blocked.wait, blocked);
            breakDeadlocks(List.of(blocked.wait), this::holdsInFrames, 1, refusals);
            return blocked;
        });
        refusals.forEach(Runnable::run);
        alarm.ringNoLaterThan(added.longWaitAt);
        return added;
    }

    void close() {
        alarm.close();
    }

    @Override
    public void onLongWait(Runnable listener) {
        listeners.add(listener);
    }

    @Override
    public List<Wait> all() {
        return locked(() -> List.copyOf(longWaits.keySet()));
    }

    @Override
    public List<Hold> holdsOf(Resource resource) {
        return locked(() -> longWaits.isEmpty() ? List.of() : longHolds(resource));
    }

    @Override
    public void refuseVictim(Deadlock deadlock) {
        locked(() -> takeVictim(deadlock)).run();
    }

    private long checkLongWaits() {
        List<Wait> newLongWaits = new ArrayList<>();
        List<Runnable> refusals = new ArrayList<>();
        long next = locked(() -> {
            long due = moveLongWaits(newLongWaits);
            // A thread may wait for its own earlier handle, which another thread closes
            breakDeadlocks(newLongWaits, this::longHolds, 2, refusals);
            return due;
        });
        refusals.forEach(Runnable::run);
        if (!newLongWaits.isEmpty()) {
            listeners.forEach(Runnable::run);
        }
        return next;
    }

    /**
     * Moves the waits that have become long to {@code longWaits}, and adds them to the given list. Returns the time at
     * which the next wait becomes long.
     */
    private long moveLongWaits(List<Wait> moved) {
        long now = time.nanos();
        for (var element = shortWaits.values().iterator(); element.hasNext(); ) {
            BlockedThread blocked = element.next();
            if (blocked.longWaitAt > now) {
                return blocked.longWaitAt;
            }
            element.remove();
            longWaits.put(blocked.wait, blocked);
            moved.add(blocked.wait);
        }
        return Alarm.NEVER;
    }

    private void breakDeadlocks(
            List<Wait> from, Function<Resource, List<Hold>> holdsOf, int minThreads, List<Runnable> refusals) {
        List<Deadlock> found;
        // Search again, because a lease with several holders can be part of several cycles
        do {
            found = DeadlockSearch.from(from, holdsOf).stream()
                    .filter(element -> element.holds().stream()
                                    .map(Hold::holder)
                                    .distinct()
                                    .count()
                            >= minThreads)
                    .toList();
            for (Deadlock deadlock : found) {
                // Leases and waits can end during a search. If all of them still exist, they existed at the same time.
                if (deadlock.holds().stream()
                        .allMatch(hold -> holdsOf.apply(hold.resource()).contains(hold))) {
                    refusals.add(takeVictim(deadlock));
                }
            }
        } while (!found.isEmpty());
    }

    /**
     * Removes the victim, so that later searches do not see it. Returns the action that aborts its wait, which must run
     * outside the lock.
     */
    private Runnable takeVictim(Deadlock deadlock) {
        BlockedThread victim = shortWaits.getOrDefault(deadlock.victim(), longWaits.get(deadlock.victim()));
        return victim != null && remove(victim) ? () -> victim.refuse.accept(Refusal.deadlocked(deadlock)) : () -> {};
    }

    private boolean remove(BlockedThread blocked) {
        byThread.remove(blocked.thread, blocked);
        return shortWaits.remove(blocked.wait) != null || longWaits.remove(blocked.wait) != null;
    }

    private List<Hold> holdsInFrames(Resource resource) {
        Grant grant = validGrant(resource);
        return grant == null ? List.of() : holds(resource, grant.frames().holders());
    }

    private List<Hold> longHolds(Resource resource) {
        Grant grant = validGrant(resource);
        if (grant == null) {
            return List.of();
        }
        List<Thread> threads = grant.isFrameless
                ? List.of(Objects.requireNonNull(grant.waiter.thread))
                : grant.frames().holders();
        return holds(resource, threads).stream()
                .filter(hold -> longWaits.containsKey(hold.holder()))
                .toList();
    }

    private @Nullable Grant validGrant(Resource resource) {
        Grant grant = grants.apply(resource);
        return grant == null || grant.hasEnded() || grant.tenure.isExpired(time.now()) ? null : grant;
    }

    private List<Hold> holds(Resource resource, List<Thread> threads) {
        List<Hold> holds = new ArrayList<>(1);
        for (Thread thread : threads) {
            BlockedThread blocked = byThread.get(thread);
            if (blocked != null && !blocked.waiter.isDone()) {
                holds.add(new Hold(resource, blocked.wait));
            }
        }
        return holds;
    }

    private <T> T locked(Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }
}
