package io.coordination.lock;

import io.coordination.time.TimeSource;
import java.util.concurrent.TimeUnit;

/**
 * Allows at most ten warnings per ten seconds, because logging a stack trace for each of many leases would delay their
 * renewals. Thread-safe.
 */
final class WarningRateLimiter {

    private static final int MAX_WARNINGS = 10;
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final TimeSource time;
    private long periodStart;
    private int warningCount;

    WarningRateLimiter(TimeSource time) {
        this.time = time;
    }

    boolean tryAcquire() {
        long now = time.nanos();
        synchronized (this) {
            if (warningCount == 0 || now - periodStart >= PERIOD_NANOS) {
                periodStart = now;
                warningCount = 0;
            }
            return ++warningCount <= MAX_WARNINGS;
        }
    }
}
