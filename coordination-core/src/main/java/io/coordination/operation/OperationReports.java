package io.coordination.operation;

import io.coordination.time.Moment;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates the reports, statuses and counts that callers and observers receive. */
final class OperationReports {

    private OperationReports() {}

    static OperationReport of(Turn turn, Ending ending, Moment now) {
        OperationRun run = turn.run;
        BodyOutcome body = run == null ? BodyOutcome.NOT_STARTED : run.body;
        return new OperationReport(
                turn.id,
                turn.operation.name(),
                turn.options.priority(),
                ending.outcome(),
                body,
                run == null || body == BodyOutcome.NOT_STARTED ? 0 : run.attempt,
                waited(turn, now),
                run == null ? Duration.ZERO : run.ran(),
                ending.failure(),
                run == null ? List.of() : run.rollbackStack.reports,
                turn.outer == null ? null : turn.outer.id,
                instant(now.micros()));
    }

    static OperationStatus status(Turn turn, long submittedMicros, @Nullable String thread, Moment now) {
        OperationRun run = turn.run;
        return new OperationStatus(
                turn.id,
                turn.operation.name(),
                turn.operation.key(),
                turn.priority,
                state(turn),
                instant(submittedMicros),
                waited(turn, now),
                run == null ? Duration.ZERO : Duration.ofNanos(Math.max(0, now.nanos() - run.begunAt)),
                waitsFor(turn),
                thread);
    }

    static OperationState state(Turn turn) {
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

    private static List<String> waitsFor(Turn turn) {
        return turn.prerequisites.stream()
                .filter(prerequisite -> prerequisite.state != Turn.State.FINISHED)
                .limit(OperationStatus.MOST_SHOWN)
                .map(prerequisite -> prerequisite.id)
                .toList();
    }

    static OperationCounts counts(TurnScheduler turns, List<Turn> running) {
        Map<Priority, Integer> queued = new EnumMap<>(Priority.class);
        for (Priority priority : Priority.values()) {
            queued.put(priority, turns.registry.queue.size(priority));
        }
        List<Turn> abandoned = running.stream()
                .filter(turn -> state(turn) == OperationState.ABANDONED)
                .toList();
        long withOwnTurn = running.stream()
                .filter(turn -> turn.outer == null && state(turn) != OperationState.ABANDONED)
                .count();
        return new OperationCounts(
                queued,
                turns.registry.waiting,
                (int) withOwnTurn,
                abandoned.size(),
                turns.isQueueBlockedBy(abandoned),
                Math.max(0, turns.registry.rules.capacity() - turns.registry.unstartedCount()),
                turns.registry.ended.size());
    }

    /** Returns the time from submission until the operation started, or until now if it has not started. */
    static Duration waited(Turn turn, Moment now) {
        long until = turn.run == null ? now.nanos() : turn.run.begunAt;
        return Duration.ofNanos(Math.max(0, until - turn.submittedAt));
    }

    private static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }
}
