package io.coordination.causal;

import java.time.Duration;
import java.util.Objects;

/**
 * Options for publishing a message.
 *
 * @param guarantee the guarantee that holds when publishing completes
 * @param waitAtMost how long the caller waits if other instances are behind; with zero, the message is refused
 *     immediately in that case
 * @param confirmWithin how long other instances may take to confirm the guarantee; the message is still sent after
 *     that. If zero, an instance that is shutting down waits only 250 ms for delivery
 */
public record PublishOptions(Guarantee guarantee, Duration waitAtMost, Duration confirmWithin) {

    private static final PublishOptions DEFAULTS =
            new PublishOptions(Guarantee.ACCEPTED, Duration.ofSeconds(5), Duration.ofSeconds(30));

    public PublishOptions {
        Objects.requireNonNull(guarantee, "guarantee");
        requireNotNegative(waitAtMost, "waitAtMost");
        requireNotNegative(confirmWithin, "confirmWithin");
    }

    /** {@return the defaults: {@link Guarantee#ACCEPTED}, 5 s to wait for capacity, and 30 s for confirmation} */
    public static PublishOptions defaults() {
        return DEFAULTS;
    }

    public PublishOptions withGuarantee(Guarantee value) {
        return new PublishOptions(value, waitAtMost, confirmWithin);
    }

    public PublishOptions withWaitAtMost(Duration value) {
        return new PublishOptions(guarantee, value, confirmWithin);
    }

    public PublishOptions withConfirmWithin(Duration value) {
        return new PublishOptions(guarantee, waitAtMost, value);
    }

    private static void requireNotNegative(Duration value, String name) {
        if (Objects.requireNonNull(value, name).isNegative()) {
            throw new IllegalArgumentException(name + " must not be negative, but was " + value + ".");
        }
    }
}
