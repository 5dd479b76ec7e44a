package io.coordination.cache.internal;

import io.coordination.ProcessId;
import io.coordination.cache.internal.CacheMessage.Notice;
import io.coordination.time.Alarm;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the evictions of this process, and collects those of the others. Nothing is sent twice: a process that finds
 * a gap clears its caches. A pure state machine. Times are in nanoseconds.
 */
final class EvictionProtocol {

    private static final long HEARTBEAT_INTERVAL = Duration.ofSeconds(1).toNanos();

    /** Evictions that follow a notice within this time share the next one, so that a burst cannot flood the links. */
    private static final long BATCH_INTERVAL = Duration.ofMillis(10).toNanos();

    /** How long a starting process waits to hear the others. */
    private static final long JOIN_TIMEOUT = Duration.ofSeconds(2).toNanos();

    interface Effects {
        void broadcast(Notice notice);

        /** Reports that the wait for the confirmations of a notice has ended. */
        void confirmed(long sequence);

        /** From now on, no eviction is ignored. */
        void joined();

        /** Follows each check of the sources. The caller must then report the members again. */
        void checked();
    }

    private enum State {
        STOPPED,
        JOINING,
        JOINED
    }

    final EvictionSources sources;
    private final long settings;
    private final Effects effects;

    /** The deadlines of the notices that await confirmations, by their sequence numbers. */
    private final NavigableMap<Long, Long> unconfirmed = new TreeMap<>();

    private final Set<Evictions> blocked = new LinkedHashSet<>();
    private Evictions outgoing = new Evictions();
    private Evictions incoming = new Evictions(CacheChanges.MAX_KEYS);
    private State state = State.STOPPED;
    private @Nullable ProcessId self;
    private long sequence;
    private long joinDeadline;
    private long heartbeatAt;
    private long sentAt;
    private long sendAt = Alarm.NEVER;

    EvictionProtocol(long settings, Effects effects) {
        this.settings = settings;
        this.effects = effects;
        this.sources = new EvictionSources(settings, reason -> incoming.clear(Evictions.ALL, reason));
    }

    void start(ProcessId process, long now) {
        self = process;
        state = State.JOINING;
        joinDeadline = now + JOIN_TIMEOUT;
        heartbeatAt = now;
    }

    /**
     * Sends the remaining evictions, and returns the sequence number that is confirmed once they have arrived.
     *
     * @param isComplete whether no eviction can follow; if one can, the others treat the stop as a crash
     */
    long stop(boolean isComplete, long now) {
        long last = isComplete || !outgoing.isEmpty() ? sequence + 1 : sequence;
        unconfirmed.putIfAbsent(last, now + EvictionSources.TIMEOUT);
        send(takeOutgoing(), isComplete, now);
        state = State.STOPPED;
        return last;
    }

    /** Whether this process has stopped while others keep running. */
    boolean hasLeftOthers() {
        return state == State.STOPPED && self != null && !sources.isEmpty();
    }

    void publish(Evictions evictions) {
        outgoing.addAll(evictions);
        sendSoon();
        if (outgoing.isHalfFull() && evictions.hasValueHashes()) {
            // A warm-up must not become a clear
            sendAt = sentAt;
        }
    }

    /** Sends the published evictions at once, and returns the sequence number that is confirmed for them. */
    long requestConfirmation(long now) {
        sendAt = now;
        unconfirmed.putIfAbsent(sequence + 1, now + EvictionSources.TIMEOUT);
        return sequence + 1;
    }

    /** Lists the entries in every notice, so that a lost notice or a new process cannot leave them unblocked. */
    void block(Evictions entries) {
        blocked.add(entries);
    }

    void unblock(Evictions entries, long now) {
        blocked.remove(entries);
        sendAt = now;
    }

    void sendSoon() {
        sendAt = Math.min(sendAt, sentAt + BATCH_INTERVAL);
    }

    void onNotice(Notice notice, long now) {
        if (!sources.knows(notice.origin())) {
            sendSoon();
        }
        if (sources.onNotice(notice, now)) {
            incoming.addAll(notice.evictions());
        }
    }

    boolean hasJoined() {
        return state == State.JOINED;
    }

    boolean hasIncoming() {
        return !incoming.isEmpty();
    }

    /** Returns what this process must evict. */
    Evictions takeIncoming() {
        Evictions taken = incoming;
        incoming = new Evictions(CacheChanges.MAX_KEYS);
        return taken;
    }

    /** Must follow each other call. Returns the time at which it must be called again. */
    long advance(Moment moment) {
        long now = moment.nanos();
        if (state != State.STOPPED && now >= heartbeatAt) {
            heartbeatAt = now + HEARTBEAT_INTERVAL;
            sendAt = now;
            sources.check(moment);
            effects.checked();
        }
        if (state != State.JOINED) {
            // This process caches nothing yet
            incoming = new Evictions(CacheChanges.MAX_KEYS);
        }
        if (state == State.JOINING && (sources.areAllHeard() || now >= joinDeadline)) {
            state = State.JOINED;
            sendAt = now;
            effects.joined();
        }
        if (state != State.STOPPED && now >= sendAt) {
            // Evictions wait for the join, because each process that is not linked yet would find a gap
            send(state == State.JOINED ? takeOutgoing() : new Evictions(), false, now);
        }
        endWaitsForConfirmations(now);
        return state == State.STOPPED ? Alarm.NEVER : Math.min(sendAt, heartbeatAt);
    }

    private void endWaitsForConfirmations(long now) {
        while (!unconfirmed.isEmpty() && unconfirmed.firstKey() <= sequence) {
            // A process that has not heard this one by the deadline clears the caches itself
            if (!sources.haveConfirmed(unconfirmed.firstKey(), now)
                    && now < unconfirmed.firstEntry().getValue()) {
                return;
            }
            effects.confirmed(unconfirmed.pollFirstEntry().getKey());
        }
    }

    private Evictions takeOutgoing() {
        Evictions taken = outgoing;
        outgoing = new Evictions();
        return taken;
    }

    private void send(Evictions evictions, boolean isLast, long now) {
        if (isLast || !evictions.isEmpty()) {
            sequence++;
        }
        sentAt = now;
        sendAt = Alarm.NEVER;
        Evictions allBlocked = new Evictions();
        blocked.forEach(allBlocked::addAll);
        ProcessId origin = Objects.requireNonNull(self);
        effects.broadcast(
                new Notice(origin, settings, sequence, isLast, !unconfirmed.isEmpty(), evictions, allBlocked));
    }
}
