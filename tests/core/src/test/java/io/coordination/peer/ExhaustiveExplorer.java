package io.coordination.peer;

import io.coordination.peer.LocalStates.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Performs the same search as {@link Explorer}, but without any reduction: it visits every state of all five instances,
 * with every set of sent messages. Used with narrow bounds to cross-check the explorer.
 */
final class ExhaustiveExplorer {

    private static final int NODE_COUNT = 5;
    private static final int FIRST_VOTER_INDEX = 2;

    /**
     * A global state.
     *
     * @param nodes the states of the requesters p and q, and of the voters a, b and c
     * @param token the highest fencing token base that has been held
     */
    private record State(int tick, List<Integer> nodes, BitSet sent, long token) {}

    private final ExplorationBounds bounds;
    private final EnvelopeTable envelopes;
    private final List<LocalStates> nodes = new ArrayList<>();
    private final Set<State> visited = new HashSet<>();
    private final ArrayDeque<State> frontier = new ArrayDeque<>();
    private final Set<List<Long>> seen = new HashSet<>();
    private @Nullable String violation;

    ExhaustiveExplorer(ExplorationBounds bounds) {
        this.bounds = bounds;
        this.envelopes = new EnvelopeTable(bounds.group().fingerprint());
        for (String name : ExplorationBounds.REQUESTERS) {
            nodes.add(new LocalStates(name, bounds, envelopes));
        }
        for (String name : ExplorationBounds.VOTERS) {
            // If voters recover by waiting, each may restart once. If a voter recovers by reading, only the first may
            // restart.
            boolean mayRestart = bounds.recoveryMode() == Recovery.Mode.WAIT || name.equals("a");
            nodes.add(new LocalStates(name, mayRestart ? bounds : bounds.withCrashes(0), envelopes));
        }
    }

    void run() {
        add(new State(0, List.of(0, 0, 0, 0, 0), new BitSet(), 0));
        while (!frontier.isEmpty() && violation == null) {
            expand(frontier.pop());
        }
    }

    int states() {
        return visited.size();
    }

    /** See {@link ExplorationResult#pairs}. */
    long pairs() {
        return visited.stream()
                .map(state -> List.of(state.tick, state.nodes.get(0), state.nodes.get(1)))
                .distinct()
                .count();
    }

    /** See {@link ExplorationResult#seen}. */
    Set<List<Long>> seen() {
        return seen;
    }

    @Nullable
    String violation() {
        return violation;
    }

    private void expand(State state) {
        for (int nodeIndex = 0; nodeIndex < NODE_COUNT; nodeIndex++) {
            for (int event = LocalStates.RESTART; event <= LocalStates.TICK; event++) {
                apply(state, nodeIndex, event);
            }
            for (int message = state.sent.nextSetBit(0); message >= 0; message = state.sent.nextSetBit(message + 1)) {
                boolean isRecipient = nodeIndex < FIRST_VOTER_INDEX
                        ? envelopes.isToRequester(message, nodeIndex)
                        : envelopes.isToVoter(message, nodeIndex - FIRST_VOTER_INDEX);
                if (isRecipient) {
                    apply(state, nodeIndex, message);
                }
            }
        }
        if (state.tick < bounds.ticks()) {
            add(new State(state.tick + 1, state.nodes, state.sent, state.token));
        }
    }

    private void apply(State state, int nodeIndex, int event) {
        LocalStates node = nodes.get(nodeIndex);
        int before = state.nodes.get(nodeIndex);
        Step step = node.step(before, event, state.tick);
        if (step == null || step.isNoOp(before)) {
            return;
        }
        List<Integer> next = new ArrayList<>(state.nodes);
        next.set(nodeIndex, step.next());
        BitSet sent = (BitSet) state.sent.clone();
        for (int envelope : step.sent()) {
            sent.set(envelope);
        }
        long token = state.token;
        if (node.isHeld(step.next(), state.tick) && node.tenure(step.next()) != node.tenure(before)) {
            long tokenBase =
                    node.tokenBase(step.next()) - ExplorationBounds.at(0).micros();
            if (tokenBase <= token) {
                violation = "the token does not rise";
            }
            token = Math.max(token, tokenBase);
        }
        add(new State(state.tick, List.copyOf(next), sent, token));
    }

    private void add(State state) {
        if (!visited.add(state)) {
            return;
        }
        long tokenBaseOfP = heldTokenBase(state, 0);
        long tokenBaseOfQ = heldTokenBase(state, 1);
        if (tokenBaseOfP != 0 && tokenBaseOfQ != 0) {
            violation = "two holders";
        }
        seen.add(List.of((long) state.tick, tokenBaseOfP, tokenBaseOfQ, state.token));
        frontier.push(state);
    }

    private long heldTokenBase(State state, int nodeIndex) {
        LocalStates node = nodes.get(nodeIndex);
        int localState = state.nodes.get(nodeIndex);
        return node.isHeld(localState, state.tick) ? node.tokenBase(localState) : 0;
    }
}
