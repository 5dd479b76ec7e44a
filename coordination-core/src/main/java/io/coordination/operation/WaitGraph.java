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
 * Which operations wait for which. All that is reached from a wait has to happen before it can end. So if the search
 * reaches the waiting operation itself, that one can never go on; and if it reaches a queued operation, that one can
 * have the turn meanwhile.
 */
final class WaitGraph {

    private final TurnQueue queue;
    private final Turn blocked;
    private final Map<Turn, Turn> from = new HashMap<>();
    private final Deque<Turn> left = new ArrayDeque<>();

    WaitGraph(TurnQueue queue, Turn blocked) {
        this.queue = queue;
        this.blocked = blocked;
    }

    Unblocking search(Wait wait) {
        reach(resolve(wait), blocked);
        Turn lendTo = null;
        while (!left.isEmpty()) {
            Turn turn = left.pop();
            if (turn == blocked) {
                return new Unblocking.Deadlock(path());
            }
            switch (turn.state) {
                case WAITING -> turn.prerequisites.forEach(before -> reach(before, turn));
                case QUEUED -> {
                    Turn holder = holderFor(turn);
                    if (holder != null) {
                        reach(holder, turn);
                    } else if (lendTo == null) {
                        lendTo = turn;
                    }
                }
                case TAKEN -> {
                    turn.waits.forEach(next -> reach(resolve(next), turn));
                    reach(turn.caller == null ? null : turn.caller.awaits, turn);
                }
                case OVER -> {}
            }
        }
        return lendTo == null ? new Unblocking.Await() : new Unblocking.Lend(lendTo);
    }

    /** The operation that has to give back the key of a queued one first; null if none has to. */
    private @Nullable Turn holderFor(Turn queued) {
        Turn holder = queued.key == null ? null : queue.holder(queued.key);
        if (queued.key == null || holder != blocked.root) {
            return holder;
        }
        Turn beside = blocked.besideWith(queued.key);
        return beside != null && !queued.boundToThread && beside.isInHandsOf(blocked) ? null : beside;
    }

    private @Nullable Turn resolve(Wait wait) {
        return wait instanceof Wait.OnTurn onTurn ? onTurn.turn() : queue.holder(((Wait.OnKey) wait).key());
    }

    private void reach(@Nullable Turn turn, Turn by) {
        if (turn != null && turn.state != Turn.State.OVER && from.putIfAbsent(turn, by) == null) {
            left.push(turn);
        }
    }

    private List<String> path() {
        List<String> path = new ArrayList<>();
        path.add(blocked.id);
        for (Turn at = from.get(blocked); at != null && at != blocked; at = from.get(at)) {
            path.add(at.id);
        }
        path.add(blocked.id);
        Collections.reverse(path);
        return path;
    }
}
