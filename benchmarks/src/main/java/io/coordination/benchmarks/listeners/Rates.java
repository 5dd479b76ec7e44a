package io.coordination.benchmarks.listeners;

import io.coordination.benchmarks.report.Spread;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Orders per second for each table row, with one value per round. */
final class Rates {

    private final String title;
    private final Map<String, List<Double>> rounds = new LinkedHashMap<>();

    Rates(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    void add(String label, double perSecond) {
        System.out.println(title + ", " + label + ": " + Spread.formatNumber(perSecond) + "/s");
        rounds.computeIfAbsent(label, key -> new ArrayList<>()).add(perSecond);
    }

    Set<String> labels() {
        return rounds.keySet();
    }

    Spread of(String label) {
        return Spread.of(values(label));
    }

    /** The rate of one row divided by the rate of another, round by round. */
    Spread ratio(String label, String baseline) {
        return Spread.ofPairs(values(label), values(baseline), (rate, baselineRate) -> rate / baselineRate);
    }

    private List<Double> values(String label) {
        return Objects.requireNonNull(rounds.get(label));
    }
}
