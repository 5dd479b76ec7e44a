package io.coordination.operation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Releases or skips the operations that depend on a finished operation. Each operation is represented by its
 * {@link Turn}.
 */
record DependencyResolver(OperationRegistry registry) {

    /**
     * Called when the caller has been notified that a running operation failed. Dependents that only require its
     * completion keep waiting.
     */
    void onFailure(Turn turn, Completion completion) {
        turn.failed = true;
        List<Turn.DependencyEdge> edges = turn.takeDependents();
        List<Turn.DependencyEdge> remainingEdges = new ArrayList<>(edges);
        remainingEdges.removeIf(Turn.DependencyEdge::needsSuccess);
        turn.dependents = remainingEdges;
        turn.finishedDependentCount = 0;
        edges.stream().filter(Turn.DependencyEdge::needsSuccess).forEach(edge -> skip(edge, turn, completion));
    }

    void onFinished(Turn turn, Completion completion) {
        for (Turn.DependencyEdge edge : turn.takeDependents()) {
            if (edge.needsSuccess() && !completion.isSuccess()) {
                skip(edge, turn, completion);
            } else {
                markDependencyMet(edge.waiting());
            }
        }
    }

    void markDependencyMet(Turn turn) {
        if (turn.state == Turn.State.WAITING && --turn.unmetDependencies == 0) {
            registry.enqueue(turn);
        }
    }

    private void skip(Turn.DependencyEdge edge, Turn cause, Completion completion) {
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
            if (next.turn().state != Turn.State.WAITING) {
                continue;
            }
            registry.drop(
                    next.turn(),
                    new Completion(
                            OperationOutcome.SKIPPED,
                            next.toException(),
                            next.ending().endedAt()));
            for (Turn.DependencyEdge edge : next.turn().takeDependents()) {
                if (edge.needsSuccess()) {
                    pending.add(new SkipCause(edge.waiting(), next, next.cause(), next.ending()));
                } else {
                    markDependencyMet(edge.waiting());
                }
            }
        }
    }
}
