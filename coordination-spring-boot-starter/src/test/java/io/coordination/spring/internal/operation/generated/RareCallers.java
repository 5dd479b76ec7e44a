package io.coordination.spring.internal.operation.generated;

import static io.coordination.spring.internal.operation.generated.ConcurrentProgram.Kind.ALONE;
import static io.coordination.spring.internal.operation.generated.ConcurrentProgram.Kind.CROWDED;
import static io.coordination.spring.internal.operation.generated.ConcurrentProgram.Kind.DISORDERED;
import static io.coordination.spring.internal.operation.generated.ConcurrentProgram.Kind.ORDERED;
import static io.coordination.spring.internal.operation.generated.Declaration.Feature.DURABLE;
import static io.coordination.spring.internal.operation.generated.Declaration.Feature.FUTURE;
import static io.coordination.spring.internal.operation.generated.Declaration.Feature.KEY;
import static io.coordination.spring.internal.operation.generated.Declaration.Feature.LOCK;
import static io.coordination.spring.internal.operation.generated.Declaration.Feature.OPERATION;
import static io.coordination.spring.internal.operation.generated.Declaration.Transaction.NONE;
import static io.coordination.spring.internal.operation.generated.Declaration.Transaction.REQUIRED;

import io.coordination.spring.internal.operation.generated.ConcurrentProgram.Caller;
import io.coordination.spring.internal.operation.generated.ConcurrentProgram.Kind;
import io.coordination.spring.internal.operation.generated.Declaration.Feature;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Concurrent programs that a hundred seeds may miss. Each disordered one has exactly one deadlock. */
final class RareCallers {

    private static final Step MEET = new Step.Meet();
    private static final Step THROW = new Step.Throw(false);

    private RareCallers() {}

    static List<ConcurrentProgram> programs() {
        Step lostLease = new Step.Lease(false, 0, List.of(new Step.Deposit(0, true)));
        Step futures = new Step.Futures(List.of(keyed(0, OPERATION, KEY, FUTURE), keyed(0, OPERATION, KEY, FUTURE)));
        Step durable = locked(List.of(0, 1), OPERATION, DURABLE, LOCK);
        Step losingStep = new Step.Call(
                Declaration.of(NONE, OPERATION, DURABLE, LOCK),
                0,
                List.of(1),
                List.of(MEET, new Step.Deposit(1, true)));
        Step durableUnderLock =
                new Step.Call(Declaration.of(NONE, LOCK), 0, List.of(0), List.of(keyed(0, OPERATION, DURABLE), MEET));
        Step sagaUnderLock = new Step.Call(Declaration.of(NONE, LOCK), 0, List.of(0), List.of(saga(saga(THROW))));
        return List.of(
                program(ALONE, saga(step(0), lostLease)),
                program(ALONE, transaction(step(0), keyed(0, OPERATION), lostLease)),
                program(ALONE, transaction(durable, locked(List.of(0, 2), OPERATION, DURABLE, LOCK))),
                program(ALONE, saga(step(0), new Step.Mono(0))),
                program(ALONE, transaction(saga(futures))),
                program(
                        ALONE,
                        saga(new Step.Futures(List.of(
                                locked(List.of(0), OPERATION, DURABLE, LOCK, FUTURE),
                                locked(List.of(0), LOCK, FUTURE))))),
                program(
                        ORDERED,
                        new Step.Call(
                                Declaration.of(NONE, OPERATION, DURABLE, LOCK),
                                0,
                                List.of(0),
                                List.of(step(1), losingStep)),
                        transaction(MEET, step(1)),
                        transaction(MEET, step(1)),
                        transaction(MEET, step(1))),
                program(ORDERED, transaction(durableUnderLock, lostLease), transaction(MEET, step(0))),
                program(DISORDERED, saga(step(0), MEET, step(1)), saga(step(1), MEET, step(0))),
                program(DISORDERED, transaction(step(1), MEET, step(0)), transaction(step(0), MEET, durable)),
                program(
                        DISORDERED,
                        transaction(step(0), MEET, locked(List.of(1, 2), LOCK)),
                        transaction(step(2), MEET, step(0))),
                program(DISORDERED, saga(key(0), MEET, key(1)), transaction(key(1), MEET, key(0))),
                program(DISORDERED, saga(key(0), MEET, step(0)), transaction(step(0), MEET, key(0))),
                crowd(transaction(step(0), THROW)),
                crowd(transaction(key(0), THROW)),
                crowd(transaction(sagaUnderLock)));
    }

    private static ConcurrentProgram program(Kind kind, Step... callers) {
        return new ConcurrentProgram(
                -1, kind, Stream.of(callers).map(step -> new Caller(0, step)).toList());
    }

    /** Each rollback needs a connection, while the callers behind it have them all. */
    private static ConcurrentProgram crowd(Step caller) {
        return new ConcurrentProgram(-1, CROWDED, Collections.nCopies(12, new Caller(0, caller)));
    }

    private static Step transaction(Step... body) {
        return new Step.Call(Declaration.of(REQUIRED), 0, List.of(), List.of(body));
    }

    private static Step saga(Step... steps) {
        return new Step.Call(Declaration.of(NONE, OPERATION), 0, List.of(), List.of(steps));
    }

    private static Step step(int account) {
        return locked(List.of(account), OPERATION, LOCK);
    }

    private static Step key(int key) {
        return keyed(key, OPERATION, KEY);
    }

    private static Step.Call locked(List<Integer> accounts, Feature... features) {
        return new Step.Call(Declaration.of(NONE, features), 0, accounts, List.of());
    }

    private static Step.Call keyed(int key, Feature... features) {
        return new Step.Call(Declaration.of(NONE, features), key, List.of(), List.of());
    }
}
