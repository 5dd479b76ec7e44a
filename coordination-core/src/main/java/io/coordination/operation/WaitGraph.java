package io.coordination.operation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The graph of waits between operations, each represented by a {@link Turn}. Every operation that is reachable from a
 * wait must finish before that wait can end. If the search reaches the waiting operation itself, that operation is
 * deadlocked. If it reaches a queued operation, the queued operation can borrow the execution slot of the waiting one.
 */
final class WaitGraph {

    private final TurnQueue queue;
    private final Turn blocked;
    private final Map<Turn, Turn> predecessors = new HashMap<>();
    private final Deque<Turn> pending = new ArrayDeque<>();

    WaitGraph(TurnQueue queue, Turn blocked) {
        this.queue = queue;
        this.blocked = blocked;
    }

    WaitResolution search(Wait wait) {
        visit(findAwaitedOperation(wait), blocked);
        Turn borrower = null;
        while (!pending.isEmpty()) {
            Turn turn = pending.pop();
            if (turn == blocked) {
                return new WaitResolution.Deadlock(path());
            }
            switch (turn.state) {
                case WAITING -> turn.prerequisites.forEach(prerequisite -> visit(prerequisite, turn));
                case QUEUED -> {
                    Turn holder = findKeyHolder(turn);
                    if (holder != null) {
                        visit(holder, turn);
                    } else if (borrower == null) {
                        borrower = turn;
                    }
                }
                case STARTED -> {
                    turn.waits.forEach(next -> visit(findAwaitedOperation(next), turn));
                    visit(turn.caller == null ? null : turn.caller.awaitedOperation, turn);
                }
                case FINISHED -> {}
            }
        }
        return borrower == null ? new WaitResolution.Await() : new WaitResolution.Lend(borrower);
    }

    /** Returns the operation that must first release the key of a queued operation, or null if there is none. */
    private @Nullable Turn findKeyHolder(Turn queued) {
        Turn holder = queued.key == null ? null : queue.holder(queued.key);
        if (queued.key == null || holder != blocked.root) {
            return holder;
        }
        Turn sibling = blocked.findConcurrentWithKey(queued.key);
        return sibling != null && !queued.boundToThread && sibling.isAwaitingTransactionOf(blocked) ? null : sibling;
    }

    private @Nullable Turn findAwaitedOperation(Wait wait) {
        return wait instanceof Wait.OnTurn onTurn ? onTurn.turn() : queue.holder(((Wait.OnKey) wait).key());
    }

    private void visit(@Nullable Turn target, Turn predecessor) {
        if (target != null
                && target.state != Turn.State.FINISHED
                && predecessors.putIfAbsent(target, predecessor) == null) {
            pending.push(target);
        }
    }

    private List<String> path() {
        List<String> path = new ArrayList<>();
        path.add(blocked.id);
        for (Turn current = predecessors.get(blocked);
                current != null && current != blocked;
                current = predecessors.get(current)) {
            path.add(current.id);
        }
        path.add(blocked.id);
        Collections.reverse(path);
        return path;
    }
}
