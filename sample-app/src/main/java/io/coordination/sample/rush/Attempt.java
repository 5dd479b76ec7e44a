package io.coordination.sample.rush;

import java.time.Duration;

/** A buyer's request for a seat, with the instance that served it. */
record Attempt(String instance, String buyer, Outcome outcome, Duration duration) {

    enum Outcome {
        SOLD,
        TAKEN,
        /** An error, or no response. */
        FAILED
    }
}
