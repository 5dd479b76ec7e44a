package io.coordination.time;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * One reading of both clocks of this machine.
 *
 * @param nanos the monotonic clock, in nanoseconds since the time source was created; never negative and never
 *     decreasing
 * @param micros the wall clock, in microseconds since 1970; may jump in either direction
 */
public record Moment(long nanos, long micros) {

    /**
     * {@return the nanoseconds since {@code earlier}, according to whichever clock has advanced more} The monotonic
     * clock may stop while the machine is suspended, and the wall clock may be set back.
     *
     * @param earlier another moment of the same process
     */
    public long nanosSince(Moment earlier) {
        return Math.max(nanos - earlier.nanos, (micros - earlier.micros) * 1_000);
    }

    /** {@return the reading of the wall clock} */
    public Instant instant() {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }
}
