package io.coordination.benchmarks.report;

import java.util.ArrayList;
import java.util.List;

/** A table of the goals and the measured values. A goal is judged by the median of the rounds. */
public final class GoalTable {

    private final List<List<String>> rows = new ArrayList<>();

    public GoalTable addUpperBound(String description, double goal, Spread measured) {
        return add(description, "≤ " + Spread.formatNumber(goal), measured, measured.median() <= goal);
    }

    public GoalTable addLowerBound(String description, double goal, Spread measured) {
        return add(description, "≥ " + Spread.formatNumber(goal), measured, measured.median() >= goal);
    }

    public void addTo(ResultPage page) {
        page.addTable("Goals", List.of("", "goal", "measured", ""), rows);
    }

    private GoalTable add(String description, String goal, Spread measured, boolean isMet) {
        rows.add(List.of(description, goal, measured.format(), isMet ? "met" : "missed"));
        return this;
    }
}
