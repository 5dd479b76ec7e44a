package io.coordination.benchmarks.operation;

import dev.failsafe.Failsafe;
import io.coordination.benchmarks.report.Comparison;
import io.coordination.benchmarks.report.ComparisonResult;
import io.coordination.benchmarks.report.GoalTable;
import io.coordination.benchmarks.report.Machine;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Setting;
import io.coordination.benchmarks.report.Subject;
import io.github.resilience4j.bulkhead.ThreadPoolBulkhead;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.openjdk.jmh.runner.RunnerException;

/** Compares operations with other ways of running tasks one at a time, and measures their memory use. */
public final class OperationsSuite {

    private static final List<Integer> THREADS = List.of(1, 8, 64);

    private static final Subject METERED_SUBMIT = submitSubject("operations", "**`submit`**, with meters");

    private static final List<Subject> SUBMIT_SUBJECTS = List.of(
            submitSubject(
                    "priorityPool", "single-threaded `ThreadPoolExecutor` with a `PriorityBlockingQueue` (reference)"),
            METERED_SUBMIT,
            submitSubject("operationsWithoutMeters", "**`submit`**, without meters"),
            submitSubject("resilience4j", "Resilience4j, `ThreadPoolBulkhead` and `TimeLimiter`"),
            submitSubject("failsafe", "Failsafe, `Bulkhead` and `Timeout`"));

    private static final List<Subject> EXECUTE_SUBJECTS = List.of(
            executeSubject("fairSemaphore", "`Semaphore`, fair (reference)"),
            executeSubject("operations", "**`execute`**, with meters"),
            executeSubject("operationsWithoutMeters", "**`execute`**, without meters"),
            executeSubject("resilience4j", "Resilience4j, `Bulkhead`, fair"),
            executeSubject("failsafe", "Failsafe, `Bulkhead`"));

    private final int rounds;
    private final Comparison comparison;
    private final ResultPage page = new ResultPage("Sequential operations");
    private final GoalTable goals = new GoalTable();

    /** Creates a suite with the given number of rounds. The comparison must use the same number. */
    public OperationsSuite(int rounds, Comparison comparison) {
        this.rounds = rounds;
        this.comparison = comparison;
    }

    public ResultPage run() throws RunnerException, IOException, InterruptedException {
        page.addList(notes());
        for (int threads : THREADS) {
            goals.addLowerBound(
                    "throughput relative to the pool, empty body, " + submitters(threads),
                    0.25,
                    compareSubmit("Submit and await, empty body", Body.NOTHING, threads)
                            .relativeThroughput(METERED_SUBMIT));
        }
        for (int threads : THREADS) {
            goals.addLowerBound(
                    "throughput relative to the pool, body parked for 1 ms, " + submitters(threads),
                    0.95,
                    compareSubmit("Submit and await, body parked for 1 ms", Body.PARKED, threads)
                            .relativeThroughput(METERED_SUBMIT));
        }
        compareSubmit("Submit and await, body busy for 1 ms", Body.BUSY, 8);
        for (int threads : THREADS) {
            String label = "On the calling thread, empty body, " + (threads == 1 ? "1 thread" : threads + " threads");
            comparison.addTo(page, EXECUTE_SUBJECTS, new Setting(label, threads, Map.of()));
        }
        new BacklogTables(rounds).addTo(page, goals);
        FootprintTables.addTo(page);
        goals.addTo(page);
        return page;
    }

    private ComparisonResult compareSubmit(String label, Body body, int threads) throws RunnerException {
        return comparison.addTo(
                page,
                SUBMIT_SUBJECTS,
                new Setting(label + ", " + submitters(threads), threads, Map.of("body", body.name())));
    }

    private static String submitters(int threads) {
        return threads == 1 ? "1 submitter" : threads + " submitters";
    }

    private static List<String> notes() {
        return List.of(
                "Resilience4j " + Machine.version(ThreadPoolBulkhead.class) + ", Failsafe "
                        + Machine.version(Failsafe.class) + ". All run one body at a time.",
                "At most " + SubmitBenchmark.IN_FLIGHT
                        + " bodies are in flight, shared among the submitters: 64 for a single submitter, and"
                        + " one each for 64 submitters. No queue is ever full.",
                "Times cover all threads together: the duration of the run divided by the number of"
                        + " bodies. Throughput is the inverse.",
                "The pool shows what the machine can do: it has no timeouts, reports, rollbacks or"
                        + " dependencies. Its queue is bounded by a semaphore and ordered by a sequence number,"
                        + " because the JDK's queue is not stable.",
                "Operations use the default timeout of 30 s, as do Resilience4j and Failsafe for"
                        + " submitted bodies. The starter's meters are bound to a Micrometer registry; nothing"
                        + " is observed or traced.",
                "Neither Resilience4j nor Failsafe uses priorities or records meters here.",
                "The timer for Resilience4j removes the timeouts of bodies that finish in time."
                        + " By default, it would keep each for 30 s and fill the heap.");
    }

    private static Subject submitSubject(String method, String label) {
        return new Subject(SubmitBenchmark.class, method, label, "priorityPool");
    }

    private static Subject executeSubject(String method, String label) {
        return new Subject(ExecuteBenchmark.class, method, label, "fairSemaphore");
    }
}
