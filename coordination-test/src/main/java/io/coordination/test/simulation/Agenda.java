package io.coordination.test.simulation;

import java.util.Comparator;
import java.util.PriorityQueue;

/** Future events, ordered by time. Events with the same time keep the order in which they were scheduled. */
final class Agenda {

    private final PriorityQueue<Planned> planned =
            new PriorityQueue<>(Comparator.comparingLong(Planned::at).thenComparingLong(Planned::number));
    private long now;
    private long numbers;

    /** Returns the true time in nanoseconds, which no simulated process can read. */
    long now() {
        return now;
    }

    void in(long nanos, Runnable action) {
        planned.add(new Planned(now + Math.max(0, nanos), numbers++, action));
    }

    /** Runs the next event unless it is later than {@code end}. Returns whether an event ran. */
    boolean next(long end) {
        Planned next = planned.peek();
        if (next == null || next.at > end) {
            now = Math.max(now, end);
            return false;
        }
        planned.remove();
        now = next.at;
        next.action.run();
        return true;
    }

    private record Planned(long at, long number, Runnable action) {}
}
