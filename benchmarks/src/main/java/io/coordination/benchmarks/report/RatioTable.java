package io.coordination.benchmarks.report;

import java.util.ArrayList;
import java.util.List;

/** The ratios of a page that none of its other tables has. */
public final class RatioTable {

    private final List<List<String>> rows = new ArrayList<>();

    public RatioTable add(String description, Spread ratio) {
        rows.add(List.of(description, ratio.format()));
        return this;
    }

    public void addTo(ResultPage page) {
        page.addTable("Ratios", List.of("", "measured"), rows);
    }
}
