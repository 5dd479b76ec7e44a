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
 * The possible behaviors of one voter up to a given time. Voters communicate only with requesters, never with each
 * other. A voter's actions, their order, and what it defers are therefore independent of the other voters, except
 * through the messages that it exchanges with requesters. So instead of one state at a time, each set contains all
 * states that the voter can be in, together with the messages that it has sent. When one of its messages arrives, the
 * set is narrowed to the states in which that message was sent.
 *
 * <p>If two states differ only in their sent messages, the state that has sent fewer is omitted, because it can do
 * nothing that the other cannot. Messages are never removed here, but the additional messages need never arrive.
 */
final class VoterSets {

    /**
     * A set of states.
     *
     * @param inputs all messages ever sent to the voter, sorted
     */
    @SuppressWarnings("ArrayRecordComponent") // arrays save memory, and there are many instances
    private record Value(int tick, boolean gone, int[] inputs, long[] states) {

        @Override
        public boolean equals(Object other) {
            return other instanceof Value value
                    && tick == value.tick
                    && gone == value.gone
                    && Arrays.equals(inputs, value.inputs)
                    && Arrays.equals(states, value.states);
        }

        @Override
        public int hashCode() {
            return 31 * Arrays.hashCode(states) + Arrays.hashCode(inputs) + tick;
        }
    }

    /** The state of a voter that has terminated, but whose messages may still arrive. */
    private static final int GONE = Integer.MAX_VALUE;

    private final LocalStates voter;
    private final boolean restarts;
    private final SentSets sent = new SentSets();
    private final Map<Value, Integer> numbers = new HashMap<>();
    private final List<Value> sets = new ArrayList<>();
    private final List<int[]> messages = new ArrayList<>();
    private final Map<List<Integer>, Integer> additions = new HashMap<>();
    private final Map<List<Integer>, Integer> filtered = new HashMap<>();
    private final LongMap ticked = new LongMap();
    private final LongMap restarted = new LongMap();
    private final LongMap successors = new LongMap();
    private final LongMap covers = new LongMap();

    /**
     * Creates the sets.
     *
     * @param restarts whether the voter may restart spontaneously and lose its state
     */
    VoterSets(LocalStates voter, boolean restarts) {
        this.voter = voter;
        this.restarts = restarts;
    }

    int first() {
        return closure(0, LocalStates.NO_MESSAGES, new long[] {state(LocalStates.FIRST, SentSets.EMPTY)});
    }

    /** Returns the set after further messages have been sent to the voter. */
    int add(int set, int[] more) {
        List<Integer> key = key(set, more);
        Integer result = additions.get(key);
        if (result == null) {
            Value value = sets.get(set);
            int[] inputs = IntStream.concat(Arrays.stream(value.inputs), Arrays.stream(more))
                    .sorted()
                    .distinct()
                    .toArray();
            result = value.gone
                    ? number(new Value(value.tick, true, inputs, value.states))
                    : closure(value.tick, inputs, value.states);
            additions.put(key, result);
        }
        return result;
    }

    /** Narrows the set to the states in which the voter has sent one of these envelopes. */
    int filter(int set, int[] envelopes) {
        List<Integer> key = key(set, envelopes);
        Integer result = filtered.get(key);
        if (result == null) {
            Value value = sets.get(set);
            long[] remaining = Arrays.stream(value.states)
                    .filter(state -> Arrays.stream(envelopes).anyMatch(item -> sent.contains(sentOf(state), item)))
                    .toArray();
            result = number(new Value(value.tick, value.gone, value.inputs, remaining));
            filtered.put(key, result);
        }
        return result;
    }

    int tick(int set) {
        int result = ticked.get(set);
        if (result == LongMap.NONE) {
            Value value = sets.get(set);
            result = value.gone
                    ? number(new Value(value.tick + 1, true, value.inputs, value.states))
                    : closure(value.tick + 1, value.inputs, value.states);
            ticked.put(set, result);
        }
        return result;
    }

