package io.coordination.lock;

import io.coordination.time.TimeSource;
import java.util.concurrent.TimeUnit;

/** Allows ten warnings in ten seconds. A stack trace for each of many leases would keep their renewals waiting. Safe for any thread. */
final class WarningLimit {

    private static final int WARNINGS = 10;
    private static final long PERIOD = TimeUnit.SECONDS.toNanos(10);

    private final TimeSource time;
    private long periodBegan;
    private int warnings;

    WarningLimit(TimeSource time) {
        this.time = time;
    }

    boolean isAllowed() {
        long now = time.nanos();
        synchronized (this) {
            if (warnings == 0 || now - periodBegan >= PERIOD) {
                periodBegan = now;
                warnings = 0;
            }
            return ++warnings <= WARNINGS;
        }
    }
}
