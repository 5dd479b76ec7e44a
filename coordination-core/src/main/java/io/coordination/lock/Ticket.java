package io.coordination.lock;

import io.coordination.ProcessId;
import java.util.Comparator;

/**
 * The position of an acquisition in the queue for a resource. Tickets are ordered by timestamp, then by process id. A
 * process never reuses a timestamp of its hybrid clock, so a ticket permanently identifies one acquisition.
 */
public record Ticket(long micros, ProcessId owner) implements Comparable<Ticket> {

    private static final Comparator<Ticket> ORDER =
            Comparator.comparingLong(Ticket::micros).thenComparing(Ticket::owner);

    @Override
    public int compareTo(Ticket other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return owner + "@" + micros;
    }
}
