package io.coordination.journal;

import io.coordination.Internal;
import io.coordination.runtime.internal.Bounds;
import io.coordination.runtime.internal.ExponentialBackoff;
import java.time.Duration;

/**
 * The settings of durable operations.
 *
 * @param lease how long after its last renewal a process is considered dead; 100 ms to 1 hour
 * @param retention how long the result of an operation with an id is kept; at most 10 years
 * @param maximumSize the maximum size of the arguments and of the result, as JSON in UTF-8; at most 1 MB
 * @param recoveryConcurrency how many attempts an instance recovers concurrently
 * @param retryBackoff the delay before a failed rollback is retried, doubled after each further failure
 * @hidden
 */
@Internal
public record JournalSettings(
        Duration lease,
        Duration retention,
        int maximumSize,
        int recoveryConcurrency,
        Duration retryBackoff,
        Duration maximumRetryBackoff) {

    private static final int SIZE_LIMIT = 1 << 20;

    public JournalSettings {
        Bounds.requireBetween("The lease", lease, Duration.ofMillis(100), Duration.ofHours(1));
        Bounds.requireBetween("The retention", retention, Duration.ZERO, Duration.ofDays(3_650));
        Bounds.requireBetween("The maximum size in bytes", maximumSize, 1, SIZE_LIMIT);
        Bounds.requireBetween("The recovery concurrency", recoveryConcurrency, 1, 1_000);
        Bounds.requireBetween("The retry backoff", retryBackoff, Duration.ofMillis(1), Duration.ofDays(1));
        Bounds.requireBetween(
                "The maximum retry backoff", maximumRetryBackoff, Duration.ofMillis(1), Duration.ofDays(1));
    }

    Duration pollInterval() {
        return lease.dividedBy(10);
    }

    /** Returns the retry delay after the given number of failed rollbacks. */
    Duration backoff(int tries) {
        return ExponentialBackoff.delay(retryBackoff, tries - 1, maximumRetryBackoff);
    }
}
