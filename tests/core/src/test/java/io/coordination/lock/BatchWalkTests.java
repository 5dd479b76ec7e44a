package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.coordination.Mutant;
import io.coordination.Mutation;
import io.coordination.Seeds;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Uses {@link BatchWalk} simulations to test batches that fail partially, time out or get late responses, and verifies
 * that weakening any rule of the queue is detected.
 */
class BatchWalkTests {

    private static final int ALL_SEEDS = 200;

    private static final int SEEDS = Seeds.outOf(ALL_SEEDS);

    @Test
    void invariantsHoldForAllSeeds() {
        Map<String, Integer> counts = new TreeMap<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            assertThatCode(new BatchWalk(seed, counts)::run).as("seed %d", seed).doesNotThrowAnyException();
        }

        assertThat(List.of(
                        "batches",
                        "failed alone",
                        "failed with their batch",
                        "timeouts",
                        "late grants",
                        "late renewals",
                        "repeated renewals",
                        "confirmations",
                        "rejections"))
                .allSatisfy(event -> assertThat(counts.get(event))
                        .as("%s in %s", event, counts)
                        .isGreaterThan(SEEDS / 10));
    }

    @Tag("mutations")
    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void mutationIsDetected(Mutation mutation) {
        mutation.assertDetectedWithin(ALL_SEEDS, seed -> new BatchWalk(seed, new TreeMap<>()).run());
    }

    static Stream<Mutation> mutations() {
        return Stream.of(
                new Mutation(
                        "calls for one lock overtake each other",
                        "two calls for one lock.*",
                        Mutant.of(
                                CallQueue.class, "if (previous == null)", "if (previous == null || previous.isSent)")),
                new Mutation(
                        "a late renewal is dropped",
                        "a successful renewal does not count",
                        Mutant.of(CallQueue.class, "Granted || isRenewalOutcome(response)", "Granted")),
                new Mutation(
                        "a late grant is dropped",
                        "a grant is withheld.*",
                        Mutant.of(CallQueue.class, "response instanceof AcquireAnswer.Granted ||", "")),
                new Mutation(
                        "a late failure is reported",
                        "a caller is answered twice",
                        Mutant.of(CallQueue.class, "deliverAfterTimeout &&", "")),
                new Mutation(
                        "a repeated renewal is queued again",
                        "a lease had two renewals.*",
                        Mutant.of(WaitingRenewals.class, "if (waiting != null)", "if (false)")),
                new Mutation(
                        "a renewal has no deadline",
                        "a caller waits.*",
                        Mutant.of(
                                CallQueue.class,
                                "callers.add(call.latestCaller());",
                                "if (call.kind != Kind.RENEW) $0")),
                new Mutation(
                        "new locks are sent before overdue renewals",
                        "a new lock is sent before.*",
                        Mutant.of(CallQueue.class, "renewals.isBehindSchedule(now) ||", "")),
                new Mutation(
                        "other calls displace renewals",
                        "renewals wait for other calls",
                        Mutant.of(CallQueue.class, "otherBatches >= limits.batches()", "false")),
                new Mutation(
                        "a release joins that of another ticket",
                        "a release is confirmed.*",
                        Mutant.of(CallQueue.class, "&& previous.ticket.equals(call.ticket)", "")),
                new Mutation(
                        "an unknown answer confirms a release",
                        "a release is confirmed.*",
                        Mutant.of(
                                PendingReleases.class,
                                "release.confirmation, isReleased",
                                "release.confirmation, true")),
                new Mutation(
                        "the queue has no limit",
                        "the queue exceeds.*",
                        Mutant.of(CallQueue.class, "unfinishedCalls >= limits.waiting()", "false")));
    }
}
