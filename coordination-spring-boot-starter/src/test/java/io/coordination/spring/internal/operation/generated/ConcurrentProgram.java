package io.coordination.spring.internal.operation.generated;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Callers that run at once on two instances, and use the same keys and accounts. */
record ConcurrentProgram(long seed, Kind kind, List<Caller> callers) {

    static final int KEYS = 2;
    static final int ACCOUNTS = 3;

    enum Kind {
        /** All callers take keys and locks in one order, so that no call may be refused. */
        ORDERED,
        /** They use any order. Such callers share an instance, which must break their deadlocks at once. */
        DISORDERED,
        /** One caller uses any order, and cannot deadlock. */
        ALONE,
        /** As {@link #ORDERED}, but there are more callers than connections, and each begins with a transaction. */
        CROWDED
    }

    record Caller(int instance, Step step) {}

    static ConcurrentProgram of(long seed, boolean hasSavepoints) {
        SplittableRandom random = new SplittableRandom(seed);
        Kind kind = switch (random.nextInt(10)) {
            case 0 -> Kind.CROWDED;
            case 1 -> Kind.ALONE;
            case 2, 3, 4 -> Kind.DISORDERED;
            default -> Kind.ORDERED;
        };
        int count = switch (kind) {
            case ALONE -> 1;
            case CROWDED -> 12;
            case ORDERED, DISORDERED -> random.nextInt(2, 5);
        };
        return new ConcurrentProgram(
                seed,
                kind,
                Stream.generate(() -> new Caller(
                                kind == Kind.ORDERED ? random.nextInt(2) : 0,
                                new CallerGenerator(random, kind, hasSavepoints).generate()))
                        .limit(count)
                        .toList());
    }

    @Override
    public String toString() {
        return callers.stream()
                .map(caller -> "on " + caller.instance + ": " + caller.step.describe())
                .collect(Collectors.joining("\n", kind + " " + seed + "\n", ""));
    }
}