    /** Terminates the voter. The messages that it has sent, and those sent to it, remain. */
    int restart(int set) {
        int result = restarted.get(set);
        if (result == LongMap.NONE) {
            Value value = sets.get(set);
            MaximalStates maximal = new MaximalStates();
            for (long state : value.states) {
                maximal.add(GONE, sentOf(state));
            }
            result = number(new Value(value.tick, true, value.inputs, maximal.states()));
            restarted.put(set, result);
        }
        return result;
    }

    /** Replaces the voter with a successor in the given state. */
    int replaceWithSuccessor(int set, int local) {
        long key = (long) set << 32 | local;
        int result = successors.get(key);
        if (result == LongMap.NONE) {
            Value value = sets.get(set);
            long[] states = Arrays.stream(value.states)
                    .map(state -> state(local, sentOf(state)))
                    .toArray();
            result = closure(value.tick, value.inputs, states);
            successors.put(key, result);
        }
        return result;
    }

    // ---- observations

    /** Returns the envelopes that the voter may have sent. */
    int[] messages(int set) {
        return messages.get(set);
    }

    boolean hasRestarted(int set) {
        int local = localOf(sets.get(set).states[0]);
        return local == GONE || voter.hasRestarted(local);
    }

    /** Returns the number of states that the voter can be in. */
    int states(int set) {
        return sets.get(set).states.length;
    }

    int size() {
        return sets.size();
    }

    /** Returns whether every future of the other set is also possible from this set. */
    boolean covers(int set, int other) {
        return set == other || covers.computeIfAbsent(set, other, () -> computeCovers(sets.get(other), sets.get(set)));
    }

    // ---- steps

    private boolean computeCovers(Value smaller, Value more) {
        if (smaller.gone != more.gone || smaller.tick != more.tick || !isSubset(smaller.inputs, more.inputs)) {
            return false;
        }
        int from = 0;
        for (long state : smaller.states) {
            int local = localOf(state);
            while (from < more.states.length && localOf(more.states[from]) < local) {
                from++;
            }
            boolean found = false;
            for (int i = from; !found && i < more.states.length && localOf(more.states[i]) == local; i++) {
                found = sent.includes(sentOf(more.states[i]), sentOf(state));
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
        for (int item : envelopes) {
            key.add(item);
        }
        return key;
    }

    private static boolean isSubset(int[] smaller, int[] more) {
        int at = 0;
        for (int item : smaller) {
            while (at < more.length && more[at] < item) {
                at++;
            }
            if (at == more.length || more[at] != item) {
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
        return number(new Value(tick, false, inputs, maximal.states()));
    }

    private void apply(MaximalStates maximal, long state, int event, int tick) {
        int local = localOf(state);
        Step step = voter.step(local, event, tick);
        if (step != null && !step.isNoOp(local)) {
            maximal.add(step.next(), sent.with(sentOf(state), step.number(), step.sent()));
        }
    }

    private int number(Value value) {
        Integer number = numbers.putIfAbsent(value, sets.size());
        if (number == null) {
            sets.add(value);
            messages.add(sent.unionOf(Arrays.stream(value.states).mapToInt(VoterSets::sentOf)));
            return sets.size() - 1;
        }
        return number;
    }

    private static long state(int local, int sent) {
        return (long) local << 32 | sent;
    }

    private static int localOf(long state) {
        return (int) (state >>> 32);
    }

    private static int sentOf(long state) {
        return (int) state;
    }

    /** For each state of the voter, the maximal sets of messages that it has sent. */
    private final class MaximalStates {

        private final Map<Integer, List<Integer>> sentBy = new HashMap<>();
        private final ArrayDeque<Long> frontier = new ArrayDeque<>();

        void add(int local, int more) {
            List<Integer> known = sentBy.computeIfAbsent(local, key -> new ArrayList<>(1));
            for (int item : known) {
                if (sent.includes(item, more)) {
                    return;
                }
            }
            known.removeIf(item -> sent.includes(more, item));
            known.add(more);
            frontier.push(state(local, more));
        }

        boolean contains(long state) {
            return sentBy.getOrDefault(localOf(state), List.of()).contains(sentOf(state));
        }

        long[] states() {
            return sentBy.entrySet().stream()
                    .flatMapToLong(entry -> entry.getValue().stream().mapToLong(item -> state(entry.getKey(), item)))
                    .sorted()
                    .toArray();
        }
    }
}
