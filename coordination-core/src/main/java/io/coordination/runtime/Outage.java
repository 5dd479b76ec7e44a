package io.coordination.runtime;

import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;

/** Logs the failures of work that is repeated: one warning when they have lasted, as single ones are usual. Safe for any thread. */
public final class Outage {

    private static final long TOLERATED = Duration.ofSeconds(3).toNanos();

    private final String work;
    private final String store;
    private final Logger log;
    private final AtomicLong warnAt = new AtomicLong(Alarm.NEVER);
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /** @param work the subject of a sentence */
    public Outage(String work) {
        this(work, "database", SanitizingLogger.named("io.coordination.durable"));
    }

    /** For work that uses another kind of store, and has a logger of its own. */
    public Outage(String work, String store, Logger log) {
        this.work = work;
        this.store = store;
        this.log = log;
    }

    public void failed(Throwable failure, long now) {
        if (warnAt.accumulateAndGet(now + TOLERATED, Math::min) <= now && !hasWarned.getAndSet(true)) {
            log.warn("{} waits for the {}, and tries again: {}", work, store, failure.toString());
        }
        log.debug("{} has failed to use the {}", work, store, failure);
    }

    public void succeeded() {
        warnAt.set(Alarm.NEVER);
        if (hasWarned.getAndSet(false)) {
            log.info("{} works again.", work);
        }
    }
}
