package io.coordination.benchmarks.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleBinaryOperator;

/** The least, the middle and the greatest of several measurements. */
public record Spread(double least, double median, double greatest) {

    /** Of at least one value. */
    public static Spread of(Collection<Double> values) {
        double[] sorted =
                values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
        int middle = sorted.length / 2;
        double median = sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
        return new Spread(sorted[0], median, Arrays.stream(sorted).max().orElseThrow());
    }

    /** Of what comes of the two values of each round by itself, as these were measured next to each other. */
    public static Spread ofPairs(List<Double> ones, List<Double> others, DoubleBinaryOperator of) {
        List<Double> all = new ArrayList<>();
        for (int round = 0; round < ones.size(); round++) {
            all.add(of.applyAsDouble(ones.get(round), others.get(round)));
        }
        return of(all);
    }

    /** The middle, and the others in brackets. */
    public String inWords() {
        return least == greatest
                ? number(median)
                : number(median) + " (" + number(least) + " to " + number(greatest) + ")";
    }

    /** With as many digits as a reader can use. */
    public static String number(double value) {
        double size = Math.abs(value);
        return String.format(Locale.ROOT, size < 10 ? "%.2f" : size < 100 ? "%.1f" : "%,.0f", value);
    }
}
