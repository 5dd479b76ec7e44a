package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;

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

@Tag("integration")
class RestartWalkTests {

    private static final int SEEDS = 100;
    private static final String WAIT_VIOLATION = ".* waits for a stopped process";
    private static final String MISS_VIOLATION = ".* misses .*|.* reports skipped .*";

    @Test
    void gracefulRestartsCauseNoMessageLossOrDelay() {
        long firstSeed = Long.getLong("walk.seed", 0);
        long seedCount = Long.getLong("walk.seed") != null ? 1 : Seeds.outOf(SEEDS);
        Map<String, Long> counts = new TreeMap<>();
        for (long seed = firstSeed; seed < firstSeed + seedCount; seed++) {
            RestartWalk walk = new RestartWalk(seed);
            walk.run();
            walk.counts.forEach((event, count) -> counts.merge(event, count, Long::sum));
        }
        if (seedCount > 1) {
            assertThat(counts)
                    .hasSize(3)
                    .allSatisfy((event, count) -> assertThat(count).isGreaterThan(seedCount));
        }
    }

    @Tag("mutations")
    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void mutationIsDetected(Mutation mutation) {
        mutation.assertDetectedWithin(SEEDS, seed -> new RestartWalk(seed).run());
    }

    static Stream<Mutation> mutations() {
        return Stream.of(
                new Mutation(
                        "publishers wait for a stopped process",
                        WAIT_VIOLATION,
                        Mutant.of(RemoteProcess.class, "isTracked() && !isStopped", "isTracked()")),
                new Mutation(
                        "a voter reports deliveries for a stopped worker",
                        WAIT_VIOLATION,
                        Mutant.of(KnownProcesses.class, "remote.isStopped ? minDelivered", "false ? 0")),
                new Mutation(
                        "a voter does not confirm for the running workers",
                        WAIT_VIOLATION,
                        Mutant.of(DigestSender.class, "if (retainsForStopped)", "if (false)")),
                new Mutation(
                        "a voter confirms only for itself",
                        ".* is confirmed too early",
                        Mutant.of(DigestSender.class, "!remote.isStopped", "false")),
                new Mutation(
                        "a process with an inbox stops without a notice",
                        WAIT_VIOLATION + "|.* SILENT",
                        Mutant.of(PeerSynchronizer.class, "broadcast.announceStop();", "")),
                new Mutation(
                        "the reason for closing a link is ignored",
                        WAIT_VIOLATION + "|.* SILENT",
                        Mutant.of(PeerSynchronizer.class, "broadcast.onStopped(stopped, now);", "")),
                new Mutation(
                        "no messages are retained for a stopped process",
                        MISS_VIOLATION,
                        Mutant.of(PeerSynchronizer.class, "broadcast.announceStop();", "broadcast.announceLeave();")),
                new Mutation(
                        "a stopped process counts as unresponsive",
                        ".* SILENT",
                        Mutant.of(
                                MembershipTracker.class,
                                "remote.isStopped ? Reason.GOODBYE",
                                "false ? Reason.GOODBYE")),
                new Mutation(
                        "workers retain no messages for each other when their last voter leaves",
                        MISS_VIOLATION,
                        Mutant.of(Broadcast.class, "awaitedNodes.onLeave(from, digest, now);", "")),
                new Mutation(
                        "a starting voter retains no messages for workers that dial later",
                        MISS_VIOLATION,
                        Mutant.of(Broadcast.class, "awaitedNodes.awaitWorkers(now);", "")),
                new Mutation(
                        "the first instance waits for links that can never be established",
                        ".* is blocked during startup",
                        Mutant.of(JoinProtocol.class, "isAlone || ", "")));
    }
}
