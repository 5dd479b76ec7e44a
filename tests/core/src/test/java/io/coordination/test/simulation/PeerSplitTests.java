package io.coordination.test.simulation;

import static io.coordination.test.simulation.SimulatedCluster.LEASE;
import static io.coordination.test.simulation.SimulatedCluster.NANOS_PER_MILLI;
import static io.coordination.test.simulation.SimulatedCluster.voter;
import static io.coordination.test.simulation.SimulatedCluster.worker;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Seeds;
import io.coordination.lock.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests split votes: several processes request a lock at the same time, and the voters receive the requests in
 * different orders.
 */
@Tag("integration")
class PeerSplitTests {

    private static final Resource SEAT = Resource.of("seat", "A-12");

    private double maxDelaysToFirstGrant;
    private int maxMessages;

    @ParameterizedTest
    @CsvSource({"false, 35", "true, 32"})
    @Tag("soak")
    void splitVoteAmongEightIsResolvedAsQuickly(boolean votersRequest, int messages) {
        splitVoteIsResolvedWithinFourMessageDelays(8, votersRequest, 4, messages);
    }

    /** Covers every combination of whose request arrives first at each of the three voters. */
    @ParameterizedTest
    @CsvSource({
        "2, false, 2, 23",
        "2, true, 4, 28",
        "3, false, 4, 34",
        "3, true, 4, 26",
    })
    void splitVoteIsResolvedWithinFourMessageDelays(int requesters, boolean votersRequest, int delays, int messages) {
        for (int split = 0; split < requesters * requesters * requesters; split++) {
            SimulatedCluster cluster = SimulatedCluster.of(3, requesters);
            List<String> requesterIds = new ArrayList<>();
            for (int i = 1; i <= requesters; i++) {
                requesterIds.add(votersRequest && i <= 3 ? voter(i) : worker(i));
            }
            int remainingCombination = split;
            for (int i = 1; i <= 3; i++) {
                cluster.speedUp(requesterIds.get(remainingCombination % requesters), voter(i), 1);
                remainingCombination /= requesters;
            }
            acquireAndReleaseOnAll(cluster, requesterIds);
        }
        assertThat(Math.ceil(maxDelaysToFirstGrant))
                .as("delays until the first grant")
                .isEqualTo(delays);
        assertThat(maxMessages).as("messages per acquisition").isEqualTo(messages);
    }

    /**
     * Uses voters and workers with different wall clocks. The order of arrival differs for each voter and in each
     * direction.
     */
    @ParameterizedTest
    @CsvSource({"3, 0", "3, 500", "5, 0", "5, 500"})
    void splitVotesResolveWithClockSkewAndFiveVoters(int voters, int clockSkewMillis) {
        for (long seed = 0; seed < Seeds.outOf(60); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            SimulatedCluster cluster = new SimulatedCluster(voters);
            int requesters = 2 + random.nextInt(7);
            List<String> nodes = new ArrayList<>();
            for (int i = 1; i <= voters; i++) {
                nodes.add(voter(i));
            }
            for (int i = 1; i <= requesters; i++) {
                nodes.add(worker(i));
            }
            nodes.forEach(node -> cluster.start(node, random.nextInt(clockSkewMillis + 1)));
            cluster.awaitRecovery();
            List<String> requesterIds = new ArrayList<>();
            for (int i = 0; i < requesters; i++) {
                requesterIds.add(nodes.remove(random.nextInt(nodes.size())));
            }
            for (int i = 0; i < 4 * voters; i++) {
                String requester = requesterIds.get(random.nextInt(requesters));
                String voter = voter(1 + random.nextInt(voters));
                cluster.speedUp(requester, voter, random.nextInt(4));
                cluster.speedUp(voter, requester, random.nextInt(4));
            }
            acquireAndReleaseOnAll(cluster, requesterIds);
        }
        assertThat(Math.ceil(maxDelaysToFirstGrant))
                .as("delays until the first grant")
                .isEqualTo(4);
        assertThat(maxMessages).as("messages per acquisition").isLessThanOrEqualTo(14 * voters);
    }

    private void acquireAndReleaseOnAll(SimulatedCluster cluster, List<String> requesterIds) {
        List<TrackedAcquisition> acquisitions = cluster.requestAll(requesterIds, SEAT);
        List<TrackedAcquisition> pending = new ArrayList<>(acquisitions);
        cluster.advanceUntil(() -> pending.stream().anyMatch(TrackedAcquisition::isGranted), LEASE.toNanos());
        double delaysToFirstGrant = acquisitions.stream()
                .mapToDouble(TrackedAcquisition::messageDelays)
                .min()
                .orElseThrow();
        maxDelaysToFirstGrant = Math.max(maxDelaysToFirstGrant, delaysToFirstGrant);
        while (!pending.isEmpty()) {
            cluster.advanceUntil(() -> pending.stream().anyMatch(TrackedAcquisition::isGranted), LEASE.toNanos());
            pending.stream()
                    .filter(TrackedAcquisition::isGranted)
                    .forEach(acquisition -> acquisition.lease().close());
            pending.removeIf(TrackedAcquisition::isGranted);
        }
        double delaysToLastGrant = acquisitions.stream()
                .mapToDouble(TrackedAcquisition::messageDelays)
                .max()
                .orElseThrow();
        assertThat(delaysToLastGrant)
                .as("delays until the last grant, if each holder releases immediately")
                .isLessThanOrEqualTo(4 + 2 * requesterIds.size());
        cluster.advance(100 * NANOS_PER_MILLI);
        maxMessages = Math.max(maxMessages, (cluster.messageCount() + requesterIds.size() - 1) / requesterIds.size());
    }
}
