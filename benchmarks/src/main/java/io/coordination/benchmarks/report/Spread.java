package io.coordination.benchmarks.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleBinaryOperator;

/** The minimum, median and maximum of several measurements. */
public record Spread(double min, double median, double max) {

    /** Returns the spread of the given values, which must not be empty. */
    public static Spread of(Collection<Double> values) {
        double[] sorted =
                values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
        int middle = sorted.length / 2;
        double median = sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
        return new Spread(sorted[0], median, Arrays.stream(sorted).max().orElseThrow());
    }

    /**
     * Returns the spread of an operator applied to the two values of each round, since those were measured back to
     * back.
     */
    public static Spread ofPairs(List<Double> firstValues, List<Double> secondValues, DoubleBinaryOperator operator) {
        List<Double> combined = new ArrayList<>();
        for (int round = 0; round < firstValues.size(); round++) {
            combined.add(operator.applyAsDouble(firstValues.get(round), secondValues.get(round)));
        }
        return of(combined);
    }

    /** Formats the median, followed by the range in parentheses. */
    public String format() {
        return min == max
                ? formatNumber(median)
                : formatNumber(median) + " (" + formatNumber(min) + " to " + formatNumber(max) + ")";
    }

    /** Formats a number with a precision that suits its magnitude. */
    public static String formatNumber(double value) {
        double magnitude = Math.abs(value);
        return String.format(Locale.ROOT, magnitude < 10 ? "%.2f" : magnitude < 100 ? "%.1f" : "%,.0f", value);
    }
}
