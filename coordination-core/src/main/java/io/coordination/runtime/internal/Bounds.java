package io.coordination.runtime.internal;

import io.coordination.runtime.LogText;
import java.time.Duration;
import java.util.Objects;

/** Checks of numbers and durations. Each returns its value, or throws an exception that begins with the name. */
public final class Bounds {

    private Bounds() {}

    public static int requirePositive(String name, int value) {
        return require(value > 0, name, "be positive", value);
    }

    public static Duration requirePositive(String name, Duration value) {
        return require(Objects.requireNonNull(value, name).isPositive(), name, "be positive", value);
    }

    public static Duration requirePositive(String name, Duration value, Duration maximum) {
        boolean fits = Objects.requireNonNull(value, name).isPositive() && value.compareTo(maximum) <= 0;
        return fits ? value : require(false, name, "be positive and at most " + format(maximum), value);
    }

    public static int requireNotNegative(String name, int value) {
        return require(value >= 0, name, "not be negative", value);
    }

    public static Duration requireNotNegative(String name, Duration value) {
        return require(!Objects.requireNonNull(value, name).isNegative(), name, "not be negative", value);
    }

    /** Includes both bounds. */
    public static <T extends Comparable<T>> T requireBetween(String name, T value, T minimum, T maximum) {
        boolean fits = Objects.requireNonNull(value, name).compareTo(minimum) >= 0 && value.compareTo(maximum) <= 0;
        return fits ? value : require(false, name, "be from " + format(minimum) + " to " + format(maximum), value);
    }

    private static <T> T require(boolean fits, String name, String rule, T value) {
        if (!fits) {
            throw new IllegalArgumentException(name + " must " + rule + ", but was " + format(value) + ".");
        }
        return value;
    }

    private static String format(Object value) {
        return value instanceof Duration duration ? LogText.of(duration) : value.toString();
    }
}
