package io.coordination.state.internal;

import java.time.Duration;

/**
 * The message of a timer that belongs to one stay of an entity in a state. It covers a range of durations rather than
 * one transition, because another version of the definition may handle it.
 *
 * @param version the version of the entity during that stay
 * @param entry the id of the change that began the stay
 * @param previous the duration of the timer before this one, or zero
 * @param elapsed the time in the state after which this timer is due
 * @param isLast whether no later timer was set
 */
public record StateTimeout(
        long version, String entry, Duration previous, Duration elapsed, boolean isLast, String key) {

    private static final int FIELDS = 6;

    /** Returns the stored form; see tests/compatibility/FORMATS.md. */
    public String toText() {
        return version + " " + entry + " " + previous + " " + elapsed + " " + isLast + " " + key;
    }

    public static StateTimeout parse(String text) {
        String[] fields = text.split(" ", FIELDS);
        if (fields.length != FIELDS) {
            throw new IllegalArgumentException("The message of a state timeout must have " + FIELDS + " fields.");
        }
        return new StateTimeout(
                Long.parseLong(fields[0]),
                fields[1],
                Duration.parse(fields[2]),
                Duration.parse(fields[3]),
                Boolean.parseBoolean(fields[4]),
                fields[5]);
    }
}
