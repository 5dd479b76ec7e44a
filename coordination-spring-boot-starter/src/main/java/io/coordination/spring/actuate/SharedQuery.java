package io.coordination.spring.actuate;

import io.coordination.runtime.Workers;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Reads the database or the store for a report. One query runs at a time, and concurrent callers share it. If it fails or takes more than 2 s, they get the
 * previous result with a problem. Safe for any thread.
 */
final class SharedQuery<T> {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /**
     * @param readAt when the source returned the value; null if it never has
     * @param problem why the value is not current; null if it is
     */
    record Reading<T>(
            T value, @Nullable Instant readAt, @Nullable String problem) {

        Reading<T> withProblem(String newProblem) {
            return new Reading<>(value, readAt, newProblem);
        }
    }

    private final String source;
    private final Supplier<T> query;
    private final TimeSource time;
    private final boolean hideData;
    private final Logger log;
    private final Executor thread = Workers.onDemand("coordination-report");
    private volatile Reading<T> latest;

    /** Completes with true if the running query ends in time. Null while no query runs. */
    private @Nullable CompletableFuture<Boolean> running;

    /**
     * @param source "database" or "store", for the problem
     * @param empty the value until the source has answered
     */
    SharedQuery(String source, Supplier<T> query, T empty, TimeSource time, boolean hideData, Logger log) {
        this.source = source;
        this.query = query;
        this.time = time;
        this.hideData = hideData;
        this.log = log;
        this.latest = new Reading<>(empty, null, null);
    }

    /** Blocks for 2 s at most. */
    Reading<T> read() {
        return runningQuery().join() ? latest : latest.withProblem(ReportText.timedOut(source, TIMEOUT));
    }

    private CompletableFuture<Boolean> runningQuery() {
        CompletableFuture<Boolean> inTime = new CompletableFuture<>();
        synchronized (this) {
            if (running != null) {
                return running;
            }
            running = inTime;
        }
        thread.execute(() -> {
            try {
                latest = new Reading<>(query.get(), Instant.EPOCH.plus(time.micros(), ChronoUnit.MICROS), null);
            } catch (RuntimeException failure) {
                log.debug("The {} could not be read for a report.", source, failure);
                latest = latest.withProblem(ReportText.failedCall(source, failure, hideData));
            } finally {
                synchronized (this) {
                    running = null;
                }
                inTime.complete(true);
            }
        });
        return inTime.completeOnTimeout(false, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
}
