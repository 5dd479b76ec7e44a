package io.coordination.runtime.internal;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/** Logs one stack trace for each subject and cause, and then counts. Thread-safe. */
public final class FailureLog {

    private static final int MAX_SERIES = 1_000;
    private static final int MAX_CAUSES = 20;

    /** After this time without a failure, the next one gets a stack trace again. */
    private static final long QUIET_NANOS = TimeUnit.HOURS.toNanos(1);

    /** Leaves out the message, which often contains an id. */
    private record Kind(String subject, Class<?> rootCause, List<StackTraceElement> origin) {}

    private static final class Series {
        long failedAt;
        long unreported;
        String last = "";
    }

    private final Logger log;
    private final LongSupplier clock;
    private final Executor later;

    /** In the order of their last failures. Guarded by its monitor. */
    private final SequencedMap<Kind, Series> series = new LinkedHashMap<>(16, 0.75f, true);

    public FailureLog(Logger log) {
        this(log, System::nanoTime, Delays.after(Duration.ofSeconds(10)));
    }

    FailureLog(Logger log, LongSupplier clock, Executor later) {
        this.log = log;
        this.clock = clock;
        this.later = later;
    }

    /** Begins the entry for a failure. That of a repetition has the level {@code DEBUG}. */
    public LoggingEventBuilder at(Level level, String subject, Throwable failure) {
        return log.atLevel(isFirst(level, subject, failure) ? level : Level.DEBUG)
                .setCause(failure);
    }

    /**
     * Returns whether the caller must log the failure. If not, it is counted.
     *
     * @param subject names what is counted, such as "Failures of the job report"
     */
    public boolean isFirst(Level level, String subject, Throwable failure) {
        Throwable root = rootOf(failure);
        Kind kind = new Kind(
                subject,
                root.getClass(),
                Stream.of(root.getStackTrace()).limit(1).toList());
        String description = failure.toString();
        long now = clock.getAsLong();
        synchronized (series) {
            Series known = series.get(kind);
            boolean isFirst = known == null || now - known.failedAt >= QUIET_NANOS;
            Series current = series.computeIfAbsent(kind, key -> new Series());
            current.failedAt = now;
            if (!isFirst) {
                current.last = description;
                if (current.unreported++ == 0) {
                    later.execute(() -> report(level, subject, current));
                }
            } else if (series.size() > MAX_SERIES) {
                series.pollFirstEntry();
            }
            return isFirst;
        }
    }

    public static Throwable rootOf(Throwable failure) {
        Throwable root = failure;
        for (int depth = 0; depth < MAX_CAUSES && root.getCause() != null; depth++) {
            root = root.getCause();
        }
        return root;
    }

    private void report(Level level, String subject, Series due) {
        long count;
        String last;
        synchronized (series) {
            count = due.unreported;
            last = due.last;
            due.unreported = 0;
            due.last = "";
        }
        log.atLevel(level).log("{}: {} more with the same cause. The last one: {}", subject, count, last);
    }
}
