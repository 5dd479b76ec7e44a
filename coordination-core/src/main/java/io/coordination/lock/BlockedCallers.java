package io.coordination.lock;

import io.coordination.lock.internal.PoolGuard;
import io.coordination.lock.internal.Wait;
import io.coordination.time.Alarm;
import io.coordination.time.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The waits of the threads that keep a lease or a connection while they wait for a lock, for other instances. Thread-safe. */
final class BlockedCallers implements LongWaits {

    private static final long LONG_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(1500);

    private final LeaseHandle.ManagerContext manager;
    private final Alarm alarm;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final Map<Deadlock.Wait, LockWait> waits = new ConcurrentHashMap<>();

    BlockedCallers(LeaseHandle.ManagerContext manager, Scheduler scheduler) {
        this.manager = manager;
        this.alarm = new Alarm(scheduler, this::reportLongWaits);
    }

    void add(LockWait wait) {
        waits.put(wait.description, wait);
        alarm.ringNoLaterThan(longAt(wait));
    }

    void remove(LockWait wait) {
        waits.remove(wait.description);
    }

    private Optional<LockWait> findLong(Deadlock.Wait wait) {
        return Optional.ofNullable(waits.get(wait)).filter(this::isLong);
    }

    private boolean isLong(LockWait wait) {
        return longAt(wait) <= manager.time().nanos();
    }

    private static long longAt(LockWait wait) {
        return wait.waiter.startedAt.nanos() + LONG_WAIT_NANOS;
    }

    void close() {
        alarm.close();
    }

    /** While there are long waits, the listeners follow them by themselves. So this need not run for each wait. */
    private long reportLongWaits() {
        long now = manager.time().nanos();
        long next =
                waits.values().stream().mapToLong(BlockedCallers::longAt).min().orElse(Alarm.NEVER);
        if (next > now) {
            return next;
        }
        listeners.forEach(Runnable::run);
        return now + LONG_WAIT_NANOS / 3;
    }

    @Override
    public void addListener(Runnable listener) {
        listeners.add(listener);
    }

    @Override
    public List<Deadlock.Wait> list() {
        return waits.values().stream()
                .filter(this::isLong)
                .map(wait -> wait.description)
                .sorted(Deadlock.Wait.BY_DEADLINE)
                .toList();
    }

    @Override
    public List<Deadlock.Hold> findHolds(Resource resource) {
        return findBlockers(resource)
                .filter(this::isShared)
                .map(wait -> new Deadlock.Hold(resource, wait.description))
                .toList();
    }

    /** Other instances know only long waits for locks, so any other wait is followed to the waits of its blockers. */
    private Stream<Wait> findBlockers(Resource resource) {
        List<Wait> reached = new ArrayList<>(Wait.stalling(manager.findBlockers(resource, null)));
        for (int i = 0; i < reached.size(); i++) {
            Wait wait = reached.get(i);
            List<Resource> wanted = wait.description.wanted();
            if (!isShared(wait) && wanted.size() == 1) {
                Wait.stalling(wait.findBlockers(wanted.getFirst())).stream()
                        .filter(next -> !reached.contains(next))
                        .forEach(reached::add);
            }
        }
        return reached.stream();
    }

    private boolean isShared(Wait wait) {
        return findLong(wait.description).filter(edge -> !edge.isForTurn()).isPresent();
    }

    @Override
    public void abortVictim(Deadlock deadlock) {
        Stream<Wait> cycle = deadlock.holds().stream().flatMap(hold -> findBlockers(hold.resource()));
        findLong(deadlock.victim()).ifPresent(victim -> victim.abort(deadlock, PoolGuard.explain(victim, cycle)));
    }
}
