package io.coordination.operation;

import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Frees the execution slots of operations that wait for their locks. Part of the {@link OperationLifecycle}.
 *
 * <p>An operation that gets its lock takes a slot at once, even above the limit. If it waited for one, it would hold a
 * lock that the operations in all slots may need.
 */
final class LockWaits {

    /** Longer than a round trip to the store, so that an operation with a free lock keeps its slot. */
    static final Duration THRESHOLD = Duration.ofMillis(100);

    private final OperationScheduler scheduler;
    private final int maxWithoutSlot;

    /** The time at which each operation gives up its slot, earliest first. */
    private final SequencedMap<OperationTask, Long> withSlot = new LinkedHashMap<>();

    private final Set<OperationTask> withoutSlot = new HashSet<>();

    /** @param maxWithoutSlot bounds the waiting threads */
    LockWaits(OperationScheduler scheduler, int maxWithoutSlot) {
        this.scheduler = scheduler;
        this.maxWithoutSlot = maxWithoutSlot;
    }

    void onStarted(OperationTask task, long now) {
        task.mayLoseSlot = task.hasSlot && task.operation.lock() != null;
        if (task.mayLoseSlot) {
            withSlot.put(task, now + THRESHOLD.toNanos());
        }
    }

    /** Returns the time at which {@link #freeSlots} can free the next slot. */
    long nextDue() {
        return withSlot.isEmpty() || withoutSlot.size() >= maxWithoutSlot
                ? Alarm.NEVER
                : withSlot.firstEntry().getValue();
    }

    void freeSlots(long now) {
        while (nextDue() <= now) {
            OperationTask task = withSlot.pollFirstEntry().getKey();
            withoutSlot.add(task);
            scheduler.releaseSlot(task);
        }
    }

    void onLockAcquired(OperationTask task) {
        if (withoutSlot.contains(task)) {
            scheduler.occupySlot(task);
        }
        onWaitEnded(task);
    }

    void onWaitEnded(OperationTask task) {
        if (task.mayLoseSlot) {
            task.mayLoseSlot = false;
            withSlot.remove(task);
            withoutSlot.remove(task);
        }
    }
}
