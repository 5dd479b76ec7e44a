package io.coordination.peer;

import io.coordination.lock.Resource;
import io.coordination.time.HybridClock;
import io.coordination.time.Moment;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Stamps and sends the requests of all claims of one process. */
final class Requests {

    final Membership member;
    /** Null when the process may ask. */
    final Supplier<@Nullable String> whyNotAsking;
    /** Why voters do not listen to this process, in their own words, by node id. Forgotten when a voter listens again. */
    final Map<String, String> refusals = new TreeMap<>();

    /** Tells the lock manager that a resource is worth another look. */
    final Consumer<Resource> hints;

    final HybridClock clock;
    long lastStamp = Long.MIN_VALUE;

    Requests(Membership member, HybridClock clock, Supplier<@Nullable String> whyNotAsking, Consumer<Resource> hints) {
        this.member = member;
        this.clock = clock;
        this.whyNotAsking = whyNotAsking;
        this.hints = hints;
    }

    void send(String voter, PeerMessage message) {
        member.out().ask(voter, message);
    }

    /** Strictly rising; may run ahead of the clock by as many nanoseconds as there were stamps in one of its ticks. */
    Moment stamp(Moment now) {
        lastStamp = Math.max(lastStamp + 1, now.nanos());
        return new Moment(lastStamp, now.micros());
    }
}
