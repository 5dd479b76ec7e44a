package io.coordination.benchmarks.report;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * Measures the compared implementations ({@link Subject}s) in interleaved rounds, with one fork per subject in each
 * round, so that a change in the speed of the machine affects all of them equally.
 */
final class RoundRunner {

    /**
     * Multithreaded code takes longer to be JIT-compiled: after five iterations, a benchmark with two threads was still
     * ten times slower.
     */
    private static final int WARM_UP_ITERATIONS = 10;

    private final int rounds;
    private final TimeValue iterationTime;

    RoundRunner(int rounds, TimeValue iterationTime) {
        this.rounds = rounds;
        this.iterationTime = iterationTime;
    }

    /** Returns the measurements for each subject, in nanoseconds and bytes per operation. */
    Map<Subject, Measurements> measure(List<Subject> subjects, Setting setting) throws RunnerException {
        Map<Subject, Measurements> results = new HashMap<>();
        for (int round = 0; round < rounds; round++) {
            for (Subject subject : subjects) {
                RunResult result = runFork(subject, setting);
                double nanos = result.getPrimaryResult().getScore() / setting.threads();
                Result<?> bytes =
                        Objects.requireNonNull(result.getSecondaryResults().get("gc.alloc.rate.norm"));
                Measurements measured = results.computeIfAbsent(subject, key -> new Measurements());
                measured.nanos.add(nanos);
                measured.bytes.add(bytes.getScore());
                System.out.printf(
                        "%s, round %d: %s %s ns%n",
                        setting.label(), round + 1, subject.label(), Spread.formatNumber(nanos));
            }
        }
        return results;
    }

    private RunResult runFork(Subject subject, Setting setting) throws RunnerException {
        ChainedOptionsBuilder options = new OptionsBuilder()
                .include(subject.benchmark().getName().replace(".", "\\.") + "\\." + subject.method() + "$")
                .forks(1)
                .warmupIterations(WARM_UP_ITERATIONS)
                .warmupTime(iterationTime)
                .measurementIterations(5)
                .measurementTime(iterationTime)
                .threads(setting.threads())
                .addProfiler(GCProfiler.class)
                .jvmArgs("-Xms1g", "-Xmx1g")
                .shouldFailOnError(true)
                .verbosity(VerboseMode.SILENT);
        for (Map.Entry<String, String> parameter : setting.parameters().entrySet()) {
            options = options.param(parameter.getKey(), parameter.getValue());
        }
        Collection<RunResult> results = new Runner(options.build()).run();
        if (results.size() != 1) {
            throw new IllegalStateException(
                    "Expected exactly one benchmark named " + subject + ", but found " + results.size());
        }
        return results.iterator().next();
    }

    static final class Measurements {
        final List<Double> nanos = new ArrayList<>();
        final List<Double> bytes = new ArrayList<>();
    }
}
