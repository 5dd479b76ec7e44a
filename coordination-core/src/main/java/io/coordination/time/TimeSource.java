package io.coordination.time;

/**
 * Provides the clocks. Protocols read no other clock, so that tests can control the time.
 *
 * <p>Implementations must be thread-safe, and must not block or fail.
 */
@FunctionalInterface
public interface TimeSource {

    /** {@return the current time on both clocks} */
    Moment now();

    /** {@return the nanoseconds of {@link #now()}} May be faster than calling that method. */
    default long nanos() {
        return now().nanos();
    }

    /** {@return the microseconds of {@link #now()}} May be faster than calling that method. */
    default long micros() {
        return now().micros();
    }
}
