package io.coordination.channel;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts link and message events since startup. Thread-safe. */
public final class ChannelCounts {

    private final Map<Enum<?>, LongAdder> counts = new ConcurrentHashMap<>();
    final LongAdder opened = new LongAdder();
    final LongAdder dialFailures = new LongAdder();

    ChannelCounts() {}

    /**
     * {@return the number of links, and of their underlying connections (pipes), that this instance has refused for the
     * given cause}
     */
    public long refused(Cause cause) {
        return counterFor(cause).sum();
    }

    /** {@return the number of messages in the given lane that were dropped because there was no link or no capacity} */
    public long dropped(Lane lane) {
        return counterFor(lane).sum();
    }

    /** {@return the number of links that were established} */
    public long opened() {
        return opened.sum();
    }

    /** {@return the number of failed attempts to dial another instance} */
    public long dialFailures() {
        return dialFailures.sum();
    }

    LongAdder counterFor(Enum<?> key) {
        return counts.computeIfAbsent(key, unused -> new LongAdder());
    }
}
