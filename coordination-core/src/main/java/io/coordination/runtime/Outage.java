package io.coordination.runtime;

import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;

/** Logs the failures of work that is repeated: one warning when they have lasted, as single ones are usual. Safe for any thread. */
public final class Outage {

    private static final Logger log = SanitizingLogger.named("io.coordination.durable");
    private static final long TOLERATED = Duration.ofSeconds(3).toNanos();

    private final String work;
    private final AtomicLong warnAt = new AtomicLong(Alarm.NEVER);
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /** @param work the subject of a sentence */
    public Outage(String work) {
        this.work = work;
    }

    public void failed(Throwable failure, long now) {
        if (warnAt.accumulateAndGet(now + TOLERATED, Math::min) <= now && !hasWarned.getAndSet(true)) {
            log.warn("{} waits for the database, and tries again: {}", work, failure.toString());
        }
        log.debug("{} has failed to use the database", work, failure);
    }

    public void succeeded() {
        warnAt.set(Alarm.NEVER);
        if (hasWarned.getAndSet(false)) {
            log.info("{} works again.", work);
        }
    }
}
