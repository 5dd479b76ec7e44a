package io.coordination.operation;

import io.coordination.time.Moment;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Creates the reports, statuses and counts that callers and observers receive from the executor's internal record of an
 * operation ({@link Turn}).
 */
final class OperationReports {

    private OperationReports() {}

    static OperationReport of(Turn turn, Completion completion, Moment now) {
        OperationRun run = turn.run;
        BodyOutcome body = run == null ? BodyOutcome.NOT_STARTED : run.body;
        return new OperationReport(
                turn.id,
                turn.operation.name(),
                turn.options.priority(),
                completion.outcome(),
                body,
                run == null || body == BodyOutcome.NOT_STARTED ? 0 : run.attempt,
                waitTimeOf(turn, now),
                run == null ? Duration.ZERO : run.ran(),
                completion.failure(),
                run == null ? List.of() : run.rollbackStack.reports,
                turn.outer == null ? null : turn.outer.id,
                toInstant(now.micros()));
    }

    static OperationStatus createStatus(Turn turn, long submittedMicros, @Nullable String thread, Moment now) {
        OperationRun run = turn.run;
        return new OperationStatus(
                turn.id,
                turn.operation.name(),
                turn.operation.key(),
                turn.priority,
                stateOf(turn),
                toInstant(submittedMicros),
                waitTimeOf(turn, now),
                run == null ? Duration.ZERO : Duration.ofNanos(Math.max(0, now.nanos() - run.startedAt)),
                listUnfinishedDependencies(turn),
                thread);
    }

    static OperationState stateOf(Turn turn) {
        if (turn.run != null) {
            return turn.run.state();
        }
        return switch (turn.state) {
            case WAITING -> OperationState.WAITING;
            case QUEUED -> OperationState.QUEUED;
            case STARTED -> OperationState.RUNNING;
            case FINISHED -> OperationState.SETTLED;
        };
    }

    private static List<String> listUnfinishedDependencies(Turn turn) {
        return turn.prerequisites.stream()
                .filter(prerequisite -> prerequisite.state != Turn.State.FINISHED)
                .limit(OperationStatus.MOST_SHOWN)
                .map(prerequisite -> prerequisite.id)
                .toList();
    }

    static OperationCounts createCounts(TurnScheduler scheduler, List<Turn> running) {
        Map<Priority, Integer> queued = new EnumMap<>(Priority.class);
        for (Priority priority : Priority.values()) {
            queued.put(priority, scheduler.registry.queue.size(priority));
        }
        List<Turn> abandoned = running.stream()
                .filter(turn -> stateOf(turn) == OperationState.ABANDONED)
                .toList();
        long topLevelCount = running.stream()
                .filter(turn -> turn.outer == null && stateOf(turn) != OperationState.ABANDONED)
                .count();
        return new OperationCounts(
                queued,
                scheduler.registry.waitingCount,
                (int) topLevelCount,
                abandoned.size(),
                scheduler.isQueueBlockedBy(abandoned),
                Math.max(0, scheduler.registry.rules.capacity() - scheduler.registry.unstartedCount()),
                scheduler.registry.finishedIds.size());
    }

    /** Returns the time from submission until the operation started, or until now if it has not started. */
    static Duration waitTimeOf(Turn turn, Moment now) {
        long until = turn.run == null ? now.nanos() : turn.run.startedAt;
        return Duration.ofNanos(Math.max(0, until - turn.submittedAt));
    }

    private static Instant toInstant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }
}
