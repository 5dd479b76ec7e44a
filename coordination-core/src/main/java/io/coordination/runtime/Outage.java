package io.coordination.runtime;

import io.coordination.Internal;
import io.coordination.runtime.internal.OutageLog;
import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;

/**
 * Logs the failures of retried work. Isolated failures are normal, so only those that persist count as an outage.
 * Thread-safe.
 *
 * @hidden
 */
@Internal
public final class Outage {

    private static final long WARNING_DELAY_NANOS = Duration.ofSeconds(3).toNanos();

    private final String workDescription;
    private final String storeName;
    private final Logger log;
    private final AtomicLong failingSince = new AtomicLong(Alarm.NEVER);
    private volatile boolean isReported;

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
        long waited = now - failingSince.accumulateAndGet(now, Math::min);
        if (waited >= WARNING_DELAY_NANOS) {
            isReported = true;
            OutageLog.OF_PROCESS.onFailure(log, workDescription, storeName, waited, LogText.describe(failure));
        }
        log.debug("{} failed to use the {}", workDescription, storeName, failure);
    }

    public void onSuccess() {
        failingSince.set(Alarm.NEVER);
        if (isReported) {
            isReported = false;
            OutageLog.OF_PROCESS.onRecovery(log);
        }
    }
}
