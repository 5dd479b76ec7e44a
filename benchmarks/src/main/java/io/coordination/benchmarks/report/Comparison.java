package io.coordination.benchmarks.report;

import java.util.List;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.TimeValue;

/** Runs a suite and makes its page: each figure beside its ratio to a reference of the same run. */
public final class Comparison {

    private final Rounds rounds;

    /** So many rounds, in forks of fifteen iterations of this many milliseconds. */
    public Comparison(int rounds, long millis) {
        this.rounds = new Rounds(rounds, TimeValue.milliseconds(millis));
    }

    public Page run(Suite suite) throws RunnerException {
        Page page = new Page(suite.question());
        page.list(suite.notes());
        for (Setting setting : suite.settings()) {
            addTo(page, suite.subjects(), setting);
        }
        return page;
    }

    /** Returns today's time, divided by the time with these jars of the product. */
    public Spread timesThatOf(String jars, Subject subject, Setting setting) throws RunnerException {
        return rounds.timesThatOf(jars, subject, setting);
    }

    /** Measures, and adds the table to a page. */
    public Compared addTo(Page page, List<Subject> subjects, Setting setting) throws RunnerException {
        Compared compared = new Compared(subjects, rounds.measure(subjects, setting));
        page.table(setting.label(), Compared.COLUMNS, compared.rows());
        return compared;
    }
}
