package io.coordination.peer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The states that one node can be in, and the effect of each event on them. A node's behavior depends only on its
 * state, the event and the time. Each step is therefore computed once and cached, using a real {@link PeerNode} that is
 * brought into the state by replaying the first history that reached it.
 */
final class LocalStates {

    // Events other than messages; a message is identified by its number
    static final int TICK = -1;
    static final int ACQUIRE = -2;
    static final int RELEASE = -3;
    static final int RENEW = -4;
    static final int RESTART = -5;

    /** The descriptions of these events, in the same order. */
    static final List<String> EVENT_DESCRIPTIONS = List.of("ticks", "wants", "releases", "renews", "restarts");

    /** The initial state. */
    static final int INITIAL_STATE = 0;

    static final int[] NO_MESSAGES = {};

    private static final int EVENT_OFFSET = 8;
    private static final int EVENT_BITS = 20;
    private static final int TICK_BITS = 8;

    /**
     * The effect of an event on a state. Equal steps are represented by the same object.
     *
     * @param number the unique number of the step
     * @param next the resulting state, which is the same state if nothing changes
     * @param sent the numbers of the envelopes that the node sends
     */
    @SuppressWarnings("ArrayRecordComponent") // Arrays save memory, because there are many instances
    record Step(int number, int next, int[] sent) {

        boolean isNoOp(int state) {
            return next == state && sent.length == 0;
        }
    }

    /**
     * A cached state: how it was first reached, and its observable properties. A tenure is one continuous period of
     * holding the lease.
     */
    private record KnownState(
            int before,
            int event,
            int tick,
            long heldAt,
            long tokenBase,
            long tenure,
            boolean hasJoined,
            boolean hasRestarted) {}

    private final String name;
    private final ExplorationBounds bounds;
    private final EnvelopeTable envelopes;
    private final Map<StateDigest.Value, Integer> numbers = new HashMap<>();
    private final List<KnownState> knownStates = new ArrayList<>();

    /**
     * For states that were reached on several paths, the last such path: the previous state, the event and the tick.
     */
    private final Map<Integer, int[]> alternativePaths = new HashMap<>();

    private final LongMap stepPositions = new LongMap();
    private final Map<List<Integer>, Integer> stepNumbers = new HashMap<>();
    private final List<Step> steps = new ArrayList<>();
    private final LongMap renamedStates = new LongMap();
    private @Nullable LiveNode cachedNode;
    private int cachedNodeState;

    LocalStates(String name, ExplorationBounds bounds, EnvelopeTable envelopes) {
        this.name = name;
        this.bounds = bounds;
        this.envelopes = envelopes;
        intern(createNode(), -1, TICK, 0);
    }

    /** Returns the step, or null if the event is impossible in this state or exceeds the bounds. */
    @Nullable
    Step step(int state, int event, int tick) {
        long key = ((long) state << TICK_BITS | tick) << EVENT_BITS | event + EVENT_OFFSET;
        int position = stepPositions.get(key);
        if (position == LongMap.NONE) {
            position = computeStep(state, event, tick);
            stepPositions.put(key, position);
        }
        return position == 0 ? null : steps.get(position - 1);
    }

    /**
     * Returns the state that results from the same history with renamed voters. The names of the voters affect only the
     * order in which a node iterates over them, and no message depends on that order.
     */
    int renamed(int state, int renaming) {
        if (state == INITIAL_STATE || renaming == EnvelopeTable.IDENTITY) {
            return state;
        }
        long key = (long) state << 3 | renaming;
        int renamedState = renamedStates.get(key);
        if (renamedState == LongMap.NONE) {
            KnownState entry = this.knownStates.get(state);
            int event = entry.event < 0 ? entry.event : envelopes.renamed(entry.event, renaming);
            Step step = step(renamed(entry.before, renaming), event, entry.tick);
            if (step == null) {
                throw new IllegalStateException("the behavior of " + name + " depends on the names of the voters");
            }
            renamedState = step.next();
            renamedStates.put(key, renamedState);
        }
        return renamedState;
    }

    // ---- Observable properties of a state

    boolean isHeld(int state, int tick) {
        return (knownStates.get(state).heldAt >> tick & 1) != 0;
    }

    /** Returns the fencing token base of the lease that is currently held, or of the pending request. */
    long tokenBase(int state) {
        return knownStates.get(state).tokenBase;
    }

