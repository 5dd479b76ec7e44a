package io.coordination.time;

import java.util.concurrent.atomic.AtomicLong;

/**
 * A strictly increasing microsecond clock that follows the wall clock. It is used to order waiters and tokens.
 * Thread-safe.
 *
 * <p>Source: S. Kulkarni et al., "Logical Physical Clocks", OPODIS 2014, with the logical part folded into the
 * microseconds.
 */
public final class HybridClock {

    private final AtomicLong last = new AtomicLong();

    /**
     * {@return a value that is at least {@code wallMicros} and greater than every value returned or observed before}
     *
     * @param wallMicros the wall-clock time, in microseconds since 1970
     */
    public long next(long wallMicros) {
        return last.accumulateAndGet(wallMicros, (previous, wall) -> Math.max(previous + 1, wall));
    }

    /** Ensures that later values exceed {@code micros}, a value used by another clock. */
    public void observe(long micros) {
        last.accumulateAndGet(micros, Math::max);
    }
}
