package io.coordination.runtime;

import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;

/**
 * Logs the failures of retried work. Isolated failures are normal, so a single warning is logged only when failures
 * persist. Thread-safe.
 */
public final class Outage {

    private static final long WARNING_DELAY = Duration.ofSeconds(3).toNanos();

    private final String work;
    private final String store;
    private final Logger log;
    private final AtomicLong warnAt = new AtomicLong(Alarm.NEVER);
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /**
     * Creates an instance for work that uses the database.
     *
     * @param work a description of the work, used as the subject of log messages
     */
    public Outage(String work) {
        this(work, "database", SanitizingLogger.named("io.coordination.durable"));
    }

    /** Creates an instance for work that uses a different kind of store and has its own logger. */
    public Outage(String work, String store, Logger log) {
        this.work = work;
        this.store = store;
        this.log = log;
    }

    public void failed(Throwable failure, long now) {
        if (warnAt.accumulateAndGet(now + WARNING_DELAY, Math::min) <= now && !hasWarned.getAndSet(true)) {
            log.warn("{} is waiting for the {} and will retry: {}", work, store, failure.toString());
        }
        log.debug("{} failed to use the {}", work, store, failure);
    }

    public void succeeded() {
        warnAt.set(Alarm.NEVER);
        if (hasWarned.getAndSet(false)) {
            log.info("{} has recovered.", work);
        }
    }
}
