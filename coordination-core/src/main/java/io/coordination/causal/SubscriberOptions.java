package io.coordination.causal;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How a subscriber is given its messages.
 *
 * @param concurrency how many messages it handles at once, of those that do not depend on each other; 1 for one after another
 * @param attempts how often a message is given to a handler that fails, before it becomes a dead letter
 * @param firstBackoff the pause after the first failure; doubles up to {@code longestBackoff}
 * @param longestBackoff the longest pause
 * @param timeout how long a call may take before it is interrupted; messages that depend on it wait until it returns
 * @param inbox records across restarts which messages it has handled; null to do so in memory
 */
public record SubscriberOptions(
        int concurrency,
        int attempts,
        Duration firstBackoff,
        Duration longestBackoff,
        Duration timeout,
        @Nullable Inbox inbox) {

    /** The highest {@link #concurrency}. */
    public static final int MOST_AT_ONCE = 1_024;

    private static final int MAXIMUM_DOUBLINGS = 20;

    private static final SubscriberOptions DEFAULTS =
            new SubscriberOptions(1, 5, Duration.ofMillis(100), Duration.ofSeconds(10), Duration.ofSeconds(30), null);

    public SubscriberOptions {
        if (concurrency < 1 || concurrency > MOST_AT_ONCE) {
            throw new IllegalArgumentException(
                    "concurrency is from 1 to " + MOST_AT_ONCE + ", but was " + concurrency + ".");
        }
        if (attempts < 1) {
            throw new IllegalArgumentException("attempts is at least 1, but was " + attempts + ".");
        }
        requirePositive(firstBackoff, "firstBackoff");
        requirePositive(longestBackoff, "longestBackoff");
        requirePositive(timeout, "timeout");
    }

    /** {@return the defaults: one at a time, 5 attempts with pauses from 100 ms to 10 s, each of at most 30 s, kept in memory} */
    public static SubscriberOptions defaults() {
        return DEFAULTS;
    }

    public SubscriberOptions withConcurrency(int value) {
        return new SubscriberOptions(value, attempts, firstBackoff, longestBackoff, timeout, inbox);
    }

    public SubscriberOptions withAttempts(int value) {
        return new SubscriberOptions(concurrency, value, firstBackoff, longestBackoff, timeout, inbox);
    }

    public SubscriberOptions withBackoff(Duration first, Duration longest) {
        return new SubscriberOptions(concurrency, attempts, first, longest, timeout, inbox);
    }

    public SubscriberOptions withTimeout(Duration value) {
        return new SubscriberOptions(concurrency, attempts, firstBackoff, longestBackoff, value, inbox);
    }

    public SubscriberOptions withInbox(Inbox value) {
        return new SubscriberOptions(concurrency, attempts, firstBackoff, longestBackoff, timeout, value);
    }

    /** {@return the pause before the next attempt} The number of failures is at least 1. */
    public Duration pauseAfter(int failures) {
        long doubled = 1L << Math.min(failures - 1, MAXIMUM_DOUBLINGS);
        return firstBackoff.compareTo(longestBackoff.dividedBy(doubled)) > 0
                ? longestBackoff
                : firstBackoff.multipliedBy(doubled);
    }

    private static void requirePositive(Duration value, String name) {
        if (Objects.requireNonNull(value, name).isNegative() || value.isZero()) {
            throw new IllegalArgumentException(name + " is above zero, but was " + value + ".");
        }
    }
}
