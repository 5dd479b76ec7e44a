package io.coordination.operation;

import io.coordination.time.Alarm;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Indexes all unfinished operations (each represented by a {@link Turn}) by id, queue position and expiry time, and
 * retains the ids of finished operations.
 */
final class OperationRegistry {

    private static final Comparator<Turn> BY_EXPIRY =
            Comparator.<Turn>comparingLong(turn -> turn.expiresAt).thenComparingLong(turn -> turn.sequence);

    private static final Comparator<Turn> BY_EVICTION = Comparator.<Turn, Priority>comparing(turn -> turn.priority)
            .thenComparingLong(turn -> turn.sequence)
            .reversed();

    record DroppedOperation(Turn turn, Completion ending) {}

    final TurnRules rules;
    final TurnQueue queue;
    final FinishedIdCache finishedIds;
    /** Operations that ended in the current step without having started. {@link OperationLifecycle#endStep} settles them. */
    final Queue<DroppedOperation> dropped = new ArrayDeque<>();

    final Map<String, Turn> active = new HashMap<>();
    private final TreeSet<Turn> expiring = new TreeSet<>(BY_EXPIRY);
    /** Queued operations in eviction order. */
    final TreeSet<Turn> evictable = new TreeSet<>(BY_EVICTION);

    private long sequence;
    int waitingCount;
    int queuedCount;

    OperationRegistry(TurnRules rules) {
        this.rules = rules;
        this.queue = new TurnQueue(rules::compare);
        this.finishedIds = new FinishedIdCache(rules.maxRetainedIds(), rules.retentionNanos());
    }

    /** Returns the unfinished operation with the given id, or null if there is none. */
    @Nullable
    Turn find(String id) {
        return active.get(id);
    }

    void register(Turn turn) {
        turn.sequence = ++sequence;
        active.put(turn.id, turn);
        waitingCount++;
        if (turn.expiresAt != Alarm.NEVER) {
            expiring.add(turn);
        }
    }

    void markNestedStarted(Turn turn) {
        turn.sequence = ++sequence;
        if (turn.isIdKnown) {
            active.put(turn.id, turn);
        }
    }

    void markStarted(Turn turn) {
        dequeue(turn);
        expiring.remove(turn);
    }

    void unregister(Turn turn, Completion ending) {
        if (active.remove(turn.id, turn)) {
            retainOutcome(turn, ending);
        }
    }

    /** Retains the outcome of a finished operation if its id was exposed, because later operations may depend on it. */
    void retainOutcome(Turn turn, Completion ending) {
        if (turn.isIdKnown) {
            finishedIds.add(turn.id, ending.outcome(), ending.endedAt());
        }
    }

    /** Queues an operation whose dependencies have all finished. */
    void enqueue(Turn turn) {
        if (turn.state == Turn.State.WAITING) {
            waitingCount--;
        }
        turn.state = Turn.State.QUEUED;
        queuedCount++;
        queue.add(turn);
        if (rules.evictsLowerPriority()) {
            evictable.add(turn);
        }
    }

    private void dequeue(Turn turn) {
        queuedCount--;
        queue.remove(turn);
        if (rules.evictsLowerPriority()) {
            evictable.remove(turn);
        }
    }

    /** Removes an operation that will never start. */
    void drop(Turn turn, Completion ending) {
        if (turn.state == Turn.State.QUEUED) {
            dequeue(turn);
        } else {
            waitingCount--;
        }
        turn.state = Turn.State.FINISHED;
        turn.clearPrerequisites();
        expiring.remove(turn);
        active.remove(turn.id, turn);
        retainOutcome(turn, ending);
        dropped.add(new DroppedOperation(turn, ending));
    }

    /** Raises the priority of an operation and its dependencies to that of a dependent operation. */
    void raisePriority(Turn turn, Priority priority) {
        Deque<Turn> remaining = new ArrayDeque<>();
        remaining.add(turn);
        while (!remaining.isEmpty()) {
            Turn next = remaining.poll();
            if (!next.isPending() || next.priority.compareTo(priority) <= 0) {
                continue;
            }
            if (next.state == Turn.State.QUEUED) {
                dequeue(next);
                next.priority = priority;
                enqueue(next);
            } else {
                next.priority = priority;
            }
            remaining.addAll(next.prerequisites);
        }
    }

    /** Returns the next operation that has timed out in the queue, or null if there is none. The caller must end it. */
    @Nullable
    Turn nextExpired(long now) {
        return expiring.isEmpty() || expiring.first().expiresAt > now ? null : expiring.first();
    }

    long nextExpiry() {
        return expiring.isEmpty() ? Alarm.NEVER : expiring.first().expiresAt;
    }

    /** Returns the operations that have not started, in execution order, with those that wait for dependencies last. */
    List<Turn> listUnstarted() {
        List<Turn> turns = new ArrayList<>(waitingCount + queuedCount);
        for (Turn turn : active.values()) {
            if (turn.isPending()) {
                turns.add(turn);
            }
        }
        turns.sort(Comparator.<Turn, Turn.State>comparing(turn -> turn.state)
                .reversed()
                .thenComparing(rules::compare));
        return turns;
    }

    int unstartedCount() {
        return waitingCount + queuedCount;
    }
}
