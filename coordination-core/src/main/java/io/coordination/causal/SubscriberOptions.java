package io.coordination.causal;

import io.coordination.Internal;
import io.coordination.runtime.internal.Bounds;
import io.coordination.runtime.internal.ExponentialBackoff;
import io.coordination.runtime.internal.OptionValues;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Options for delivering messages to a subscriber. Immutable; the {@code with...} methods return a copy. An option that
 * was not set takes the value that is configured for the topic.
 */
public final class SubscriberOptions {

    /** The maximum value of {@link #concurrency()}. */
    public static final int MOST_AT_ONCE = 1_024;

    private static final int MAXIMUM_DOUBLINGS = 20;

    private static final SubscriberOptions DEFAULTS = new SubscriberOptions(
            new SubscriberOptions(1, 25, Duration.ofMillis(100), Duration.ofSeconds(10), Duration.ofSeconds(30), null)
                    .values.asDefaults());

    private enum Option {
        CONCURRENCY,
        ATTEMPTS,
        FIRST_BACKOFF,
        LONGEST_BACKOFF,
        TIMEOUT,
        INBOX
    }

    private final OptionValues<Option> values;

    /** Creates options that set every value, so that no configured value applies. */
    public SubscriberOptions(
            int concurrency,
            int attempts,
            Duration firstBackoff,
            Duration longestBackoff,
            Duration timeout,
            @Nullable Inbox inbox) {
        this(OptionValues.empty(Option.class)
                .with(Option.CONCURRENCY, concurrency)
                .with(Option.ATTEMPTS, attempts)
                .with(Option.FIRST_BACKOFF, firstBackoff)
                .with(Option.LONGEST_BACKOFF, longestBackoff)
                .with(Option.TIMEOUT, timeout)
                .with(Option.INBOX, inbox));
    }

    private SubscriberOptions(OptionValues<Option> values) {
        this.values = values;
        Bounds.requireBetween("concurrency", concurrency(), 1, MOST_AT_ONCE);
        Bounds.requirePositive("attempts", attempts());
        Bounds.requirePositive("firstBackoff", firstBackoff());
        Bounds.requirePositive("longestBackoff", longestBackoff());
        Bounds.requirePositive("timeout", timeout());
    }

    /**
     * {@return options of which none is set} A synchronizer replaces their values by the configured ones, which
     * {@link CrossInstanceSynchronizer#optionsFor} returns.
     */
    public static SubscriberOptions defaults() {
        return DEFAULTS;
    }

    /** {@return the maximum number of independent messages that are handled concurrently} Default 1. */
    public int concurrency() {
        return (int) get(Option.CONCURRENCY);
    }

    /** {@return the maximum number of delivery attempts before a message becomes a dead letter} Default 25. */
    public int attempts() {
        return (int) get(Option.ATTEMPTS);
    }

    /**
     * {@return the delay after the first failure, which doubles up to {@link #longestBackoff()}} Default 100 ms.
     */
    public Duration firstBackoff() {
        return (Duration) get(Option.FIRST_BACKOFF);
    }

    /** {@return the maximum delay after a failure} Default 10 s. */
    public Duration longestBackoff() {
        return (Duration) get(Option.LONGEST_BACKOFF);
    }

    /**
     * {@return how long a call may run before it is interrupted} Dependent messages wait until it returns. Default 30
     * s.
     */
    public Duration timeout() {
        return (Duration) get(Option.TIMEOUT);
    }

    /**
     * {@return the record of handled messages that survives restarts} Null, the default, tracks them in memory.
     */
    public @Nullable Inbox inbox() {
        return (Inbox) values.get(Option.INBOX);
    }

    public SubscriberOptions withConcurrency(int value) {
        return new SubscriberOptions(values.with(Option.CONCURRENCY, value));
    }

    public SubscriberOptions withAttempts(int value) {
        return new SubscriberOptions(values.with(Option.ATTEMPTS, value));
    }

    public SubscriberOptions withBackoff(Duration initial, Duration maximum) {
        return new SubscriberOptions(values.with(Option.FIRST_BACKOFF, initial).with(Option.LONGEST_BACKOFF, maximum));
    }

    public SubscriberOptions withTimeout(Duration value) {
        return new SubscriberOptions(values.with(Option.TIMEOUT, value));
    }

    public SubscriberOptions withInbox(Inbox value) {
        return new SubscriberOptions(values.with(Option.INBOX, value));
    }

    /**
     * {@return the options that were set here, and the values of {@code fallback} for all others}
     *
     * @hidden
     */
    @Internal
    public SubscriberOptions orElse(SubscriberOptions fallback) {
        return values.isComplete() ? this : new SubscriberOptions(values.orElse(fallback.values));
    }

    /**
     * {@return these values as configured ones, which no other configuration replaces}
     *
     * @hidden
     */
    @Internal
    public SubscriberOptions asConfigured() {
        return new SubscriberOptions(values.asConfigured());
    }

    /**
     * {@return the backoff delay before the next attempt}
     *
     * @param failures the number of failed attempts so far; must be at least 1
     */
    public Duration pauseAfter(int failures) {
        return ExponentialBackoff.delay(firstBackoff(), Math.min(failures - 1, MAXIMUM_DOUBLINGS), longestBackoff());
    }

    private Object get(Option option) {
        return Objects.requireNonNull(values.get(option), option.name());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SubscriberOptions that && values.equals(that.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    @Override
    public String toString() {
        return "SubscriberOptions" + values;
    }
}
