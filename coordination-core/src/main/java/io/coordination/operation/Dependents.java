package io.coordination.operation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Releases or skips the operations that depend on a finished operation. */
record Dependents(TurnBook book) {

    /**
     * Called when the caller has been notified that a running operation failed. Dependents that only require its
     * completion keep waiting.
     */
    void failed(Turn turn, Ending how) {
        turn.failed = true;
        List<Turn.Edge> edges = turn.takeDependents();
        List<Turn.Edge> kept = new ArrayList<>(edges);
        kept.removeIf(Turn.Edge::needsSuccess);
        turn.dependents = kept;
        turn.deadDependents = 0;
        edges.stream().filter(Turn.Edge::needsSuccess).forEach(edge -> skip(edge, turn, how));
    }

    void settle(Turn turn, Ending how) {
        for (Turn.Edge edge : turn.takeDependents()) {
            if (edge.needsSuccess() && !how.isSuccess()) {
                skip(edge, turn, how);
            } else {
                satisfy(edge.waiting());
            }
        }
    }

    void satisfy(Turn turn) {
        if (turn.state == Turn.State.WAITING && --turn.missing == 0) {
            book.enqueue(turn);
        }
    }

    private void skip(Turn.Edge edge, Turn cause, Ending how) {
        skip(new Skipped(edge.waiting(), null, cause.id, how));
    }

    /**
     * Skips an operation and all operations that require its success. Uses a work list instead of recursion, because
     * chains may be long.
     */
    void skip(Skipped start) {
        Deque<Skipped> left = new ArrayDeque<>();
        left.add(start);
        while (!left.isEmpty()) {
            Skipped next = left.poll();
            if (next.turn().state != Turn.State.WAITING) {
                continue;
            }
            book.drop(
                    next.turn(),
                    new Ending(
                            OperationOutcome.SKIPPED,
                            next.exception(),
                            next.how().at()));
            for (Turn.Edge edge : next.turn().takeDependents()) {
                if (edge.needsSuccess()) {
                    left.add(new Skipped(edge.waiting(), next, next.cause(), next.how()));
                } else {
                    satisfy(edge.waiting());
                }
            }
        }
    }
}
