package io.coordination.causal;

import io.coordination.runtime.internal.Bounds;
import io.coordination.runtime.internal.ExponentialBackoff;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Options for delivering messages to a subscriber.
 *
 * @param concurrency the maximum number of independent messages that are handled concurrently; 1 for sequential
 *     handling
 * @param attempts the maximum number of delivery attempts before a message becomes a dead letter
 * @param firstBackoff the delay after the first failure, which doubles up to {@code longestBackoff}
 * @param longestBackoff the maximum delay
 * @param timeout how long a call may run before it is interrupted; dependent messages wait until it returns
 * @param inbox records the handled messages across restarts, or null to track them in memory
 */
public record SubscriberOptions(
        int concurrency,
        int attempts,
        Duration firstBackoff,
        Duration longestBackoff,
        Duration timeout,
        @Nullable Inbox inbox) {

    /**
     * The maximum value of {@link #concurrency}, that is, the maximum number of messages that a subscriber may handle
     * concurrently.
     */
    public static final int MOST_AT_ONCE = 1_024;

    private static final int MAXIMUM_DOUBLINGS = 20;

    private static final SubscriberOptions DEFAULTS =
            new SubscriberOptions(1, 5, Duration.ofMillis(100), Duration.ofSeconds(10), Duration.ofSeconds(30), null);

    public SubscriberOptions {
        Bounds.requireBetween("concurrency", concurrency, 1, MOST_AT_ONCE);
        Bounds.requirePositive("attempts", attempts);
        Bounds.requirePositive("firstBackoff", firstBackoff);
        Bounds.requirePositive("longestBackoff", longestBackoff);
        Bounds.requirePositive("timeout", timeout);
    }

    /**
     * {@return the defaults: sequential handling, 5 attempts of at most 30 s each, delays from 100 ms to 10 s, and no
     * inbox} No property changes them. To change one of the configured options, start from {@link CrossInstanceSynchronizer#optionsFor}.
     */
    public static SubscriberOptions defaults() {
        return DEFAULTS;
    }

    public SubscriberOptions withConcurrency(int value) {
        return new SubscriberOptions(value, attempts, firstBackoff, longestBackoff, timeout, inbox);
    }

    public SubscriberOptions withAttempts(int value) {
        return new SubscriberOptions(concurrency, value, firstBackoff, longestBackoff, timeout, inbox);
    }

    public SubscriberOptions withBackoff(Duration initial, Duration maximum) {
        return new SubscriberOptions(concurrency, attempts, initial, maximum, timeout, inbox);
    }

    public SubscriberOptions withTimeout(Duration value) {
        return new SubscriberOptions(concurrency, attempts, firstBackoff, longestBackoff, value, inbox);
    }

    public SubscriberOptions withInbox(Inbox value) {
        return new SubscriberOptions(concurrency, attempts, firstBackoff, longestBackoff, timeout, value);
    }

    /**
     * {@return the backoff delay before the next attempt}
     *
     * @param failures the number of failed attempts so far; must be at least 1
     */
    public Duration pauseAfter(int failures) {
        return ExponentialBackoff.delay(firstBackoff, Math.min(failures - 1, MAXIMUM_DOUBLINGS), longestBackoff);
    }
}
