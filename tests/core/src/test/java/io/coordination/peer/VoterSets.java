package io.coordination.peer;

import io.coordination.peer.LocalStates.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The sets of states that one voter can be in up to a given time, for exhaustive state exploration. Voters communicate
 * only with requesters, never with each other. A voter's actions, their order, and the work it defers are therefore
 * independent of the other voters, except through the messages that it exchanges with requesters. So instead of one
 * state at a time, each set contains all states that the voter can be in, together with the messages that it has sent.
 * When one of its messages arrives, the set is narrowed to the states in which that message was sent.
 *
 * <p>If two states differ only in their sent messages, the state that has sent a subset of them is omitted. The other
 * state covers all of its behaviors, because the additional messages may never be delivered.
 */
final class VoterSets {

    /**
     * A set of states.
     *
     * @param inputs all messages ever sent to the voter, sorted
     */
    @SuppressWarnings("ArrayRecordComponent") // arrays save memory, and there are many instances
    private record StateSet(int tick, boolean isTerminated, int[] inputs, long[] states) {

        @Override
        public boolean equals(Object other) {
            return other instanceof StateSet stateSet
                    && tick == stateSet.tick
                    && isTerminated == stateSet.isTerminated
                    && Arrays.equals(inputs, stateSet.inputs)
                    && Arrays.equals(states, stateSet.states);
        }

        @Override
        public int hashCode() {
            return 31 * Arrays.hashCode(states) + Arrays.hashCode(inputs) + tick;
        }
    }

    /** The state of a voter that has terminated, but whose messages may still arrive. */
    private static final int TERMINATED = Integer.MAX_VALUE;

    private final LocalStates voter;
    private final boolean restarts;
    private final SentSets sent = new SentSets();
    private final Map<StateSet, Integer> idsBySet = new HashMap<>();
    private final List<StateSet> sets = new ArrayList<>();
    private final List<int[]> envelopesBySet = new ArrayList<>();
    private final Map<List<Integer>, Integer> additionCache = new HashMap<>();
    private final Map<List<Integer>, Integer> filterCache = new HashMap<>();
    private final LongMap tickCache = new LongMap();
    private final LongMap restartCache = new LongMap();
    private final LongMap successorCache = new LongMap();
    private final LongMap coverCache = new LongMap();

    /**
     * Creates the sets.
     *
     * @param restarts whether the voter may restart spontaneously and lose its state
     */
    VoterSets(LocalStates voter, boolean restarts) {
        this.voter = voter;
        this.restarts = restarts;
    }

    int initialSet() {
        return closure(0, LocalStates.NO_MESSAGES, new long[] {state(LocalStates.INITIAL_STATE, SentSets.EMPTY)});
    }

    /** Returns the set after further messages have been sent to the voter. */
    int add(int set, int[] newInputs) {
        List<Integer> key = key(set, newInputs);
        Integer result = additionCache.get(key);
        if (result == null) {
            StateSet stateSet = sets.get(set);
            int[] inputs = IntStream.concat(Arrays.stream(stateSet.inputs), Arrays.stream(newInputs))
                    .sorted()
                    .distinct()
                    .toArray();
            result = stateSet.isTerminated
                    ? intern(new StateSet(stateSet.tick, true, inputs, stateSet.states))
                    : closure(stateSet.tick, inputs, stateSet.states);
            additionCache.put(key, result);
        }
        return result;
    }

    /** Narrows the set to the states in which the voter has sent one of these envelopes. */
    int filter(int set, int[] envelopes) {
        List<Integer> key = key(set, envelopes);
        Integer result = filterCache.get(key);
        if (result == null) {
            StateSet stateSet = sets.get(set);
            long[] remaining = Arrays.stream(stateSet.states)
                    .filter(state ->
                            Arrays.stream(envelopes).anyMatch(envelope -> sent.contains(sentOf(state), envelope)))
                    .toArray();
            result = intern(new StateSet(stateSet.tick, stateSet.isTerminated, stateSet.inputs, remaining));
            filterCache.put(key, result);
        }
        return result;
    }

    int tick(int set) {
        int result = tickCache.get(set);
        if (result == LongMap.NONE) {
            StateSet stateSet = sets.get(set);
            result = stateSet.isTerminated
                    ? intern(new StateSet(stateSet.tick + 1, true, stateSet.inputs, stateSet.states))
                    : closure(stateSet.tick + 1, stateSet.inputs, stateSet.states);
            tickCache.put(set, result);
        }
        return result;
    }

    /** Terminates the voter. The messages that it has sent, and those sent to it, remain. */
    int restart(int set) {
        int result = restartCache.get(set);
        if (result == LongMap.NONE) {
            StateSet stateSet = sets.get(set);
            MaximalStates maximal = new MaximalStates();
            for (long state : stateSet.states) {
                maximal.add(TERMINATED, sentOf(state));
            }
            result = intern(new StateSet(stateSet.tick, true, stateSet.inputs, maximal.states()));
            restartCache.put(set, result);
        }
        return result;
    }

