package io.coordination.lock;

import io.coordination.ProcessId;
import io.coordination.time.HybridClock;
import io.coordination.time.Moment;

/** Issues the {@linkplain Ticket tickets} of one process in strictly increasing order. */
record Tickets(ProcessId process, HybridClock clock) {

    Ticket next(Moment now) {
        return new Ticket(clock.next(now.micros()), process);
    }
}
