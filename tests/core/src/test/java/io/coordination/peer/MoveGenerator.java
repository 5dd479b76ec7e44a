package io.coordination.peer;

import io.coordination.peer.LocalStates.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Generates the moves that one node can make next from a row (a set of cluster states) of {@link ClusterStates}.
 *
 * <p>A <em>silent</em> event is a message arrival or a tick after which the node sends nothing and neither acquires nor
 * loses the lease. It commutes with the events of other nodes, because they never remove a message and cannot observe
 * it. It also commutes with time if it leads to the same state one tick later, which is checked. It can therefore be
 * postponed until just before the node's next non-silent event, and even further if it also commutes with that event,
 * which is checked too. As a result, no rows are stored for silent events: each move consists of any number of silent
 * events followed by one non-silent event. No node acquires the lease in an omitted state, and the holder is the same
 * as in the preceding row.
 *
 * <p>Messages from one voter that have the same effect on the node are merged into one event, which means that any of
 * them was sent.
 */
final class MoveGenerator {

    /**
     * One move of a node.
     *
     * @param row the resulting row
     * @param events the events in order, each given as the messages that have the same effect
     * @param heldBase the fencing token base if the node acquired the lease with this move, otherwise 0
     * @param lost whether the node lost its lease
     */
    @SuppressWarnings("ArrayRecordComponent") // Arrays save memory, because there are many instances
    record Move(int[] row, int[][] events, long heldBase, boolean lost) {}

    @SuppressWarnings("ArrayRecordComponent") // Arrays save memory, because there are many instances
    private record SilentRow(int[] row, int[][] events) {}

    /** A group of events that have the same effect on a node. */
    private record Event(int from, Step step, boolean isSilent, List<Integer> messages) {}

    private final ClusterStates clusterStates;
    private final boolean storesSilentEvents;
    private final List<SilentRow> silentQueue = new ArrayList<>();

    /** The silent rows, keyed by the state of the node. */
    private final Map<Integer, List<int[]>> silentRows = new HashMap<>();

    private List<Move> moves = new ArrayList<>();
    private LocalStates node;
    private int nodeIndex;
    private int tick;

    /**
     * Creates a generator.
     *
     * @param storesSilentEvents whether every event, including a silent one, is a separate move
     */
    MoveGenerator(ClusterStates clusterStates, boolean storesSilentEvents) {
        this.clusterStates = clusterStates;
        this.storesSilentEvents = storesSilentEvents;
        this.node = clusterStates.node(0);
    }

    List<Move> generate(int index, int[] row, int currentTick) {
        nodeIndex = index;
        node = clusterStates.node(index);
        tick = currentTick;
        moves = new ArrayList<>();
        silentQueue.clear();
        silentRows.clear();
        silentQueue.add(new SilentRow(row, new int[0][]));
        for (int i = 0; i < silentQueue.size(); i++) {
            expand(silentQueue.get(i));
        }
        return moves;
    }

    private void expand(SilentRow current) {
        List<Event> events = new ArrayList<>();
        int localState = current.row[nodeIndex];
        for (int event = LocalStates.RENEW; event <= LocalStates.TICK; event++) {
            add(events, localState, ClusterStates.NONE, event);
        }
        for (int from = 0; from < ExplorationBounds.VOTERS.size(); from++) {
            for (int message : clusterStates.messages(current.row, from, nodeIndex)) {
                add(events, localState, from, message);
            }
        }
        for (Event event : events) {
            apply(current, event);
        }
    }

    private void add(List<Event> events, int localState, int from, int event) {
        Step step = node.step(localState, event, tick);
        if (step == null || step.isNoOp(localState)) {
            return;
        }
        boolean isSilent =
                !storesSilentEvents && isSilent(localState, step) && isCommutativeWithTick(localState, step, event);
        for (Event other : events) {
            if (from != ClusterStates.NONE
                    && other.from == from
                    && other.step.number() == step.number()
                    && other.isSilent == isSilent) {
                other.messages.add(event);
                return;
            }
        }
        events.add(new Event(from, step, isSilent, new ArrayList<>(List.of(event))));
    }

