package io.coordination.operation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Releases or skips the operations that depend on a finished operation. */
record Dependents(OperationRegistry registry) {

    /**
     * Called when the caller has been notified that a running operation failed. Dependents that only require its
     * completion keep waiting.
     */
    void failed(Turn turn, Ending ending) {
        turn.failed = true;
        List<Turn.Edge> edges = turn.takeDependents();
        List<Turn.Edge> kept = new ArrayList<>(edges);
        kept.removeIf(Turn.Edge::needsSuccess);
        turn.dependents = kept;
        turn.deadDependents = 0;
        edges.stream().filter(Turn.Edge::needsSuccess).forEach(edge -> skip(edge, turn, ending));
    }

    void settle(Turn turn, Ending ending) {
        for (Turn.Edge edge : turn.takeDependents()) {
            if (edge.needsSuccess() && !ending.isSuccess()) {
                skip(edge, turn, ending);
            } else {
                satisfy(edge.waiting());
            }
        }
    }

    void satisfy(Turn turn) {
        if (turn.state == Turn.State.WAITING && --turn.unmetDependencies == 0) {
            registry.enqueue(turn);
        }
    }

    private void skip(Turn.Edge edge, Turn cause, Ending ending) {
        skip(new SkipCause(edge.waiting(), null, cause.id, ending));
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
                    new Ending(
                            OperationOutcome.SKIPPED,
                            next.exception(),
                            next.ending().at()));
            for (Turn.Edge edge : next.turn().takeDependents()) {
                if (edge.needsSuccess()) {
                    pending.add(new SkipCause(edge.waiting(), next, next.cause(), next.ending()));
                } else {
                    satisfy(edge.waiting());
                }
            }
        }
    }
}
