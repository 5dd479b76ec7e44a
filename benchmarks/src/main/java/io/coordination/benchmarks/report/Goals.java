package io.coordination.benchmarks.report;

import java.util.ArrayList;
import java.util.List;

/** A table of the goals and the measured values. A goal is judged by the median of the rounds. */
public final class Goals {

    private final List<List<String>> rows = new ArrayList<>();

    public Goals atMost(String description, double goal, Spread measured) {
        return add(description, "≤ " + Spread.number(goal), measured, measured.median() <= goal);
    }

    public Goals atLeast(String description, double goal, Spread measured) {
        return add(description, "≥ " + Spread.number(goal), measured, measured.median() >= goal);
    }

    public void addTo(Page page) {
        page.table("Goals", List.of("", "goal", "measured", ""), rows);
    }

    private Goals add(String description, String goal, Spread measured, boolean met) {
        rows.add(List.of(description, goal, measured.format(), met ? "met" : "missed"));
        return this;
    }
}
