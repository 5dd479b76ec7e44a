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
 * Indexes all unfinished operations by id, queue position and expiry time, and retains the ids of finished operations.
 */
final class OperationRegistry {

    private static final Comparator<Turn> BY_EXPIRY =
            Comparator.<Turn>comparingLong(turn -> turn.expiresAt).thenComparingLong(turn -> turn.sequence);

    private static final Comparator<Turn> BY_EVICTION = Comparator.<Turn, Priority>comparing(turn -> turn.priority)
            .thenComparingLong(turn -> turn.sequence)
            .reversed();

    record Dropped(Turn turn, Ending ending) {}

    final TurnRules rules;
    final TurnQueue queue;
    final EndedIds ended;
    /** Operations that ended in the current step without having started. {@link Lifecycle#endStep} settles them. */
    final Queue<Dropped> dropped = new ArrayDeque<>();

    final Map<String, Turn> active = new HashMap<>();
    private final TreeSet<Turn> expiring = new TreeSet<>(BY_EXPIRY);
    /** Queued operations in eviction order. */
    final TreeSet<Turn> evictable = new TreeSet<>(BY_EVICTION);

    private long sequence;
    int waiting;
    int queued;

    OperationRegistry(TurnRules rules) {
        this.rules = rules;
        this.queue = new TurnQueue(rules::compare);
        this.ended = new EndedIds(rules.maxRetainedIds(), rules.retentionNanos());
    }

    /** Returns the unfinished operation with the given id, or null if there is none. */
    @Nullable
    Turn find(String id) {
        return active.get(id);
    }

    void register(Turn turn) {
        turn.sequence = ++sequence;
        active.put(turn.id, turn);
        waiting++;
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

    void forget(Turn turn, Ending ending) {
        if (active.remove(turn.id, turn)) {
            remember(turn, ending);
        }
    }

    /** Retains the outcome of a finished operation if its id was exposed, because later operations may depend on it. */
    void remember(Turn turn, Ending ending) {
        if (turn.isIdKnown) {
            ended.add(turn.id, ending.outcome(), ending.at());
        }
    }

    /** Queues an operation whose dependencies have all finished. */
    void enqueue(Turn turn) {
        if (turn.state == Turn.State.WAITING) {
            waiting--;
        }
        turn.state = Turn.State.QUEUED;
        queued++;
        queue.add(turn);
        if (rules.evicts()) {
            evictable.add(turn);
        }
    }

    private void dequeue(Turn turn) {
        queued--;
        queue.remove(turn);
        if (rules.evicts()) {
            evictable.remove(turn);
        }
    }

    /** Removes an operation that will never start. */
    void drop(Turn turn, Ending ending) {
        if (turn.state == Turn.State.QUEUED) {
            dequeue(turn);
        } else {
            waiting--;
        }
        turn.state = Turn.State.FINISHED;
        turn.clearPrerequisites();
        expiring.remove(turn);
        active.remove(turn.id, turn);
        remember(turn, ending);
        dropped.add(new Dropped(turn, ending));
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
    List<Turn> unstarted() {
        List<Turn> turns = new ArrayList<>(waiting + queued);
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
        return waiting + queued;
    }
}
