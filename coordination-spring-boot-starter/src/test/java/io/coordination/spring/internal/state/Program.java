package io.coordination.spring.internal.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A generated definition, its listeners, and the calls of an application.
 *
 * @param transitions by state and event
 * @param listeners the requests that follow a change, by its new state
 */
record Program(List<List<Transition>> transitions, List<List<Request>> listeners, List<Block> blocks) {

    static final int ENTITIES = 3;
    static final int STATES = 4;
    static final int EVENTS = 3;

    /** The requests that actions and listeners may make in one block. */
    static final int BUDGET = 8;

    enum Kind {
        OLD_HANDLE,
        NEW_HANDLE,
        REMOVE
    }

    /** @param offset is added to the entity that makes the request */
    record Request(Kind kind, int offset, int event) {
        int entityFrom(int origin) {
            return (origin + offset) % ENTITIES;
        }
    }

    enum Ending {
        COMMITTED,
        INTERNAL,
        GUARD_REJECTED,
        ACTION_FAILED,
        TIMED_OUT
    }

    record Transition(int to, Ending ending, boolean recovers, List<Request> requests) {}

    enum Transaction {
        NONE,
        COMMIT,
        ROLL_BACK
    }

    record Block(Transaction transaction, List<Request> requests) {}

    static Program generate(long seed) {
        Random random = new Random(seed);
        return new Program(
                IntStream.range(0, STATES)
                        .mapToObj(state -> IntStream.range(0, EVENTS)
                                .mapToObj(event -> transition(random, state, event))
                                .toList())
                        .toList(),
                Stream.generate(() -> requests(random, random.nextInt(2), ENTITIES))
                        .limit(STATES)
                        .toList(),
                Stream.generate(() -> new Block(
                                Transaction.values()[random.nextInt(3)],
                                requests(random, 1 + random.nextInt(3), ENTITIES)))
                        .limit(6)
                        .toList());
    }

    /** The event 0 leads through all states. */
    private static Transition transition(Random random, int state, int event) {
        Ending ending = event == 0 ? Ending.COMMITTED : Ending.values()[random.nextInt(Ending.values().length)];
        // The timeout of another entity would advance the clock of this one
        int offsets = ending == Ending.TIMED_OUT ? 1 : ENTITIES;
        return new Transition(
                event == 0 ? (state + 1) % STATES : random.nextInt(STATES),
                ending,
                ending == Ending.COMMITTED && random.nextInt(3) == 0,
                requests(random, random.nextInt(3), offsets));
    }

    private static List<Request> requests(Random random, int count, int offsets) {
        List<Request> requests = new ArrayList<>();
        while (requests.size() < count) {
            Kind kind = random.nextInt(12) == 0 ? Kind.REMOVE : Kind.values()[random.nextInt(2)];
            requests.add(new Request(kind, random.nextBoolean() ? 0 : random.nextInt(offsets), random.nextInt(EVENTS)));
        }
        return requests;
    }
}
