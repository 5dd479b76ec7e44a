package io.coordination.test.simulation;

import java.util.Comparator;
import java.util.PriorityQueue;

/** Future events, ordered by time. Events with the same time keep the order in which they were scheduled. */
final class EventQueue {

    private final PriorityQueue<ScheduledEvent> events = new PriorityQueue<>(
            Comparator.comparingLong(ScheduledEvent::at).thenComparingLong(ScheduledEvent::sequence));
    private long now;
    private long nextSequence;

    /** Returns the global simulation time in nanoseconds, which no simulated process can read. */
    long now() {
        return now;
    }

    void schedule(long nanos, Runnable action) {
        events.add(new ScheduledEvent(now + Math.max(0, nanos), nextSequence++, action));
    }

    /** Runs the next event unless it is later than {@code end}. Returns whether an event ran. */
    boolean runNext(long end) {
        ScheduledEvent next = events.peek();
        if (next == null || next.at > end) {
            now = Math.max(now, end);
            return false;
        }
        events.remove();
        now = next.at;
        next.action.run();
        return true;
    }

    private record ScheduledEvent(long at, long sequence, Runnable action) {}
}
