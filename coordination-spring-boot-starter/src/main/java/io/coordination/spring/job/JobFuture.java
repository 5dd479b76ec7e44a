package io.coordination.spring.job;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The future that represents a job's schedule to Spring. It completes only through cancellation, which does not
 * interrupt a run.
 */
final class JobFuture extends CompletableFuture<Object> implements ScheduledFuture<Object> {

    private final Supplier<Optional<Instant>> nextRun;

    JobFuture(Supplier<Optional<Instant>> nextRun) {
        this.nextRun = nextRun;
    }

    @Override
    public long getDelay(TimeUnit unit) {
        return nextRun.get()
                .map(next -> unit.convert(Duration.between(Instant.now(), next)))
                .orElse(0L);
    }

    @Override
    public int compareTo(Delayed other) {
        return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
    }
}
