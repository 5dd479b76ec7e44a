package io.coordination.lock;

import io.coordination.lock.Deadlock.Hold;
import io.coordination.lock.Deadlock.Wait;
import io.coordination.lock.internal.FenceableLease;
import io.coordination.runtime.RunningBody;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.Mutex;
import io.coordination.runtime.internal.WarningLimit;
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
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Tracks the threads of one manager that hold a lease while they block for another one, and breaks deadlocks among
 * them.
 *
 * <p>If every lease in a cycle is bound to its thread by a {@link LeaseFrame}, the cycle is broken as soon as its last
 * thread blocks. Other cycles are searched once all their waits have lasted 1.5 s; these are called long waits. A lease
 * without a frame may have been passed to another thread, unless it is {@linkplain FenceableLease#confineToThread
 * confined}. So a cycle through it is only <em>suspected</em>, and is logged instead of broken.
 *
 * <p>Thread-safe. A registered thread cannot proceed while another thread is searching. This class's lock must be
 * acquired before the lock of a stripe, never after it.
 */
final class BlockedHolders implements LongWaits {

    private static final long LONG_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(1500);

    /** A certain deadlock between instances is broken before it has been reported this often as a suspected one. */
    private static final int REPORTS_BEFORE_WARNING = 4;

    private static final Logger log = SanitizingLogger.named("io.coordination.lock");

    private final LongWaits suspected = new SuspectedWaits();

    private final WarningLimit warnings = new WarningLimit();
    private final TimeSource time;
    private final Function<Resource, @Nullable Grant> grantLookup;
    private final Alarm alarm;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    private final Mutex lock = new Mutex();
    private final Map<Thread, BlockedThread> byThread = new HashMap<>();
    private final Map<Wait, BlockedThread> shortWaits = new LinkedHashMap<>();
    private final Map<Wait, BlockedThread> longWaits = new LinkedHashMap<>();
    private long nextWaitNumber;

    /** The registration of a blocked thread, which that thread must close. */
    final class BlockedThread implements AutoCloseable {
        private final Thread thread = RunningBody.thread();
        private final long longWaitAt = time.nanos() + LONG_WAIT_NANOS;
        private final Wait wait;
        private final Waiter waiter;
        private final Consumer<Refusal> refusalCallback;
        private int suspicions;

        private BlockedThread(Wait wait, Waiter waiter, Consumer<Refusal> refusalCallback) {
            this.wait = wait;
            this.waiter = waiter;
            this.refusalCallback = refusalCallback;
        }

        @Override
        public void close() {
            lock.run(() -> remove(this));
        }
    }

    /**
     * Creates the tracker.
     *
     * @param grantLookup returns the current grant of a resource in this manager
     */
    BlockedHolders(TimeSource time, Scheduler scheduler, Function<Resource, @Nullable Grant> grantLookup) {
        this.time = time;

        this.grantLookup = grantLookup;
        this.alarm = new Alarm(scheduler, this::checkLongWaits);
    }

