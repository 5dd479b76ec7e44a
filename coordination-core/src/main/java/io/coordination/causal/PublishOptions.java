package io.coordination.causal;

import io.coordination.runtime.internal.Bounds;
import io.coordination.work.internal.Headers;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;

/**
 * Options for publishing a message.
 *
 * @param guarantee the guarantee that holds when publishing completes
 * @param waitAtMost how long the caller waits if other instances are behind; with zero, the message is refused
 *     immediately in that case
 * @param confirmWithin how long other instances may take to confirm the guarantee; the message is still sent after
 *     that. If zero, an instance that is shutting down waits only 250 ms for delivery
 * @param headers text that travels with the message; see {@link #withHeader}
 */
public record PublishOptions(
        Guarantee guarantee, Duration waitAtMost, Duration confirmWithin, Map<String, String> headers) {

    private static final PublishOptions DEFAULTS =
            new PublishOptions(Guarantee.ACCEPTED, Duration.ofSeconds(5), Duration.ofSeconds(30));

    public PublishOptions {
        Objects.requireNonNull(guarantee, "guarantee");
        Bounds.requireNotNegative("waitAtMost", waitAtMost);
        Bounds.requireNotNegative("confirmWithin", confirmWithin);
        headers = Headers.of(headers);
    }

    /** Creates options without headers. */
    public PublishOptions(Guarantee guarantee, Duration waitAtMost, Duration confirmWithin) {
        this(guarantee, waitAtMost, confirmWithin, Headers.NONE);
    }

    /** {@return the defaults: {@link Guarantee#ACCEPTED}, 5 s to wait for capacity, and 30 s for confirmation} */
    public static PublishOptions defaults() {
        return DEFAULTS;
    }

    public PublishOptions withGuarantee(Guarantee value) {
        return new PublishOptions(value, waitAtMost, confirmWithin, headers);
    }

    public PublishOptions withWaitAtMost(Duration value) {
        return new PublishOptions(guarantee, value, confirmWithin, headers);
    }

    public PublishOptions withConfirmWithin(Duration value) {
        return new PublishOptions(guarantee, waitAtMost, value, headers);
    }

    /**
     * {@return a copy with a header, which listeners find in {@link ReceivedMessage#headers}} Headers are sent and
     * stored as plain text, so they must not contain credentials.
     *
     * @param name up to 128 printable ASCII characters. Names that begin with {@code coordination-} are reserved
     * @throws IllegalArgumentException if the name is invalid, or there would be more than 32 headers or 4,096 bytes
     */
    public PublishOptions withHeader(String name, String value) {
        Headers.requireNotReserved(name);
        return withHeaders(Headers.of(headers).with(Collections.singletonMap(name, value)));
    }

    PublishOptions withHeaders(Map<String, String> value) {
        return new PublishOptions(guarantee, waitAtMost, confirmWithin, value);
    }
}
