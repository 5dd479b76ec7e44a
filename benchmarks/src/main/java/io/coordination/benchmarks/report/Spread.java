package io.coordination.benchmarks.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleBinaryOperator;

/** The minimum, median and maximum of several measurements. */
public record Spread(double least, double median, double greatest) {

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
    public static Spread ofPairs(List<Double> ones, List<Double> others, DoubleBinaryOperator operator) {
        List<Double> all = new ArrayList<>();
        for (int round = 0; round < ones.size(); round++) {
            all.add(operator.applyAsDouble(ones.get(round), others.get(round)));
        }
        return of(all);
    }

    /** Formats the median, followed by the range in parentheses. */
    public String inWords() {
        return least == greatest
                ? number(median)
                : number(median) + " (" + number(least) + " to " + number(greatest) + ")";
    }

    /** Formats a number with a precision that suits its magnitude. */
    public static String number(double value) {
        double size = Math.abs(value);
        return String.format(Locale.ROOT, size < 10 ? "%.2f" : size < 100 ? "%.1f" : "%,.0f", value);
    }
}
