package io.coordination.benchmarks.report;

import java.util.List;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * Runs a suite and creates its result page, which shows each figure next to its ratio to a reference from the same run.
 */
public final class Comparison {

    private final RoundRunner rounds;

    /**
     * Creates a comparison with the given number of rounds. Each fork runs fifteen iterations of the given duration in
     * milliseconds.
     */
    public Comparison(int rounds, long millis) {
        this.rounds = new RoundRunner(rounds, TimeValue.milliseconds(millis));
    }

    public ResultPage run(Suite suite) throws RunnerException {
        ResultPage page = new ResultPage(suite.title());
        page.addList(suite.notes());
        for (Setting setting : suite.settings()) {
            addTo(page, suite.subjects(), setting);
        }
        return page;
    }

    /** Measures the subjects and adds the table to a page. */
    public ComparisonResult addTo(ResultPage page, List<Subject> subjects, Setting setting) throws RunnerException {
        ComparisonResult result = new ComparisonResult(subjects, rounds.measure(subjects, setting));
        page.addTable(setting.label(), ComparisonResult.COLUMNS, result.rows());
        return result;
    }
}
