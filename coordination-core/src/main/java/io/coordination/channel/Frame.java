package io.coordination.channel;

import java.util.Objects;

/**
 * A frame of the link protocol. The dialer (the end that opens the connection) sends {@link Hello}, the acceptor
 * replies with {@link Welcome}, the dialer sends {@link Proof}, and {@link Accepted} establishes the link. Either end
 * may send {@link Refused} at any time and then close the link.
 */
public sealed interface Frame {

    /** The dialer's greeting. */
    record Hello(Greeting greeting) implements Frame {
        public Hello {
            Objects.requireNonNull(greeting, "greeting");
        }
    }

    /** The acceptor's greeting, with its proof that it knows the secret. The proof is empty if there is no secret. */
    record Welcome(Greeting greeting, String proof) implements Frame {
        public Welcome {
            Objects.requireNonNull(greeting, "greeting");
            Objects.requireNonNull(proof, "proof");
        }
    }

    /** The dialer's proof that it knows the secret. The proof is empty if there is no secret. */
    record Proof(String proof) implements Frame {
        public Proof {
            Objects.requireNonNull(proof, "proof");
        }
    }

    /** The acceptor has authenticated the dialer, and messages may now flow in both directions. */
    record Accepted() implements Frame {}

    /** The sender is closing the link for the given human-readable reason. */
    record Refused(String reason) implements Frame {
        public Refused {
            Objects.requireNonNull(reason, "reason");
        }
    }

    /**
     * A message for a receiver at the remote end. Data messages are numbered from 1 and acknowledged. Control messages
     * have the number 0.
     */
    record Message(long number, Destination destination, Body body) implements Frame {
        public Message {
            Objects.requireNonNull(destination, "destination");
            if (number < 0) {
                throw new IllegalArgumentException("A message number must not be negative, but was " + number + ".");
            }
            Objects.requireNonNull(body, "body");
        }

        /** {@return the lane of this message} */
        public Lane lane() {
            return number == 0 ? Lane.CONTROL : Lane.DATA;
        }
    }

    /** Acknowledges all data messages up to this number. */
    record Acknowledged(long number) implements Frame {}

    /**
     * Requests a {@link Pong}.
     *
     * @param stamp a timestamp from the sender's monotonic clock
     */
    record Ping(long stamp) implements Frame {}

    /**
     * The response to a {@link Ping}.
     *
     * @param echo the timestamp copied from the ping
     * @param wallMicros the responder's wall-clock time
     */
    record Pong(long echo, long wallMicros) implements Frame {}
}
