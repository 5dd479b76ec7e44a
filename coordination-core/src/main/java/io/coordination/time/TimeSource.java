package io.coordination.time;

/**
 * The port of the clocks. Protocols read no other clock, so that a test can set the time.
 *
 * <p>Threads: called from any thread at any time. Blocking: never. Failure: never.
 */
@FunctionalInterface
public interface TimeSource {

    /** {@return the present time by both clocks} */
    Moment now();

    /** {@return the nanoseconds of {@link #now()}} May be quicker. */
    default long nanos() {
        return now().nanos();
    }

    /** {@return the microseconds of {@link #now()}} May be quicker. */
    default long micros() {
        return now().micros();
    }
}
