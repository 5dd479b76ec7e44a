package io.coordination.state;

import io.coordination.test.VirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * A random walk (a seeded, randomized simulation) that sends random requests to a state machine with a random
 * definition. Actions fail, time out and request further transitions. Their effects are kept on a stack, so that a
 * missing or out-of-order rollback is detected. A single seed determines the whole run.
 */
final class StateWalk {

    private static final int REQUEST_COUNT = 60;
    private static final int MAX_STATES = 6;
    private static final int EVENT_COUNT = 4;
    private static final Duration TIMEOUT = Duration.ofMillis(10);

    final Map<String, Long> counts = new TreeMap<>();
    private final SplittableRandom random;
    private final long seed;
    private final VirtualTime time = new VirtualTime();
    private final StateManagers managers;
    private final AtomicStateManager<Integer, Integer> machine;

    /** The actions that have run and have not been undone, most recent first. */
    private final Deque<String> appliedActions = new ArrayDeque<>();

    private final List<String> notifications = new ArrayList<>();
    private int actionCount;
    private boolean hasTimedOut;

    StateWalk(long seed) {
        this.seed = seed;

        this.random = new SplittableRandom(seed);
        managers = StateManagers.builder()
                .timeSource(time)
                .scheduler(time)
                .history(10_000)
                .build();
        machine = managers.start(createRandomDefinition());
        Object unused = machine.watch((before, now) -> {
            notifications.add(before + " > " + now);
            if (random.nextInt(8) == 0) {
                fireNested(random.nextInt(EVENT_COUNT));
            }
        });
    }

    /**
     * Creates a definition with a cycle, so that every state is reached and left, plus random additional transitions.
     */
    private StateDefinition<Integer, Integer> createRandomDefinition() {
        int stateCount = 2 + random.nextInt(MAX_STATES - 1);
        StateDefinitionBuilder<Integer, Integer> builder =
                StateDefinition.<Integer, Integer>named("walk").initial(0);
        for (int state = 0; state < stateCount; state++) {
            for (int event = 0; event < EVENT_COUNT; event++) {
                int to = event == 0 ? (state + 1) % stateCount : random.nextInt(stateCount);
                int trigger = event;
                if (random.nextInt(8) == 0 && event > 0) {
                    builder.internal(state, transition -> configure(transition.on(trigger)));
                } else {
                    builder.transition(state, to, transition -> configure(transition.on(trigger)));
                }
            }
        }
        return builder.build();
    }

    private TransitionBuilder<Integer, Integer> configure(TransitionBuilder<Integer, Integer> transition) {
        TransitionBuilder<Integer, Integer> builder = transition.within(TIMEOUT);
        if (random.nextInt(3) == 0) {
            builder = builder.when("chance", context -> {
                if (random.nextInt(20) == 0) {
                    throw new IOException("guard failed");
                }
                return random.nextInt(4) > 0;
            });
        }

        for (int i = random.nextInt(4); i > 0; i--) {
            String name = "action " + actionCount++;
            builder = builder.then(name, context -> runAction(name), context -> undo(name));
        }
        return builder;
    }

    private void runAction(String name) throws IOException {
        int roll = random.nextInt(100);
        if (roll < 10) {
            count("failed actions");
            throw new IOException(name);
        }
        if (roll < 20) {
            hasTimedOut |= true;
            time.advance(TIMEOUT);
        } else if (roll < 30) {
            fireNested(random.nextInt(EVENT_COUNT));
        }
        appliedActions.push(name);
    }

    private void undo(String name) {
        count("undone");
        if (!name.equals(appliedActions.peek())) {
            throw violation(name + " is undone before " + appliedActions);
        }
        appliedActions.pop();
    }

    private void fireNested(int event) {
        try {
            TransitionStatus status = machine.fire(event).status();
            if (status != TransitionStatus.DEFERRED) {
                throw violation("a nested request returned " + status + " instead of DEFERRED");
            }
            count("nested requests");
        } catch (InterruptedException interrupted) {
            throw violation("a nested request must not block");
        }
    }

    void run() {
        for (int i = 0; i < REQUEST_COUNT; i++) {
            fireRandomEvent();
        }
    }

    private void fireRandomEvent() {
        int state = machine.state();
        long version = machine.version();
        int initialHistorySize = machine.history().size();
        List<String> appliedBefore = List.copyOf(appliedActions);
        notifications.clear();
        hasTimedOut = false;
        TransitionResult<Integer> result;
        try {
            result = machine.fire(random.nextInt(EVENT_COUNT));
        } catch (InterruptedException interrupted) {
            throw violation("an interrupt meant for an action leaked to the caller");
        }
        if (Thread.interrupted()) {
            throw violation("an interrupt meant for an action leaked to the caller");
        }
        List<TransitionRecord<Integer>> records = machine.history();
        records = records.subList(initialHistorySize, records.size());
        count(result.status().toString());
        if (records.isEmpty() || records.get(0).status() != result.status()) {
            throw violation(result + " does not match the history: " + records);
        }
        if (!result.isDone()) {
            if (records.size() > 1) {
                throw violation("a transition requested by a failed action was executed: " + records);
            }
            if (machine.state() != state
                    || machine.version() != version
                    || !appliedBefore.equals(List.copyOf(appliedActions))) {
                throw violation(
                        "effects remain after " + result + ": " + appliedActions + " instead of " + appliedBefore);
            }
        } else if (records.size() == 1 && hasTimedOut) {
            throw violation(result + " although the timeout had expired");
        }
        checkHistory(records, version);
    }

    /**
     * Verifies that versions have no gaps, and that listeners were notified of exactly the changes in the history, in
     * order.
     */
    private void checkHistory(List<TransitionRecord<Integer>> records, long initialVersion) {
        long version = initialVersion;
        List<String> changes = new ArrayList<>();
        for (TransitionRecord<Integer> entry : records) {
            if (entry.status() == TransitionStatus.COMMITTED) {
                version++;
                changes.add(entry.from() + " > " + entry.to());
            }
            if (entry.version() != version) {
                throw violation("version " + version + " is missing in " + records);
            }
        }
        if (!changes.equals(notifications)) {
            throw violation("listeners received " + notifications + ", but the history is " + changes);
        }
    }

    private void count(String event) {
        counts.merge(event, 1L, Long::sum);
    }

    private AssertionError violation(String message) {
        return new AssertionError("Seed " + seed + ": " + message);
    }
}
