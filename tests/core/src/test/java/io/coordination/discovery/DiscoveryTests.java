package io.coordination.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.Seeds;
import io.coordination.channel.Member;
import io.coordination.channel.MemberState;
import io.coordination.discovery.SimulatedCluster.SimulatedInstance;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests instance discovery in virtual time. */
@Tag("integration")
class DiscoveryTests {
    private final SimulatedCluster cluster = new SimulatedCluster(1);

    private SimulatedInstance startThreeInstances() {
        SimulatedInstance a = cluster.start("a");
        cluster.start("b");
        cluster.start("c");
        cluster.advance(5_000);
        return a;
    }

    private static List<String> visibleMembers(SimulatedInstance instance) {
        return instance.members().stream()
                .filter(member -> member.state() != MemberState.GONE)
                .map(Member::node)
                .toList();
    }

    @Test
    void singleInstanceDoesNotWaitForOthers() {
        cluster.start("a");
        cluster.advance(10);
        cluster.assertAllMessagesDelivered();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newInstanceJoinsWithinTwoSeconds(boolean isFirewalled) {
        cluster.isFirewalled = isFirewalled;
        startThreeInstances();
        cluster.start("d");
        cluster.advance(1_900);
        cluster.assertAllMessagesDelivered();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stoppedAndKilledInstancesAreRemovedInTime(boolean isFirewalled) {
        cluster.isFirewalled = isFirewalled;
        SimulatedInstance a = startThreeInstances();
        cluster.running.get(2).stop();
        cluster.advance(100);
        assertThat(visibleMembers(a)).containsExactly("b");
        cluster.running.get(1).kill();
        cluster.advance(10_000);
        assertThat(visibleMembers(a)).isEmpty();
        cluster.advance(2_000);
        assertThat(a.members()).isEmpty();
    }

    @Test
    void linksBecomeDirectWhenNetworkAllows() {
        cluster.isFirewalled = true;
        cluster.isPolled = true;
        SimulatedInstance a = startThreeInstances();
        assertThat(a.members())
                .hasSize(2)
                .allSatisfy(member -> assertThat(member.detour()).containsAnyOf("did not respond", "has not answered"));
        cluster.assertAllMessagesDelivered();
        cluster.isFirewalled = false;
        cluster.advance(36_000);
        assertThat(a.members()).extracting(Member::detour).containsOnlyNulls();
        cluster.assertAllMessagesDelivered();
    }

    @Test
    @Tag("soak")
    void twoDozenInstancesLinkWithFewStatements() {
        cluster.isPolled = true;
        for (int i = 0; i < 24; i++) {
            cluster.start("instance-" + i);
        }
        cluster.advance(10_000);
        assertThat(cluster.running)
                .allSatisfy(instance -> assertThat(visibleMembers(instance)).hasSize(23));
        long before = cluster.statementCount;
        cluster.advance(25_000);
        assertThat(cluster.statementCount - before).isBetween(50L, 250L);
    }

    @Test
    void messagingContinuesWhileStoreIsUnavailable() {
        SimulatedInstance a = startThreeInstances();
        cluster.isStoreUnavailable = true;
        cluster.advance(30_000);
        cluster.network.breakPipes(a.host);
        cluster.advance(30_000);
        cluster.assertAllMessagesDelivered();
        assertThat(a.discovery.problem()).contains("The store is unavailable");
        cluster.start("d");
        cluster.isStoreUnavailable = false;
        cluster.advance(5_000);
        cluster.assertAllMessagesDelivered();
        assertThat(a.discovery.problem()).isNull();
    }

    @Test
    void clearedRegistryIsRefilledWithoutBreakingLinks() {
        SimulatedInstance a = startThreeInstances();
        long opened = a.discovery.channel().counts().opened();
        cluster.registrations.clear();
        cluster.advance(5_000);
        assertThat(cluster.registrations).hasSize(3);
        assertThat(a.discovery.channel().counts().opened()).isEqualTo(opened);
        cluster.assertAllMessagesDelivered();
    }

    @Test
    void toleratesClockSkewOfAnHour() {
        cluster.start("early", Duration.ofHours(1));
        cluster.start("late", Duration.ofHours(-1));
        startThreeInstances();
        cluster.assertAllMessagesDelivered();
    }

    @Test
    void instanceRejoinsAfterBeingFrozenForAMinute() {
        SimulatedInstance a = startThreeInstances();
        a.freeze();
        cluster.advance(60_000);
        assertThat(visibleMembers(cluster.running.get(1))).containsExactly("c");
        a.unfreeze();
        cluster.advance(5_000);
        cluster.assertAllMessagesDelivered();
    }

    @Test
    void duplicateNodeIdWaitsUntilFirstInstanceLeaves() {
        SimulatedInstance first = startThreeInstances();
        SimulatedInstance second = cluster.start("a");
        cluster.advance(8_000);
        assertThat(second.discovery.problem()).contains("a/1 is running with the same node id");
        assertThat(first.discovery.problem()).isNull();
        assertThat(visibleMembers(second)).isEmpty();
        first.stop();
        cluster.advance(8_000);
        cluster.assertAllMessagesDelivered();
    }

    @Test
    void instanceBeyondLimitDoesNotJoin() {
        Roster roster = new Roster(new ProcessId("last", 1));
        List<Registry.Entry> entries = IntStream.range(0, Roster.MAX_INSTANCES)
                .mapToObj(i -> new Registry.Entry(new ProcessId("instance-" + i, 1), "of " + i, i, 1_000))
                .toList();
        roster.update(entries, "own");
        assertThat(roster.exclusionReason()).contains("128 instances");
        roster.update(entries.subList(1, Roster.MAX_INSTANCES), "own");
        assertThat(roster.others()).hasSize(127);
    }

    static LongStream seeds() {
        return LongStream.range(0, Seeds.outOf(4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void instancesFindEachOtherAfterRandomFaults(long seed) {
        SimulatedCluster simulation = new SimulatedCluster(seed);
        SplittableRandom random = simulation.random;
        simulation.isPolled = random.nextBoolean();
        simulation.packetFilter = text -> random.nextInt(50) == 0 ? null : text;
        for (int step = 0; step < 100; step++) {
            performRandomAction(simulation, "instance-" + random.nextInt(5));
            simulation.advance(random.nextInt(random.nextInt(5) == 0 ? 5_000 : 100));
        }
        simulation.isStoreUnavailable = false;
        simulation.maxLatencyMillis = 2;
        simulation.packetFilter = text -> text;
        simulation.running.forEach(SimulatedInstance::unfreeze);
        simulation.start("last");
        simulation.advance(100_000);
        simulation.assertAllMessagesDelivered();
        for (SimulatedInstance instance : simulation.running) {
            assertThat(instance.members())
                    .hasSize(simulation.running.size() - 1)
                    .allMatch(
                            member -> member.linked() != null && (simulation.isFirewalled || member.detour() == null));
        }
    }

    private static void performRandomAction(SimulatedCluster simulation, String node) {
        SimulatedInstance instance = simulation.running.stream()
                .filter(candidate -> candidate.self.nodeId().equals(node))
                .findAny()
                .orElse(null);
        if (instance == null) {
            simulation.start(node);
            return;
        }
        instance.unfreeze();
        switch (simulation.random.nextInt(14)) {
            case 0 -> instance.stop();
            case 1 -> instance.kill();
            case 2 -> instance.freeze();
            case 3 -> simulation.network.breakPipes(instance.host);
            case 4 -> simulation.registrations.clear();
            case 5 -> simulation.isStoreUnavailable = !simulation.isStoreUnavailable;
            case 6 -> simulation.isFirewalled = !simulation.isFirewalled;
            case 7 -> simulation.maxLatencyMillis = simulation.random.nextBoolean() ? 2 : 4_000;
            default -> instance.publish();
        }
    }
}