    /**
     * Returns a value that distinguishes one period of holding the lease from another, or 0 if the lease was never
     * held.
     */
    long tenure(int state) {
        return knownStates.get(state).tenure;
    }

    boolean hasJoined(int state) {
        return knownStates.get(state).hasJoined;
    }

    boolean hasRestarted(int state) {
        return knownStates.get(state).hasRestarted;
    }

    /** Returns the number of states in which the voter has restarted and votes again. */
    long rejoinedStateCount() {
        return knownStates.stream()
                .filter(entry -> entry.hasJoined && entry.hasRestarted)
                .count();
    }

    int size() {
        return knownStates.size();
    }

    /**
     * Verifies that states with the same digest behave equally. For each state that was reached on two paths, every
     * step computed after one path is repeated after the other.
     *
     * @return the number of steps compared
     */
    int verifyDigests() {
        int[] compared = {0};
        stepPositions.keys().forEach(key -> {
            int event = (int) (key & (1 << EVENT_BITS) - 1) - EVENT_OFFSET;
            int tick = (int) (key >> EVENT_BITS & (1 << TICK_BITS) - 1);
            int state = (int) (key >> EVENT_BITS + TICK_BITS);
            int[] path = alternativePaths.get(state);
            if (path != null && path[2] <= tick) {
                LiveNode live = replay(path[0]);
                live.apply(path[1], path[2]);
                live.takeSent();
                boolean isPossible = live.apply(event, tick);
                Step step = step(state, event, tick);
                compared[0]++;
                if (isPossible != (step != null)
                        || step != null
                                && (numbers.getOrDefault(live.digest(), -1) != step.next()
                                        || !Arrays.equals(live.takeSent(), step.sent()))) {
                    throw new PeerViolation("two states of " + name
                            + " have the same digest but behave differently: one after " + eventsLeadingTo(state)
                            + ", the other after " + eventsLeadingTo(path[0]) + ", " + path[1] + ", then " + event);
                }
            }
        });
        return compared[0];
    }

    private List<Integer> eventsLeadingTo(int state) {
        List<Integer> events = new ArrayList<>();
        for (int current = state; current != INITIAL_STATE; current = knownStates.get(current).before) {
            events.add(0, knownStates.get(current).event);
        }
        return events;
    }

    // ---- Steps

    private int computeStep(int state, int event, int tick) {
        LiveNode live = cachedNode != null && cachedNodeState == state ? cachedNode : replay(state);
        cachedNode = null;
        live.takeSent();
        if (!live.apply(event, tick)) {
            return 0;
        }
        int next = intern(live, state, event, tick);
        // Most events change nothing, so keep the node to avoid replaying its history for the next event
        cachedNode = live;
        cachedNodeState = next;
        List<Integer> key = new ArrayList<>(List.of(next));
        Arrays.stream(live.takeSent()).forEach(key::add);
        return stepNumbers.computeIfAbsent(key, stepKey -> {
            int[] sent = stepKey.stream().skip(1).mapToInt(Integer::intValue).toArray();
            steps.add(new Step(steps.size(), next, sent));
            return steps.size();
        });
    }

    private LiveNode replay(int state) {
        LiveNode live = createNode();
        Deque<KnownState> history = new ArrayDeque<>();
        for (int current = state; current != INITIAL_STATE; current = knownStates.get(current).before) {
            history.push(knownStates.get(current));
        }
        history.forEach(entry -> live.apply(entry.event, entry.tick));
        live.takeSent();
        return live;
    }

    private LiveNode createNode() {
        return new LiveNode(name, bounds, envelopes);
    }

    private int intern(LiveNode live, int before, int event, int tick) {
        StateDigest.Value digest = live.digest();
        Integer number = numbers.putIfAbsent(digest, knownStates.size());
        if (number == null) {
            knownStates.add(new KnownState(
                    before,
                    event,
                    tick,
                    live.heldAtTicks(),
                    live.tokenBase(),
                    live.tenure(),
                    live.hasJoined(),
                    live.hasRestarted()));
            return knownStates.size() - 1;
        }
        if (number != before && number != INITIAL_STATE) {
            alternativePaths.put(number, new int[] {before, event, tick});
        }
        return number;
    }
}
