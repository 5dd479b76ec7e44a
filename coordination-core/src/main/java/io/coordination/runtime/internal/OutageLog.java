package io.coordination.runtime.internal;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/** Logs one beginning and one end for all the work that an outage holds up. Thread-safe. */
public final class OutageLog {

    /** All components of a process write to the same log. */
    public static final OutageLog OF_PROCESS = new OutageLog(System::nanoTime, Delays.after(Duration.ofSeconds(3)));

    private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);
    private static final int MAX_NAMES = 20;

    private final LongSupplier clock;
    private final Executor later;

    // Guarded by this object
    private final Set<String> affected = new LinkedHashSet<>();
    private int loggedNames;
    private long beganAt;
    private long loggedAt;
    private long failedAt;

    OutageLog(LongSupplier clock, Executor later) {
        this.clock = clock;
        this.later = later;
    }

    /** @param waitedNanos for how long the work has been failing */
    public synchronized void onFailure(Logger log, String work, String store, long waitedNanos, String cause) {
        long now = clock.getAsLong();
        // Work that is stopped during an outage never reports its end
        if (affected.isEmpty() || now - failedAt > MINUTE) {
            affected.clear();
            loggedNames = 1;
            beganAt = now - waitedNanos;
            loggedAt = now;
            log.warn("An outage has begun. {} is waiting for the {}, and will retry: {}", work, store, cause);
        }
        failedAt = now;
        if (affected.size() < MAX_NAMES) {
            affected.add(work);
        }
        if (affected.size() > loggedNames && now - loggedAt >= MINUTE) {
            loggedNames = affected.size();
            loggedAt = now;
            log.warn("The outage continues. Affected: {}. The last failure: {}", String.join("; ", affected), cause);
        }
    }

    /** Reports the success of work that had failed. The outage ends unless another failure follows soon. */
    public void onRecovery(Logger log) {
        long recoveredAt = clock.getAsLong();
        later.execute(() -> {
            synchronized (this) {
                if (!affected.isEmpty() && recoveredAt - failedAt >= 0) {
                    log.info(
                            "The outage has ended after {} s. Affected: {}.",
                            TimeUnit.NANOSECONDS.toSeconds(recoveredAt - beganAt),
                            String.join("; ", affected));
                    affected.clear();
                }
            }
        });
    }
}
