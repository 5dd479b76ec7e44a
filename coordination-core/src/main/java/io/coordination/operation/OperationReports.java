package io.coordination.operation;

import io.coordination.time.Moment;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Creates the reports, statuses and counts that callers and observers receive from the executor's internal record of an
 * operation.
 */
final class OperationReports {

    private OperationReports() {}

    static OperationReport of(OperationTask task, Completion completion, Moment now) {
        OperationRun run = task.run;
        BodyOutcome body = run == null ? BodyOutcome.NOT_STARTED : run.body;
        return new OperationReport(
                task.id,
                task.operation.name(),
                task.options.priority(),
                completion.outcome(),
                body,
                run == null || body == BodyOutcome.NOT_STARTED ? 0 : run.attempt,
                waitTimeOf(task, now),
                run == null ? Duration.ZERO : run.ran(),
                completion.failure(),
                run == null ? List.of() : run.rollbackStack.reports,
                task.outer == null ? null : task.outer.id,
                now.instant());
    }

    static OperationStatus createStatus(OperationTask task, Moment submitted, @Nullable String thread, Moment now) {
        OperationRun run = task.run;
        return new OperationStatus(
                task.id,
                task.operation.name(),
                task.operation.key(),
                task.priority,
                stateOf(task),
                submitted.instant(),
                waitTimeOf(task, now),
                run == null ? Duration.ZERO : Duration.ofNanos(Math.max(0, now.nanos() - run.startedAt)),
                listUnfinishedDependencies(task),
                thread);
    }

    static OperationState stateOf(OperationTask task) {
        if (task.run != null) {
            return task.run.state();
        }
        return switch (task.state) {
            case WAITING -> OperationState.WAITING;
            case QUEUED -> OperationState.QUEUED;
            case STARTED -> OperationState.RUNNING;
            case FINISHED -> OperationState.SETTLED;
        };
    }

    private static List<String> listUnfinishedDependencies(OperationTask task) {
        return task.prerequisites.stream()
                .filter(prerequisite -> prerequisite.state != OperationTask.State.FINISHED)
                .limit(OperationStatus.MOST_SHOWN)
                .map(prerequisite -> prerequisite.id)
                .toList();
    }

    static OperationCounts createCounts(OperationScheduler scheduler, List<OperationTask> running) {
        Map<Priority, Integer> queued = new EnumMap<>(Priority.class);
        for (Priority priority : Priority.values()) {
            queued.put(priority, scheduler.registry.queue.size(priority));
        }
        List<OperationTask> abandoned = running.stream()
                .filter(task -> stateOf(task) == OperationState.ABANDONED)
                .toList();
        long topLevelCount = running.stream()
                .filter(task -> task.outer == null && stateOf(task) != OperationState.ABANDONED)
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
    static Duration waitTimeOf(OperationTask task, Moment now) {
        long until = task.run == null ? now.nanos() : task.run.startedAt;
        return Duration.ofNanos(Math.max(0, until - task.submittedAt));
    }
}
