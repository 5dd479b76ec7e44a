package io.coordination.benchmarks;

import io.coordination.benchmarks.annotation.AnnotationBenchmark;
import io.coordination.benchmarks.clock.ClockBenchmark;
import io.coordination.benchmarks.lock.LockBenchmark;
import io.coordination.benchmarks.operation.ExecuteBenchmark;
import io.coordination.benchmarks.operation.SubmitBenchmark;
import io.coordination.benchmarks.report.Comparison;
import io.coordination.benchmarks.report.Goals;
import io.coordination.benchmarks.report.Page;
import io.coordination.benchmarks.report.Setting;
import io.coordination.benchmarks.report.Subject;
import io.coordination.benchmarks.state.StateBenchmark;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.openjdk.jmh.runner.RunnerException;

/** Runs the same benchmarks on today's code and on the released jars, in turns. */
final class ReleaseSuite {

    private static final Path RELEASE = Path.of("tests/compatibility/released/0.1");

    private final Comparison comparison;
    private final Goals goals = new Goals();

    ReleaseSuite(Comparison comparison) {
        this.comparison = comparison;
    }

    Page run() throws IOException, RunnerException {
        measure("a free lock", LockBenchmark.class, "lease", 1);
        measure("a lock that 8 threads want", LockBenchmark.class, "lease", 8);
        measure("`@WithLock` with a key", AnnotationBenchmark.class, "withLockAndKey", 1);
        measure("an operation on the caller's thread", ExecuteBenchmark.class, "operations", 1);
        measure("a submitted operation", SubmitBenchmark.class, "operations", 1);
        measure("a transition", StateBenchmark.class, "stateManager", 1);
        measure("a merge of vector clocks", ClockBenchmark.class, "merge", 1);
        Page page = new Page("Time beside release " + RELEASE.getFileName());
        page.paragraph("Each figure is today's time, divided by that of the released jars in the next fork.");
        goals.addTo(page);
        return page;
    }

    private void measure(String label, Class<?> benchmark, String method, int threads)
            throws IOException, RunnerException {
        // A missing jar must fail, as the fork would take today's classes instead
        String jars = RELEASE.resolve("coordination-core.jar").toRealPath()
                + File.pathSeparator
                + RELEASE.resolve("coordination-spring-boot-starter.jar").toRealPath();
        Subject subject = new Subject(benchmark, method, label, method);
        goals.atMost(label, 1.03, comparison.timesThatOf(jars, subject, new Setting(label, threads, Map.of())));
    }
}
