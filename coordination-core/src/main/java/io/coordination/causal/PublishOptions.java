package io.coordination.causal;

import java.time.Duration;
import java.util.Objects;

/**
 * How a message is published.
 *
 * @param guarantee is true when publishing completes
 * @param waitAtMost how long the caller waits if others are behind; zero to be refused at once
 * @param confirmWithin how long others may take to confirm the guarantee; the message is still sent afterwards. With zero, a closing instance waits only 250 ms for its delivery
 */
public record PublishOptions(Guarantee guarantee, Duration waitAtMost, Duration confirmWithin) {

    private static final PublishOptions DEFAULTS =
            new PublishOptions(Guarantee.ACCEPTED, Duration.ofSeconds(5), Duration.ofSeconds(30));

    public PublishOptions {
        Objects.requireNonNull(guarantee, "guarantee");
        requireNotNegative(waitAtMost, "waitAtMost");
        requireNotNegative(confirmWithin, "confirmWithin");
    }

    /** {@return the defaults: accepted, 5 s for room, 30 s to confirm} */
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
            throw new IllegalArgumentException(name + " is not negative, but was " + value + ".");
        }
    }
}
