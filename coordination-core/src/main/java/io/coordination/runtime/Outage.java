package io.coordination.runtime;

import io.coordination.Internal;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;

/**
 * Logs the failures of retried work. Isolated failures are normal, so a single warning is logged only when failures
 * persist. Thread-safe.
 *
 * @hidden
 */
@Internal
public final class Outage {

    private static final long WARNING_DELAY_NANOS = Duration.ofSeconds(3).toNanos();

    private final String workDescription;
    private final String storeName;
    private final Logger log;
    private final AtomicLong warnAt = new AtomicLong(Alarm.NEVER);
    private final WarningLimit warning = new WarningLimit();

    /**
     * Creates an instance for work that uses the database.
     *
     * @param workDescription a description of the work, used as the subject of log messages
     */
    public Outage(String workDescription) {
        this(workDescription, "database", SanitizingLogger.named("io.coordination.durable"));
    }

    /** Creates an instance for work that uses a different kind of store and has its own logger. */
    public Outage(String workDescription, String storeName, Logger log) {
        this.workDescription = workDescription;
        this.storeName = storeName;
        this.log = log;
    }

    public void onFailure(Throwable failure, long now) {
        if (warnAt.accumulateAndGet(now + WARNING_DELAY_NANOS, Math::min) <= now && warning.once()) {
            log.warn("{} is waiting for the {} and will retry: {}", workDescription, storeName, failure.toString());
        }
        log.debug("{} failed to use the {}", workDescription, storeName, failure);
    }

    public void onSuccess() {
        warnAt.set(Alarm.NEVER);
        if (warning.reset()) {
            log.info("{} has recovered.", workDescription);
        }
    }
}
