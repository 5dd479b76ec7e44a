package io.coordination.spring.metrics;

import static io.coordination.spring.metrics.MetersByName.increment;
import static io.coordination.spring.metrics.MetersByName.time;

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
 * The meters of the operations of one executor, tagged with its name; never with an id or a key. After 1000 names, all further ones share the name {@code (other)}. An
 * event before {@link #bindTo} is not recorded.
 */
public final class OperationMeters implements OperationObserver, TurnTimes {

    private final String executor;
    private final MetersByName<OfName> byName =
            new MetersByName<>("operation", OperationTags.NAME, OfName::new, OfName::registerIn);
    private volatile Map<Priority, Timer> waits = Map.of();
    private volatile Map<Reason, Counter> rejected = Map.of();
    private volatile Map<OperationOutcome, Counter> unstarted = Map.of();
    private volatile @Nullable Counter stalled;

    /** @param executor the name of the executor, which is a tag of every meter */
    public OperationMeters(String executor) {
        this.executor = executor;
    }

    /**
     * Registers the meters; counters and the timer of the wait at zero.
     *
     * @throws IllegalStateException if they are in a registry already
     */
    public void bindTo(MeterRegistry target) {
        Meters meters = new Meters(target, "coordination.").with(OperationTags.EXECUTOR, executor);
        byName.bindTo(meters);
        waits = register(
                EnumSet.allOf(Priority.class),
                priority -> meters.with(OperationTags.PRIORITY, OperationTags.of(priority))
                        .timer("operation.wait", "Time from the submission of an operation to its turn"));
        // An evicted operation was taken before: it is among the unstarted ones
        rejected = register(
                EnumSet.complementOf(EnumSet.of(Reason.EVICTED)),
                reason -> meters.with("reason", OperationTags.of(reason))
                        .counter("operation.rejected", "Operations that were not taken"));
        unstarted = register(
                EnumSet.complementOf(EnumSet.of(OperationOutcome.SUCCEEDED)),
                outcome -> meters.with(OperationTags.OUTCOME, OperationTags.of(outcome))
                        .counter("operation.unstarted", "Operations whose body never began"));
        stalled = meters.counter("operation.stalled", "Reports that nothing moved although operations were queued");
    }

    private static <K extends Enum<K>, M> Map<K, M> register(Set<K> keys, Function<K, M> meter) {
        return keys.stream().collect(Collectors.toUnmodifiableMap(Function.identity(), meter));
    }

    @Override
    public void rejected(String name, OperationRejectedException refusal) {
        increment(rejected.get(refusal.reason()));
    }

    @Override
    public void rolledBack(RollbackReport report) {
        byName.of(report.name()).rolledBack(report);
    }

    @Override
    public void settled(OperationReport report) {
        if (report.body() == BodyOutcome.NOT_STARTED) {
            increment(unstarted.get(report.outcome()));
        } else if (report.within() == null) {
            time(waits.get(report.priority()), report.waited());
        }
    }

    @Override
    public void stalled(Duration since, List<OperationStatus> running) {
        increment(stalled);
    }

    @Override
    public String tagged(String name) {
        return byName.label(name);
    }

    @Override
    public void over(OperationReport report, Observation.ContextView observed) {
        // Micrometer's handler for meters leaves a sample: then it has recorded the time already
        if (observed.get(Timer.Sample.class) == null) {
            byName.of(report.name()).over(report);
        }
    }

    private static final class OfName {

        /** The timers of operations that succeed are looked up once. */
        private final ConcurrentHashMap<Priority, Timer> succeeded = new ConcurrentHashMap<>();

        private volatile @Nullable Meters meters;

        void registerIn(Meters target) {
            meters = target;
        }

        void over(OperationReport report) {
            Meters target = meters;
            if (target == null) {
                return;
            }
            Timer timer = report.outcome() == OperationOutcome.SUCCEEDED
                    ? succeeded.computeIfAbsent(report.priority(), priority -> timer(report, target))
                    : timer(report, target);
            // As an observation measures it, from the turn until nothing of the operation runs any more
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
                        .timer("operation.rollback", "How long rollbacks took, with all attempts")
                        .record(rollback.took());
            }
        }

        private static Timer timer(OperationReport report, Meters target) {
            return target.with(OperationTags.PRIORITY, OperationTags.of(report.priority()))
                    .with(OperationTags.OUTCOME, OperationTags.of(report.outcome()))
                    .with(OperationTags.ERROR, OperationTags.errorOf(report.failure()))
                    .timer("operation", "For how long operations had their turn, undoing included");
        }
    }
}
