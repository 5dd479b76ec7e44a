package io.coordination.peer;

import io.coordination.lock.Ticket;
import io.coordination.time.HybridClock;
import io.coordination.time.Moment;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Stamps and sends the requests of all claims of one process. */
final class Requests {

    final Membership member;
    /** Null when the process may ask. */
    final Supplier<@Nullable String> whyNotAsking;
    /** Why voters do not listen to this process, in their own words, by node id. */
    final Map<String, String> refusals;

    final HybridClock clock;
    long lastStamp = Long.MIN_VALUE;

    Requests(
            Membership member,
            HybridClock clock,
            Supplier<@Nullable String> whyNotAsking,
            Map<String, String> refusals) {
        this.member = member;
        this.clock = clock;
        this.whyNotAsking = whyNotAsking;
        this.refusals = refusals;
    }

    void send(String voter, PeerMessage message) {
        member.out().ask(voter, message);
    }

    /** Strictly rising; may run ahead of the clock by as many nanoseconds as there were stamps in one of its ticks. */
    Moment stamp(Moment now) {
        lastStamp = Math.max(lastStamp + 1, now.nanos());
        return new Moment(lastStamp, now.micros());
    }

    long nextBase(Ticket ticket, Moment now) {
        clock.observe(ticket.micros());
        return clock.next(now.micros());
    }
}
