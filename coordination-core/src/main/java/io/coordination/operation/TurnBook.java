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

/** All operations that are not over: by id, by place in the queue, by time limit; and the ids of those that are over. */
final class TurnBook {

    private static final Comparator<Turn> BY_EXPIRY =
            Comparator.<Turn>comparingLong(turn -> turn.expiresAt).thenComparingLong(turn -> turn.sequence);

    private static final Comparator<Turn> BY_EVICTION = Comparator.<Turn, Priority>comparing(turn -> turn.priority)
            .thenComparingLong(turn -> turn.sequence)
            .reversed();

    record Dropped(Turn turn, Ending how) {}

    final TurnRules rules;
    final TurnQueue queue;
    final EndedIds ended;
    /** Operations whose turn never comes because of the current step. {@link Lifecycle#endStep} settles them. */
    final Queue<Dropped> dropped = new ArrayDeque<>();

    final Map<String, Turn> active = new HashMap<>();
    private final TreeSet<Turn> expiring = new TreeSet<>(BY_EXPIRY);
    /** Queued operations, the first to be evicted first. */
    final TreeSet<Turn> evictable = new TreeSet<>(BY_EVICTION);

    private long sequence;
    int waiting;
    int queued;

    TurnBook(TurnRules rules) {
        this.rules = rules;
        this.queue = new TurnQueue(rules::compare);
        this.ended = new EndedIds(rules.remembered(), rules.rememberNanos());
    }

    /** The operation with this id that is not over; null if there is none. */
    @Nullable
    Turn find(String id) {
        return active.get(id);
    }

    void enter(Turn turn) {
        turn.sequence = ++sequence;
        active.put(turn.id, turn);
        waiting++;
        if (turn.expiresAt != Alarm.NEVER) {
            expiring.add(turn);
        }
    }

    void beginsNested(Turn turn) {
        turn.sequence = ++sequence;
        if (turn.isIdKnown) {
            active.put(turn.id, turn);
        }
    }

    void begins(Turn turn) {
        dequeue(turn);
        expiring.remove(turn);
    }

    void forget(Turn turn, Ending how) {
        if (active.remove(turn.id, turn)) {
            remember(turn, how);
        }
    }

    /** Others may depend on an operation that is over, if its id is known. */
    void remember(Turn turn, Ending how) {
        if (turn.isIdKnown) {
            ended.add(turn.id, how.outcome(), how.at());
        }
    }

    /** All dependencies have ended. */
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

    /** The turn of an operation never comes. */
    void drop(Turn turn, Ending how) {
        if (turn.state == Turn.State.QUEUED) {
            dequeue(turn);
        } else {
            waiting--;
        }
        turn.state = Turn.State.OVER;
        turn.waitForNothing();
        expiring.remove(turn);
        active.remove(turn.id, turn);
        remember(turn, how);
        dropped.add(new Dropped(turn, how));
    }

    /** Raises the priority of an operation, and of its dependencies, to that of one that waits for it. */
    void lift(Turn turn, Priority to) {
        Deque<Turn> left = new ArrayDeque<>();
        left.add(turn);
        while (!left.isEmpty()) {
            Turn next = left.poll();
            if (!next.hasNotBegun() || next.priority.compareTo(to) <= 0) {
                continue;
            }
            if (next.state == Turn.State.QUEUED) {
                dequeue(next);
                next.priority = to;
                enqueue(next);
            } else {
                next.priority = to;
            }
            left.addAll(next.prerequisites);
        }
    }

    /** The next operation whose time in the queue is up; null if there is none. The caller has to end it. */
    @Nullable
    Turn nextExpired(long now) {
        return expiring.isEmpty() || expiring.first().expiresAt > now ? null : expiring.first();
    }

    long nextExpiry() {
        return expiring.isEmpty() ? Alarm.NEVER : expiring.first().expiresAt;
    }

    /** Operations that have not begun, in the order in which they would run; those that wait for dependencies last. */
    List<Turn> unbegun() {
        List<Turn> all = new ArrayList<>(waiting + queued);
        for (Turn turn : active.values()) {
            if (turn.hasNotBegun()) {
                all.add(turn);
            }
        }
        all.sort(Comparator.<Turn, Turn.State>comparing(turn -> turn.state)
                .reversed()
                .thenComparing(rules::compare));
        return all;
    }

    int unbegunCount() {
        return waiting + queued;
    }
}
