package io.coordination.benchmarks;

import io.coordination.benchmarks.annotation.AnnotationBenchmark;
import io.coordination.benchmarks.clock.ClockBenchmark;
import io.coordination.benchmarks.lock.LockBenchmark;
import io.coordination.benchmarks.operation.ExecuteBenchmark;
import io.coordination.benchmarks.operation.SubmitBenchmark;
import io.coordination.benchmarks.report.Comparison;
import io.coordination.benchmarks.report.GoalTable;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Setting;
import io.coordination.benchmarks.report.Subject;
import io.coordination.benchmarks.state.StateBenchmark;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.openjdk.jmh.runner.RunnerException;

/** Runs the same benchmarks alternately on the current code and on the released jars. */
final class ReleaseSuite {

    private static final Path RELEASED_JARS_DIRECTORY = Path.of("tests/compatibility/released/0.1");

    private final Comparison comparison;
    private final GoalTable goals = new GoalTable();

    ReleaseSuite(Comparison comparison) {
        this.comparison = comparison;
    }

    ResultPage run() throws IOException, RunnerException {
        measure("an uncontended lock", LockBenchmark.class, "lease", 1);
        measure("a lock contended by 8 threads", LockBenchmark.class, "lease", 8);
        measure("`@WithLock` with a key", AnnotationBenchmark.class, "withLockAndKey", 1);
        measure("an operation on the caller's thread", ExecuteBenchmark.class, "operations", 1);
        measure("a submitted operation", SubmitBenchmark.class, "operations", 1);
        measure("a state transition", StateBenchmark.class, "stateManager", 1);
        measure("a vector clock merge", ClockBenchmark.class, "merge", 1);
        ResultPage page = new ResultPage("Time compared with release " + RELEASED_JARS_DIRECTORY.getFileName());
        page.addParagraph("Each figure is the time of the current code divided by the time of the released jars in the"
                + " next fork.");
        goals.addTo(page);
        return page;
    }

    private void measure(String label, Class<?> benchmark, String method, int threads)
            throws IOException, RunnerException {
        // Fail if a jar is missing, because the fork would silently use the current classes instead
        String jars = RELEASED_JARS_DIRECTORY.resolve("coordination-core.jar").toRealPath()
                + File.pathSeparator
                + RELEASED_JARS_DIRECTORY
                        .resolve("coordination-spring-boot-starter.jar")
                        .toRealPath();
        Subject subject = new Subject(benchmark, method, label, method);
        goals.addUpperBound(
                label, 1.03, comparison.measureTimeRatio(jars, subject, new Setting(label, threads, Map.of())));
    }
}
