package io.coordination.peer;

import io.coordination.lock.Resource;
import io.coordination.time.HybridClock;
import io.coordination.time.Moment;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Timestamps and sends the requests of all {@link Claim claims} (requested or held leases) of one process. */
final class RequestSender {

    final PeerContext context;
    /** Supplies the reason why this process may not send requests, or null if it may. */
    final Supplier<@Nullable String> blockedReason;
    /**
     * The reasons that voters gave for refusing this process, by node id. An entry is removed when the voter accepts
     * requests again.
     */
    final Map<String, String> refusals = new TreeMap<>();

    /** Notifies the lock manager that a resource may be available. */
    final Consumer<Resource> wakeUpListener;

    final HybridClock clock;
    long lastStamp = Long.MIN_VALUE;

    RequestSender(
            PeerContext context,
            HybridClock clock,
            Supplier<@Nullable String> blockedReason,
            Consumer<Resource> wakeUpListener) {
        this.context = context;
        this.clock = clock;
        this.blockedReason = blockedReason;
        this.wakeUpListener = wakeUpListener;
    }

    void send(String voter, PeerMessage message) {
        context.outbox().sendRequest(voter, message);
    }

    /**
     * Returns a strictly increasing request timestamp. It may run ahead of the clock by one nanosecond for each
     * timestamp issued within a single clock tick.
     */
    Moment nextStamp(Moment now) {
        lastStamp = Math.max(lastStamp + 1, now.nanos());
        return new Moment(lastStamp, now.micros());
    }
}