    private void apply(SilentRow current, Event event) {
        Step step = event.step;
        int[] messages = event.messages.stream().mapToInt(Integer::intValue).toArray();
        int[][] events = Arrays.copyOf(current.events, current.events.length + 1);
        events[current.events.length] = messages;
        if (!event.isSilent && canBePostponed(silentQueue.get(0).row[nodeIndex], events, step)) {
            return;
        }
        int[] next = current.row.clone();
        next[nodeIndex] = step.next();
        if (event.from != ClusterStates.NONE) {
            clusterStates.recordArrival(next, event.from, messages);
        }
        if (event.isSilent) {
            addSilent(next, events);
            return;
        }
        clusterStates.recordSent(next, step.sent());
        if (nodeIndex == ClusterStates.RESTARTED && node.hasJoined(step.next())) {
            clusterStates.rejoin(next);
        }
        long before = node.tenure(current.row[nodeIndex]);
        long after = node.tenure(step.next());
        boolean lost = before != 0 && after == 0 && messages[0] != LocalStates.RELEASE;
        moves.add(new Move(next, events, after != 0 && after != before ? node.tokenBase(step.next()) : 0, lost));
    }

    private void addSilent(int[] next, int[][] events) {
        List<int[]> rowsWithSameState = silentRows.computeIfAbsent(next[nodeIndex], key -> new ArrayList<>(1));
        for (int[] other : rowsWithSameState) {
            if (clusterStates.coversVoters(other, next)) {
                return;
            }
        }
        rowsWithSameState.add(next);
        silentQueue.add(new SilentRow(next, events));
    }

    private boolean isSilent(int localState, Step step) {
        return step.sent().length == 0
                && node.hasJoined(step.next()) == node.hasJoined(localState)
                && node.tenure(step.next()) == node.tenure(localState)
                && node.isHeld(step.next(), tick) == node.isHeld(localState, tick);
    }

    private boolean isCommutativeWithTick(int localState, Step step, int event) {
        return tick == clusterStates.bounds().ticks() || isSame(step, node.step(localState, event, tick + 1));
    }

    /** Whether one of the preceding silent events could equally happen after the non-silent event. */
    private boolean canBePostponed(int initialState, int[][] events, Step step) {
        int last = events.length - 1;
        for (int skipped = 0; skipped < last; skipped++) {
            int localState = stateWithout(initialState, events, skipped);
            Step reorderedStep = localState == ClusterStates.NONE ? null : step(localState, events[last]);
            if (reorderedStep != null && Arrays.equals(reorderedStep.sent(), step.sent())) {
                Step after = step(reorderedStep.next(), events[skipped]);
                if (after != null && after.next() == step.next() && isSilent(reorderedStep.next(), after)) {
                    return true;
                }
            }
        }
        return false;
    }

    private int stateWithout(int initialState, int[][] events, int skipped) {
        int localState = initialState;
        for (int i = 0; i < events.length - 1; i++) {
            if (i != skipped) {
                Step candidate = step(localState, events[i]);
                if (candidate == null || !isSilent(localState, candidate)) {
                    return ClusterStates.NONE;
                }
                localState = candidate.next();
            }
        }
        return localState;
    }

    private static boolean isSame(Step candidate, @Nullable Step other) {
        return other != null && candidate.number() == other.number();
    }

    /** Returns the step that all given events cause in this state, or null if their effects differ. */
    private @Nullable Step step(int localState, int[] messages) {
        Step firstStep = node.step(localState, messages[0], tick);
        for (int message : messages) {
            if (firstStep != null && !isSame(firstStep, node.step(localState, message, tick))) {
                return null;
            }
        }
        return firstStep;
    }
}
