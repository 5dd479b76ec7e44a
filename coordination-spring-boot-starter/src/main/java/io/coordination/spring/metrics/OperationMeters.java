package io.coordination.spring.metrics;

import static io.coordination.spring.metrics.MetersByName.increment;
import static io.coordination.spring.metrics.MetersByName.recordTime;

import io.coordination.operation.BodyOutcome;
import io.coordination.operation.OperationObserver;
import io.coordination.operation.OperationOutcome;
import io.coordination.operation.OperationRejectedException;
import io.coordination.operation.OperationRejectedException.Reason;
import io.coordination.operation.OperationReport;
import io.coordination.operation.OperationStatus;
import io.coordination.operation.Priority;
import io.coordination.operation.RollbackReport;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.observation.Observation;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The meters for the operations of one executor. They are tagged with the executor's name, never with an operation id
 * or key. After 1000 distinct operation names, all further ones share the name {@code (other)}. Events before
 * {@link #bindTo} are not recorded.
 */
public final class OperationMeters implements OperationObserver, TurnTimes {

    private final String executorName;
    private final MetersByName<NamedMeters> byName =
            new MetersByName<>("operation", OperationTags.NAME, NamedMeters::new, NamedMeters::registerIn);
    private volatile Map<Priority, Timer> waitTimers = Map.of();
    private volatile Map<Reason, Counter> rejected = Map.of();
    private volatile Map<OperationOutcome, Counter> unstarted = Map.of();
    private volatile @Nullable Counter stalled;

    /**
     * Creates the meters for one executor.
     *
     * @param executorName the name of the executor, added as a tag to every meter
     */
    public OperationMeters(String executorName) {
        this.executorName = executorName;
    }

    /**
     * Registers the meters. The counters and the wait timers start at zero.
     *
     * @throws IllegalStateException if the meters are already bound to a registry
     */
    public void bindTo(MeterRegistry target) {
        Meters meters = new Meters(target, "coordination.").with(OperationTags.EXECUTOR, executorName);
        byName.bindTo(meters);
        waitTimers = register(
                EnumSet.allOf(Priority.class),
                priority -> meters.with(OperationTags.PRIORITY, OperationTags.of(priority))
                        .timer(
                                "operation.wait",
                                "Time from the submission of an operation until it gets an execution slot"));
        // An evicted operation had been accepted, so it counts as unstarted
        rejected = register(
                EnumSet.complementOf(EnumSet.of(Reason.EVICTED)),
                reason -> meters.with("reason", OperationTags.of(reason))
                        .counter("operation.rejected", "Operations that were rejected"));
        unstarted = register(
                EnumSet.complementOf(EnumSet.of(OperationOutcome.SUCCEEDED)),
                outcome -> meters.with(OperationTags.OUTCOME, OperationTags.of(outcome))
                        .counter("operation.unstarted", "Operations whose body never started"));
        stalled = meters.counter(
                "operation.stalled", "Number of times queued operations were reported as making no progress");
    }

    private static <K extends Enum<K>, M> Map<K, M> register(Set<K> keys, Function<K, M> meterFactory) {
        return keys.stream().collect(Collectors.toUnmodifiableMap(Function.identity(), meterFactory));
    }

    @Override
    public void rejected(String name, OperationRejectedException rejection) {
        increment(rejected.get(rejection.reason()));
    }

    @Override
    public void rolledBack(RollbackReport report) {
        byName.getOrCreate(report.name()).rolledBack(report);
    }

    @Override
    public void settled(OperationReport report) {
        if (report.body() == BodyOutcome.NOT_STARTED) {
            increment(unstarted.get(report.outcome()));
        } else if (report.within() == null) {
            recordTime(waitTimers.get(report.priority()), report.waited());
        }
    }

    @Override
    public void stalled(Duration since, List<OperationStatus> running) {
        increment(stalled);
    }

    @Override
    public String tagged(String name) {
        return byName.tagValue(name);
    }

    @Override
    public void over(OperationReport report, Observation.ContextView observationContext) {
        // If Micrometer's meter handler left a sample, it has already recorded the time
        if (observationContext.get(Timer.Sample.class) == null) {
            byName.getOrCreate(report.name()).recordDuration(report);
        }
    }

    private static final class NamedMeters {

        /** Caches the timers for successful operations. */
        private final ConcurrentHashMap<Priority, Timer> successTimers = new ConcurrentHashMap<>();

        private volatile @Nullable Meters meters;

        void registerIn(Meters target) {
            meters = target;
        }

        void recordDuration(OperationReport report) {
            Meters target = meters;
            if (target == null) {
                return;
            }
            Timer timer = report.outcome() == OperationOutcome.SUCCEEDED
                    ? successTimers.computeIfAbsent(report.priority(), priority -> timer(report, target))
                    : timer(report, target);
            // Measure like an observation: from the start of the operation until the body and all rollbacks have
            // finished
            Duration time = report.ran();
            for (RollbackReport rollback : report.rollbacks()) {
                time = time.plus(rollback.took());
            }
            timer.record(time);
        }

        void rolledBack(RollbackReport rollback) {
            Meters target = meters;
            if (target != null) {
                target.with(OperationTags.OUTCOME, OperationTags.outcomeOf(rollback))
                        .timer("operation.rollback", "Duration of rollbacks, including all attempts")
                        .record(rollback.took());
            }
        }

        private static Timer timer(OperationReport report, Meters target) {
            return target.with(OperationTags.PRIORITY, OperationTags.of(report.priority()))
                    .with(OperationTags.OUTCOME, OperationTags.of(report.outcome()))
                    .with(OperationTags.ERROR, OperationTags.errorOf(report.failure()))
                    .timer("operation", "Duration of operations, including rollback");
        }
    }
}
