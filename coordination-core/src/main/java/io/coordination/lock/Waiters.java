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
    private long earliestEnd = Long.MAX_VALUE;

    void add(Waiter waiter) {
        long end = waiter.waitEnds();
        earliestEnd = queue.isEmpty() ? end : Math.min(earliestEnd, end);
        queue.add(waiter);
    }

    /** Reports that a waiter is waiting, at most once per waiter. */
    static void tell(Waiter waiter, Queue<Effect> effects) {
        if (!waiter.told) {
            waiter.told = true;
            effects.add(new Effect.Waiting(waiter));
        }
    }

    void tellAll(Queue<Effect> effects) {
        queue.forEach(waiter -> tell(waiter, effects));
    }

    List<Waiter> takeThoseOutOfTime(Moment now) {
        if (due() > now.nanos()) {
            return List.of();
        }
        List<Waiter> taken = take(waiter -> waiter.waitEnds() <= now.nanos());
        earliestEnd = queue.stream().mapToLong(Waiter::waitEnds).min().orElse(Long.MAX_VALUE);
        return taken;
    }

    long due() {
        return queue.isEmpty() ? Long.MAX_VALUE : earliestEnd;
    }

    List<Waiter> take(Predicate<Waiter> which) {
        List<Waiter> taken = new ArrayList<>();
        queue.removeIf(waiter -> which.test(waiter) && taken.add(waiter));
        return taken;
    }
}
