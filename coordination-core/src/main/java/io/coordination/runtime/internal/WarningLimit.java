package io.coordination.runtime.internal;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** Lets a warning pass once, or once in an interval. Each key counts separately. Thread-safe. */
public final class WarningLimit {

    /** Keys may contain ids, so further keys get no warning. */
    private static final int MAX_KEYS = 1_000;

    private final Map<Object, Long> warnedAt = new ConcurrentHashMap<>();

    public boolean once() {
        return once("");
    }

    public boolean once(Object key) {
        return isUnused(key) && warnedAt.putIfAbsent(key, 0L) == null;
    }

    /** Whether {@link #once(Object)} would be true, for a caller whose own check is expensive. */
    public boolean isUnused(Object key) {
        return !warnedAt.containsKey(key) && warnedAt.size() < MAX_KEYS;
    }

    public boolean every(Duration interval, long nowNanos) {
        return every(interval, nowNanos, "");
    }

    public boolean every(Duration interval, long nowNanos, Object key) {
        Long last = warnedAt.get(key);
        return last == null
                ? isUnused(key) && warnedAt.putIfAbsent(key, nowNanos) == null
                : nowNanos - last >= interval.toNanos() && warnedAt.replace(key, last, nowNanos);
    }

    /** Lets at most ten warnings pass in ten seconds, because many stack traces would delay the work that logs them. */
    public boolean inBurst(long nowNanos) {
        return IntStream.range(0, 10).anyMatch(slot -> every(Duration.ofSeconds(10), nowNanos, slot));
    }

    /** Lets the warning without a key pass again, because its problem has ended. Returns whether it had passed. */
    public boolean reset() {
        return warnedAt.remove("") != null;
    }
}
