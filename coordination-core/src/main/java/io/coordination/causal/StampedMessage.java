package io.coordination.causal;

import java.util.Objects;

/**
 * A message of a {@link VectorClockManager}, which can be sent as JSON.
 *
 * @param clock the sender's clock, which counts this message
 */
public record StampedMessage<M>(String sender, VectorClock clock, M payload) {

    public StampedMessage {
        Objects.requireNonNull(sender, "sender");
        Objects.requireNonNull(clock, "clock");
        Objects.requireNonNull(payload, "payload");
    }
}
