package io.coordination.runtime.internal;

import java.time.Duration;

/** Doubles a delay up to a maximum, without an overflow. */
public final class ExponentialBackoff {

    private static final int MAX_DOUBLINGS = Long.SIZE - 2;

    private ExponentialBackoff() {}

    public static long nanos(long first, int doublings, long maximum) {
        return delay(Duration.ofNanos(first), doublings, Duration.ofNanos(maximum))
                .toNanos();
    }

    public static Duration delay(Duration first, int doublings, Duration maximum) {
        long factor = 1L << Math.clamp(doublings, 0, MAX_DOUBLINGS);
        return first.compareTo(maximum.dividedBy(factor)) > 0 ? maximum : first.multipliedBy(factor);
    }
}