    /** Replaces the voter with a successor in the given state. */
    int replaceWithSuccessor(int set, int localState) {
        long key = (long) set << 32 | localState;
        int result = successorCache.get(key);
        if (result == LongMap.NONE) {
            StateSet stateSet = sets.get(set);
            long[] states = Arrays.stream(stateSet.states)
                    .map(state -> state(localState, sentOf(state)))
                    .toArray();
            result = closure(stateSet.tick, stateSet.inputs, states);
            successorCache.put(key, result);
        }
        return result;
    }

    // ---- observations

    /** Returns the envelopes that the voter may have sent. */
    int[] messages(int set) {
        return envelopesBySet.get(set);
    }

    boolean hasRestarted(int set) {
        int localState = localOf(sets.get(set).states[0]);
        return localState == TERMINATED || voter.hasRestarted(localState);
    }

    /** Returns the number of states that the voter can be in. */
    int states(int set) {
        return sets.get(set).states.length;
    }

    int size() {
        return sets.size();
    }

    /** Returns whether every behavior that is possible from the other set is also possible from this set. */
    boolean covers(int set, int other) {
        return set == other
                || coverCache.computeIfAbsent(set, other, () -> computeCovers(sets.get(other), sets.get(set)));
    }

    // ---- steps

    private boolean computeCovers(StateSet subset, StateSet superset) {
        if (subset.isTerminated != superset.isTerminated
                || subset.tick != superset.tick
                || !isSubset(subset.inputs, superset.inputs)) {
            return false;
        }
        int from = 0;
        for (long state : subset.states) {
            int localState = localOf(state);
            while (from < superset.states.length && localOf(superset.states[from]) < localState) {
                from++;
            }
            boolean found = false;
            for (int i = from; !found && i < superset.states.length && localOf(superset.states[i]) == localState; i++) {
                found = sent.includes(sentOf(superset.states[i]), sentOf(state));
            }
            if (!found) {
                return false;
            }
        }
        return true;
    }

    private static List<Integer> key(int set, int[] envelopes) {
        List<Integer> key = new ArrayList<>(1 + envelopes.length);
        key.add(set);
        for (int envelope : envelopes) {
            key.add(envelope);
        }
        return key;
    }

    private static boolean isSubset(int[] subset, int[] superset) {
        int index = 0;
        for (int element : subset) {
            while (index < superset.length && superset[index] < element) {
                index++;
            }
            if (index == superset.length || superset[index] != element) {
                return false;
            }
        }
        return true;
    }

    /** Returns the closure of the states under all events that can occur at this time. */
    private int closure(int tick, int[] inputs, long[] states) {
        MaximalStates maximal = new MaximalStates();
        for (long state : states) {
            maximal.add(localOf(state), sentOf(state));
        }
        while (!maximal.frontier.isEmpty()) {
            long state = maximal.frontier.pop();
            if (maximal.contains(state)) {
                for (int input : inputs) {
                    apply(maximal, state, input, tick);
                }
                apply(maximal, state, LocalStates.TICK, tick);
                if (restarts) {
                    apply(maximal, state, LocalStates.RESTART, tick);
                }
            }
        }
        return intern(new StateSet(tick, false, inputs, maximal.states()));
    }

    private void apply(MaximalStates maximal, long state, int event, int tick) {
        int localState = localOf(state);
        Step step = voter.step(localState, event, tick);
        if (step != null && !step.isNoOp(localState)) {
            maximal.add(step.next(), sent.with(sentOf(state), step.number(), step.sent()));
        }
    }

    private int intern(StateSet stateSet) {
        Integer existingId = idsBySet.putIfAbsent(stateSet, sets.size());
        if (existingId == null) {
            sets.add(stateSet);
            envelopesBySet.add(sent.unionOf(Arrays.stream(stateSet.states).mapToInt(VoterSets::sentOf)));
            return sets.size() - 1;
        }
        return existingId;
    }

    private static long state(int localState, int sent) {
        return (long) localState << 32 | sent;
    }

    private static int localOf(long state) {
        return (int) (state >>> 32);
    }

    private static int sentOf(long state) {
        return (int) state;
    }

    /** For each state of the voter, the maximal sets of messages that it has sent. */
    private final class MaximalStates {

        private final Map<Integer, List<Integer>> sentSetsByState = new HashMap<>();
        private final ArrayDeque<Long> frontier = new ArrayDeque<>();

        void add(int localState, int sentSet) {
            List<Integer> known = sentSetsByState.computeIfAbsent(localState, key -> new ArrayList<>(1));
            for (int knownSet : known) {
                if (sent.includes(knownSet, sentSet)) {
                    return;
                }
            }
            known.removeIf(knownSet -> sent.includes(sentSet, knownSet));
            known.add(sentSet);
            frontier.push(state(localState, sentSet));
        }

        boolean contains(long state) {
            return sentSetsByState.getOrDefault(localOf(state), List.of()).contains(sentOf(state));
        }

        long[] states() {
            return sentSetsByState.entrySet().stream()
                    .flatMapToLong(
                            entry -> entry.getValue().stream().mapToLong(sentSet -> state(entry.getKey(), sentSet)))
                    .sorted()
                    .toArray();
        }
    }
}
