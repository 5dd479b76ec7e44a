package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.coordination.Mutant;
import io.coordination.Mutation;
import io.coordination.Seeds;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the locking rules under random interleavings (seeded random walks), and checks that each mutation that weakens
 * a rule is detected. {@code -Dwalk.seed=N} runs one seed and prints its trace; {@code -Dwalk.seeds=N} runs more seeds
 * than the default.
 */
@Tag("integration")
class LockWalkTests {

    /** At least three times the number of seeds needed to detect any mutation. */
    private static final int ALL_SEEDS = 500;

    private static final int SEEDS = Seeds.outOf(ALL_SEEDS);

    /** Two overlapping leases are detected either directly or through their tokens. */
    private static final String OVERLAP_VIOLATION = "two holders.*|.*does not rise";

    @Test
    void noInterleavingBreaksTheRules() {
        Long singleSeed = Long.getLong("walk.seed");
        Map<String, Integer> counts = new TreeMap<>();
        for (long seed = singleSeed == null ? 0 : singleSeed;
                seed < (singleSeed == null ? SEEDS : singleSeed + 1);
                seed++) {
            try {
                new Walk(seed, counts, false).run();
            } catch (RuntimeException violation) {
                fail(
                        "seed " + seed + ": " + violation.getMessage() + "\nReproduce with -Dwalk.seed=" + seed + "\n"
                                + trace(seed),
                        violation);
            }
            if (singleSeed != null) {
                System.out.println(trace(seed));
            }
        }
        System.out.println("walks: " + (singleSeed == null ? SEEDS : 1) + ", " + counts);
        if (singleSeed == null) {
            assertThat(counts.get("grants")).isGreaterThan(SEEDS * 3);
            assertThat(counts.get("hand-overs")).isGreaterThan(SEEDS / 10);
            assertThat(counts.get("losses")).isGreaterThan(SEEDS / 4);
            assertThat(counts.get("crashes")).isGreaterThan(SEEDS);
            assertThat(counts.get("lost messages")).isGreaterThan(SEEDS);
            assertThat(counts.get("duplicates")).isGreaterThan(SEEDS);

            assertThat(counts.get("renewals")).isGreaterThan(SEEDS);
        }
    }

    @Test
    void sameSeedProducesSameTrace() {
        for (long seed = 0; seed < 20; seed++) {
            assertThat(trace(seed)).isNotEmpty().isEqualTo(trace(seed));
        }
    }

    private static String trace(long seed) {
        Walk walk = new Walk(seed, new TreeMap<>(), true);
        try {
            walk.run();
        } catch (RuntimeException violation) {
            return walk.trace() + violation;
        }
        return walk.trace();
    }

    @Tag("mutations")
    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void mutationIsDetected(Mutation mutation) {
        mutation.assertDetectedWithin(ALL_SEEDS, seed -> new Walk(seed, new TreeMap<>(), false).run());
    }

    static Stream<Mutation> mutations() {
        return Stream.of(
                new Mutation(
                        "the lease is measured from the receipt of the grant",
                        OVERLAP_VIOLATION,
                        Mutant.of(StoreLease.class, "granted.countsFrom()", "now")),
                new Mutation(
                        "a renewal that arrives after the deadline revives the lease",
                        ".*was revived.*",
                        Mutant.of(ResourceLock.class, "grant.storeLease.isExpired(now)", "false")),
                new Mutation(
                        "the holder uses the lock beyond its lease duration",
                        OVERLAP_VIOLATION,
                        Mutant.of(
                                StoreLease.class,
                                "now.nanosSince(leaseStart) >= usableNanos()",
                                "now.nanos() > deadline() + lease.toNanos() / 2")),
                new Mutation(
                        "a hand-over keeps the token",
                        ".*does not rise",
                        Mutant.of(StoreLease.class, "(tokenBase, handOver)", "(tokenBase, 0)")),
                new Mutation(
                        "the last waiter is served first",
                        ".*serves a later waiter.*",
                        Mutant.of(ResourceLock.class, "remove(), storeLease", "removeLast(), storeLease")),
                new Mutation(
                        "a wait may exceed its timeout",
                        ".*beyond the end.*",
                        Mutant.of(ResourceLock.class, "refuseTimedOutWaiters(now);", "")),
                new Mutation(
                        "a canceled waiter keeps its grant",
                        ".*keeps a grant.*",
                        Mutant.of(ResourceLock.class, "grant.waiter == waiter", "false")),
                new Mutation(
                        "the store grants a lease that is already held",
                        OVERLAP_VIOLATION,
                        Mutant.of(LocalRecord.class, "return owner == null", "return true")),
                new Mutation(
                        "a release matches any holder",
                        OVERLAP_VIOLATION,
                        Mutant.of(LocalRecord.class, "ticket.equals(owner)", "owner != null")),
                new Mutation(
                        "the store drops a lease before it expires",
                        OVERLAP_VIOLATION,
                        Mutant.of(LocalRecord.class, "lease.toNanos()", "$0 / 2")),
                new Mutation(
                        "a fencing token base is reused",
                        ".*does not rise",
                        Mutant.of(LocalRecord.class, "tokenClock.next(now.micros())", "1_700_000_000_000_000L")));
    }
}
