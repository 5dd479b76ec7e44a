package io.coordination.benchmarks.state;

import com.github.oxo42.stateless4j.StateMachine;
import io.coordination.benchmarks.report.Comparison;
import io.coordination.benchmarks.report.ComparisonResult;
import io.coordination.benchmarks.report.GoalTable;
import io.coordination.benchmarks.report.Heap;
import io.coordination.benchmarks.report.Machine;
import io.coordination.benchmarks.report.ResultPage;
import io.coordination.benchmarks.report.Setting;
import io.coordination.benchmarks.report.Spread;
import io.coordination.benchmarks.report.Subject;
import io.coordination.state.StateManagers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.openjdk.jmh.runner.RunnerException;

/** Compares state managers with stateless4j, which has no synchronization, and with Spring Statemachine. */
public final class StateSuite {

    private static final Subject STATELESS = new Subject(
            StateBenchmark.class,
            "statelessUnderLock",
            "stateless4j under a fair lock (reference)",
            "statelessUnderLock");
    private static final Subject STATE_MANAGER =
            new Subject(StateBenchmark.class, "stateManager", "**`AtomicStateManager`**", "statelessUnderLock");
    private static final Subject SPRING =
            new Subject(StateBenchmark.class, "springStatemachine", "Spring Statemachine", "statelessUnderLock");

    private final Comparison comparison;

    public StateSuite(Comparison comparison) {
        this.comparison = comparison;
    }

    public ResultPage run() throws Exception {
        ResultPage page = new ResultPage("State transitions");
        page.addList(List.of(
                "stateless4j " + Machine.version(StateMachine.class) + ", Spring Statemachine "
                        + Machine.version(org.springframework.statemachine.StateMachine.class)
                        + ", which is built for Spring 6.",
                "A door is opened and closed: two transitions without conditions or actions.",
                "stateless4j has no thread safety, rollback or history."
                        + " It serves as the upper limit, measured under the lock that it requires."));
        measure(page);
        page.addTable(
                "Heap bytes for each unused state machine",
                List.of("", "bytes"),
                List.of(
                        List.of(STATELESS.label(), bytesPerInstance(10_000, DoorStateMachines::createStateless4j)),
                        List.of(STATE_MANAGER.label(), bytesPerInstance(10_000, stateManagerFactory())),
                        List.of(SPRING.label(), bytesPerInstance(500, DoorStateMachines::createSpringStatemachine))));
        return page;
    }

    private static Callable<Object> stateManagerFactory() {
        StateManagers managers = StateManagers.create();
        return () -> DoorStateMachines.createStateManager(managers);
    }

    private void measure(ResultPage page) throws RunnerException {
        ComparisonResult result = comparison.addTo(
                page, List.of(STATELESS, STATE_MANAGER, SPRING), new Setting("One thread", 1, Map.of()));
        new GoalTable()
                .addLowerBound(
                        "Throughput: ratio to stateless4j under a lock", 0.8, result.relativeThroughput(STATE_MANAGER))
                .addUpperBound(
                        "The same ratio for Spring Statemachine: at most a twentieth of ours",
                        result.relativeThroughput(STATE_MANAGER).median() / 20,
                        result.relativeThroughput(SPRING))
                .addTo(page);
    }

    private static String bytesPerInstance(int count, Callable<?> factory) throws Exception {
        List<Object> instances = new ArrayList<>(count);
        factory.call();
        long before = Heap.usedBytes();
        for (int i = 0; i < count; i++) {
            instances.add(factory.call());
        }
        return Spread.formatNumber((double) Heap.growthSince(before, instances) / count);
    }
}