    /**
     * Registers the calling thread, which is about to block. If this closes a cycle, one wait in the cycle is aborted.
     *
     * @param waiter provides the caller and the deadline, and is done when the wait has ended
     * @param wanted the wait ends when the thread acquires any one of these resources
     * @param refusalCallback aborts the wait unless it has already ended; called at most once, on any thread
     */
    BlockedThread add(Waiter waiter, List<Resource> wanted, Consumer<Refusal> refusalCallback) {
        long deadline = waiter.startedAt.micros() + waiter.options.waitNanos() / 1000;
        List<Runnable> refusals = new ArrayList<>();
        BlockedThread added = lock.call(() -> {
            BlockedThread blocked = new BlockedThread(
                    new Wait(waiter.holder, nextWaitNumber++, deadline, wanted), waiter, refusalCallback);
            byThread.put(blocked.thread, blocked);
            shortWaits.put(blocked.wait, blocked);
            breakDeadlocks(List.of(blocked.wait), this::findHoldsInFrames, 1, refusals);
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
    public LongWaits suspected() {
        return suspected;
    }

    @Override
    public void addListener(Runnable listener) {
        listeners.add(listener);
    }

    @Override
    public List<Wait> list() {
        return lock.call(() -> List.copyOf(longWaits.keySet()));
    }

    @Override
    public List<Hold> findHolds(Resource resource) {
        return lock.call(() -> longWaits.isEmpty() ? List.of() : findCertainHolds(resource));
    }

    @Override
    public void abortVictim(Deadlock deadlock) {
        lock.call(() -> removeVictim(deadlock)).run();
    }

    private long checkLongWaits() {
        List<Wait> newLongWaits = new ArrayList<>();
        List<Runnable> refusals = new ArrayList<>();
        long next = lock.call(() -> {
            long due = promoteLongWaits(newLongWaits);
            // Require at least two threads: a thread may wait for its own earlier handle, which another thread will
            // close
            breakDeadlocks(newLongWaits, this::findCertainHolds, 2, refusals);
            findDeadlocks(newLongWaits, this::findPossibleHolds, 2)
                    .forEach(deadlock -> refusals.add(() -> warn(deadlock)));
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
    private long promoteLongWaits(List<Wait> promoted) {
        long now = time.nanos();
        for (var iterator = shortWaits.values().iterator(); iterator.hasNext(); ) {
            BlockedThread blocked = iterator.next();
            if (blocked.longWaitAt > now) {
                return blocked.longWaitAt;
            }
            iterator.remove();
            longWaits.put(blocked.wait, blocked);
            promoted.add(blocked.wait);
        }
        return Alarm.NEVER;
    }

    private void breakDeadlocks(
            List<Wait> startWaits,
            Function<Resource, List<Hold>> holdsLookup,
            int minThreads,
            List<Runnable> refusals) {
        List<Deadlock> found;
        // Search again, because a lease with several holders can be part of several cycles
        do {
            found = findDeadlocks(startWaits, holdsLookup, minThreads);
            for (Deadlock deadlock : found) {
                // Leases and waits can end during a search. If all of them still exist, they existed at the same time.
                if (deadlock.holds().stream()
                        .allMatch(hold -> holdsLookup.apply(hold.resource()).contains(hold))) {
                    refusals.add(removeVictim(deadlock));
                }
            }
        } while (!found.isEmpty());
    }

    private static List<Deadlock> findDeadlocks(
            List<Wait> startWaits, Function<Resource, List<Hold>> holdsLookup, int minThreads) {
        return DeadlockSearch.findDeadlocks(startWaits, holdsLookup).stream()
                .filter(candidate ->
                        candidate.holds().stream().map(Hold::holder).distinct().count() >= minThreads)
                .toList();
    }

    private void warn(Deadlock deadlock) {
        log.atLevel(warnings.inBurst(time.nanos()) ? Level.WARN : Level.DEBUG)
                .log(
                        "These threads may be in a deadlock: {}. They keep waiting, because a lease from acquire may have been passed to another thread. If it has not, take the locks in one call or in the same order everywhere. With run, call or lease.enter(), such a deadlock is broken.",
                        deadlock);
    }

    /**
     * Removes the victim, so that later searches do not see it. Returns the action that aborts its wait, which must run
     * outside the lock.
     */
    private Runnable removeVictim(Deadlock deadlock) {
        BlockedThread victim = shortWaits.getOrDefault(deadlock.victim(), longWaits.get(deadlock.victim()));
        return victim != null && remove(victim)
                ? () -> victim.refusalCallback.accept(Refusal.deadlocked(deadlock))
                : () -> {};
    }

    private boolean remove(BlockedThread blocked) {
        byThread.remove(blocked.thread, blocked);
        return shortWaits.remove(blocked.wait) != null || longWaits.remove(blocked.wait) != null;
    }

    private List<Hold> findHoldsInFrames(Resource resource) {
        Grant grant = findValidGrant(resource);
        return grant == null
                ? List.of()
                : findBlockedHolds(resource, grant.frames().holders());
    }

    private List<Hold> findCertainHolds(Resource resource) {
        Grant grant = findValidGrant(resource);
        return grant == null || (grant.isWithoutFrame && !grant.isConfined)
                ? List.of()
                : findLongHolds(resource, grant);
    }

    private List<Hold> findPossibleHolds(Resource resource) {
        Grant grant = findValidGrant(resource);
        return grant == null ? List.of() : findLongHolds(resource, grant);
    }

    private List<Hold> findLongHolds(Resource resource, Grant grant) {
        List<Thread> threads = grant.isWithoutFrame
                ? List.of(Objects.requireNonNull(grant.waiter.thread))
                : grant.frames().holders();
        return findBlockedHolds(resource, threads).stream()
                .filter(hold -> longWaits.containsKey(hold.holder()))
                .toList();
    }

    private @Nullable Grant findValidGrant(Resource resource) {
        Grant grant = grantLookup.apply(resource);
        return grant == null || grant.hasEnded() || grant.storeLease.isExpired(time.now()) ? null : grant;
    }

    private List<Hold> findBlockedHolds(Resource resource, List<Thread> threads) {
        List<Hold> holds = new ArrayList<>(1);
        for (Thread thread : threads) {
            BlockedThread blocked = byThread.get(thread);
            if (blocked != null && !blocked.waiter.isDone()) {
                holds.add(new Hold(resource, blocked.wait));
            }
        }
        return holds;
    }

    private final class SuspectedWaits implements LongWaits {
        @Override
        public void addListener(Runnable listener) {
            listeners.add(listener);
        }

        @Override
        public List<Wait> list() {
            return BlockedHolders.this.list();
        }

        @Override
        public List<Hold> findHolds(Resource resource) {
            return lock.call(() -> longWaits.isEmpty() ? List.of() : findPossibleHolds(resource));
        }

        @Override
        public void abortVictim(Deadlock deadlock) {
            boolean isDue = lock.call(() -> {
                BlockedThread victim = longWaits.get(deadlock.victim());
                return victim != null && ++victim.suspicions == REPORTS_BEFORE_WARNING;
            });
            if (isDue) {
                warn(deadlock);
            }
        }
    }
}
