package io.coordination.operation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Releases or skips the operations that depend on a finished operation.
 */
record DependencyResolver(OperationRegistry registry) {

    /**
     * Called when the caller has been notified that a running operation failed. Dependents that only require its
     * completion keep waiting.
     */
    void onFailure(OperationTask task, Completion completion) {
        List<OperationTask.DependencyEdge> edges = task.takeDependents();
        List<OperationTask.DependencyEdge> remainingEdges = new ArrayList<>(edges);
        remainingEdges.removeIf(OperationTask.DependencyEdge::needsSuccess);
        task.dependents = remainingEdges;
        task.finishedDependentCount = 0;
        edges.stream().filter(OperationTask.DependencyEdge::needsSuccess).forEach(edge -> skip(edge, task, completion));
    }

    void onFinished(OperationTask task, Completion completion) {
        for (OperationTask.DependencyEdge edge : task.takeDependents()) {
            if (edge.needsSuccess() && !completion.isSuccess()) {
                skip(edge, task, completion);
            } else {
                markDependencyMet(edge.waiting());
            }
        }
    }

    void markDependencyMet(OperationTask task) {
        if (task.state == OperationTask.State.WAITING && --task.unmetDependencies == 0) {
            registry.enqueue(task);
        }
    }

    private void skip(OperationTask.DependencyEdge edge, OperationTask cause, Completion completion) {
        skip(new SkipCause(edge.waiting(), null, cause.id, completion));
    }

    /**
     * Skips an operation and all operations that require its success. Uses a work list instead of recursion, because
     * chains may be long.
     */
    void skip(SkipCause start) {
        Deque<SkipCause> pending = new ArrayDeque<>();
        pending.add(start);
        while (!pending.isEmpty()) {
            SkipCause next = pending.poll();
            if (next.task().state != OperationTask.State.WAITING) {
                continue;
            }
            registry.drop(
                    next.task(),
                    new Completion(
                            OperationOutcome.SKIPPED,
                            next.toException(),
                            next.completion().endedAt()));
            for (OperationTask.DependencyEdge edge : next.task().takeDependents()) {
                if (edge.needsSuccess()) {
                    pending.add(new SkipCause(edge.waiting(), next, next.cause(), next.completion()));
                } else {
                    markDependencyMet(edge.waiting());
                }
            }
        }
    }
}
