package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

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
 * Runs {@link PermitWalk}, a randomized simulation, to check the invariants of permits under faults. Also checks that
 * the simulation detects each mutation of the production code. {@code -Dwalk.seeds=N} runs more seeds than the default.
 */
@Tag("integration")
class PermitWalkTests {

    private static final int SEEDS = Seeds.outOf(300);

    @Test
    void invariantsHoldInEveryInterleaving() {
        Map<String, Integer> counts = new TreeMap<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            assertThatCode(new PermitWalk(seed, counts)::run)
                    .as("seed %d", seed)
                    .doesNotThrowAnyException();
        }

        System.out.println("permit walks: " + SEEDS + ", " + counts);
        assertThat(counts)
                .hasSize(9)
                .allSatisfy((event, count) -> assertThat(count).as(event).isGreaterThan(SEEDS / 2));
    }

    @Tag("mutations")
    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void mutationIsDetected(Mutation mutation) {
        // The search ends at the first violation, which few walks reach for some mutations
        mutation.assertDetectedWithin(3_000, seed -> new PermitWalk(seed, new TreeMap<>()).run());
    }

    static Stream<Mutation> mutations() {
        String overlapViolation = "two holders.*|.*did not increase";
        return Stream.of(
                new Mutation(
                        "a search takes the lease of the permit at which it started",
                        overlapViolation,
                        Mutant.of(PermitQueue.class, "search.only(permitFound.permit())", "search.only(first)")),
                new Mutation(
                        "a duplicate response serves a second caller",
                        overlapViolation,
                        Mutant.of(PermitQueue.class, "isAwaited && first != null", "first != null")),
                new Mutation(
                        "a caller gets a permit with any number",
                        ".*beyond its limit",
                        Mutant.of(PermitQueue.class, "permit.number() < caller.options.permits() &&", "")),
                new Mutation(
                        "a caller gets a lease of any length",
                        ".*longer lease.*",
                        Mutant.of(PermitQueue.class, "caller.options.lease().equals(lease)", "true")),
                new Mutation(
                                "a waiter keeps the ticket that a search has displaced",
                                ".*used again",
                                Mutant.of(
                                        ResourceLock.class, "waiters.queue.element().ticket = tickets.next(now);", ""))
                        .foundBySeed(302),
                new Mutation(
                        "the last caller is served first",
                        "a later caller.*|.*used again",
                        Mutant.of(
                                PermitQueue.class,
                                "requestedPermits.clear(placeholder.permit.number()); Waiter first = callers.queue.peek();",
                                "requestedPermits.clear(placeholder.permit.number()); Waiter first = callers.queue.peekLast();")),
                new Mutation(
                        "callers wait for only one permit",
                        "a release serves no waiter|a free permit is not used",
                        Mutant.of(PermitQueue.class, "number < limit;", "number < 1;")),
                new Mutation(
                        "a grant that no caller needs is kept",
                        "a free permit is not used|a release serves no waiter|.*not idle.*",
                        Mutant.of(PermitQueue.class, "} else { effects.leave(placeholder);", "} else {")));
    }
}
