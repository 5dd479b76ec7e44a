package io.coordination.benchmarks.stores;

import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Spread;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;

/** The trials of one load, one for each round. */
public final class Trials {

    private final List<Trial> rounds = new ArrayList<>();

    /** Adds a table with one row for each load. The keys are the labels. */
    static void addTable(ResultPage page, String heading, String unit, Map<?, Trials> results) {
        List<List<String>> rows = new ArrayList<>();
        results.forEach((label, trials) -> rows.add(trials.row(label.toString())));
        page.addTable(
                heading, List.of("", unit + " per second", "median, ms", "99th percentile, ms", "failed calls"), rows);
    }

    /** The rate of one load divided by the rate of another, round by round. */
    public static <K> Spread ratio(Map<K, Trials> results, K load, K baseline) {
        return Spread.ofPairs(
                Objects.requireNonNull(results.get(load)).values(Trial::perSecond),
                Objects.requireNonNull(results.get(baseline)).values(Trial::perSecond),
                (rate, baselineRate) -> rate / baselineRate);
    }

    public void add(Trial trial) {
        rounds.add(trial);
    }

    /** The first cells of a row: the label, the rate, the median and the 99th percentile. */
    public List<String> leadingCells(String label) {
        return List.of(
                label,
                Spread.of(values(Trial::perSecond)).format(),
                Spread.formatNumber(Spread.of(values(Trial::medianMillis)).median()),
                Spread.formatNumber(Spread.of(values(Trial::p99Millis)).median()));
    }

    private List<String> row(String label) {
        List<String> row = new ArrayList<>(leadingCells(label));
        row.add(Long.toString(rounds.stream().mapToLong(Trial::failed).sum()));
        return row;
    }

    public List<Double> values(ToDoubleFunction<Trial> value) {
        return rounds.stream().mapToDouble(value).boxed().toList();
    }
}
