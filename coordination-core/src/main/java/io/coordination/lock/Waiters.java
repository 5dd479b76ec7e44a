package io.coordination.lock;

import io.coordination.time.Moment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Predicate;

/** The local waiters for one resource, in arrival order. */
final class Waiters {

    final ArrayDeque<Waiter> queue = new ArrayDeque<>(2);

    /** No waiter times out before this time, so a step need not scan all waiters. */
    private long earliestDeadline = Long.MAX_VALUE;

    void add(Waiter waiter) {
        long deadline = waiter.deadline();
        earliestDeadline = queue.isEmpty() ? deadline : Math.min(earliestDeadline, deadline);
        queue.add(waiter);
    }

    /** Reports that a waiter is waiting, at most once per waiter. */
    static void reportWaiting(Waiter waiter, Queue<Effect> effects) {
        if (!waiter.isReported) {
            waiter.isReported = true;
            effects.add(new Effect.Waiting(waiter));
        }
    }

    void reportAllWaiting(Queue<Effect> effects) {
        queue.forEach(waiter -> reportWaiting(waiter, effects));
    }

    List<Waiter> removeTimedOut(Moment now) {
        if (due() > now.nanos()) {
            return List.of();
        }
        List<Waiter> removed = removeMatching(waiter -> waiter.deadline() <= now.nanos());
        earliestDeadline = queue.stream().mapToLong(Waiter::deadline).min().orElse(Long.MAX_VALUE);
        return removed;
    }

    long due() {
        return queue.isEmpty() ? Long.MAX_VALUE : earliestDeadline;
    }

    List<Waiter> removeMatching(Predicate<Waiter> filter) {
        List<Waiter> removed = new ArrayList<>();
        queue.removeIf(waiter -> filter.test(waiter) && removed.add(waiter));
        return removed;
    }
}
