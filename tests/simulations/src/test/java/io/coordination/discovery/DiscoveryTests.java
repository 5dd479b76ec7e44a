package io.coordination.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.channel.Member;
import io.coordination.channel.MemberState;
import io.coordination.discovery.SimulatedCopies.Copy;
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
class DiscoveryTests {
    private final SimulatedCopies all = new SimulatedCopies(1);

    private Copy three() {
        Copy a = all.start("a");
        all.start("b");
        all.start("c");
        all.pass(5_000);
        return a;
    }

    private static List<String> present(Copy copy) {
        return copy.members().stream()
                .filter(member -> member.state() != MemberState.GONE)
                .map(Member::node)
                .toList();
    }

    @Test
    void theOnlyCopyWaitsForNoOther() {
        all.start("a");
        all.pass(10);
        all.assertAllHearAll();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewCopyTakesPartWithinTwoSeconds(boolean firewall) {
        all.firewallDrops = firewall;
        three();
        all.start("d");
        all.pass(1_900);
        all.assertAllHearAll();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStoppedCopyIsGoneAtOnceAndAKilledOneWithinTenSeconds(boolean firewall) {
        all.firewallDrops = firewall;
        Copy a = three();
        all.running.get(2).stop();
        all.pass(100);
        assertThat(present(a)).containsExactly("b");
        all.running.get(1).kill();
        all.pass(10_000);
        assertThat(present(a)).isEmpty();
        all.pass(2_000);
        assertThat(a.members()).isEmpty();
    }

    @Test
    void linksLeaveTheStoreWhenTheNetworkLetsThem() {
        all.firewallDrops = true;
        all.isPolled = true;
        Copy a = three();
        assertThat(a.members())
                .hasSize(2)
                .allSatisfy(member -> assertThat(member.detour()).containsAnyOf("did not respond", "has not answered"));
        all.assertAllHearAll();
        all.firewallDrops = false;
        all.pass(36_000);
        assertThat(a.members()).extracting(Member::detour).containsOnlyNulls();
        all.assertAllHearAll();
    }

    @Test
    @Tag("system")
    void twoDozenCopiesLinkAndThenMakeFewStatements() {
        all.isPolled = true;
        for (int i = 0; i < 24; i++) {
            all.start("copy-" + i);
        }
        all.pass(10_000);
        assertThat(all.running).allSatisfy(copy -> assertThat(present(copy)).hasSize(23));
        long before = all.statements;
        all.pass(25_000);
        assertThat(all.statements - before).isBetween(50L, 250L);
    }

    @Test
    void messagesGoOnWhileTheStoreIsAwayAlsoIfLinksBreak() {
        Copy a = three();
        all.storeIsAway = true;
        all.pass(30_000);
        all.network.breakPipes(a.host);
        all.pass(30_000);
        all.assertAllHearAll();
        assertThat(a.discovery.problem()).contains("The store is unavailable");
        all.start("d");
        all.storeIsAway = false;
        all.pass(5_000);
        all.assertAllHearAll();
        assertThat(a.discovery.problem()).isNull();
    }

    @Test
    void anEmptiedTableBreaksNoLinkAndIsFilledAgain() {
        Copy a = three();
        long opened = a.discovery.channel().counts().opened();
        all.rows.clear();
        all.pass(5_000);
        assertThat(all.rows).hasSize(3);
        assertThat(a.discovery.channel().counts().opened()).isEqualTo(opened);
        all.assertAllHearAll();
    }

    @Test
    void clocksMayBeAnHourOff() {
        all.start("early", Duration.ofHours(1));
        all.start("late", Duration.ofHours(-1));
        three();
        all.assertAllHearAll();
    }

    @Test
    void aCopyThatWasFrozenForAMinuteComesBack() {
        Copy a = three();
        a.freeze();
        all.pass(60_000);
        assertThat(present(all.running.get(1))).containsExactly("c");
        a.thaw();
        all.pass(5_000);
        all.assertAllHearAll();
    }

    @Test
    void ofTwoCopiesWithOneNameTheLaterOneStaysOutUntilTheOtherHasGone() {
        Copy first = three();
        Copy second = all.start("a");
        all.pass(8_000);
        assertThat(second.discovery.problem()).contains("a/1 is running with the same node id");
        assertThat(first.discovery.problem()).isNull();
        assertThat(present(second)).isEmpty();
        first.stop();
        all.pass(8_000);
        all.assertAllHearAll();
    }

    @Test
    void aCopyBeyondTheLimitStaysOut() {
        Roster roster = new Roster(new ProcessId("last", 1));
        List<Registry.Entry> entries = IntStream.range(0, Roster.MOST)
                .mapToObj(i -> new Registry.Entry(new ProcessId("copy-" + i, 1), "of " + i, i, 1_000))
                .toList();
        roster.update(entries, "own");
        assertThat(roster.obstacle()).contains("128 instances");
        roster.update(entries.subList(1, Roster.MOST), "own");
        assertThat(roster.others()).hasSize(127);
    }

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("walk.seeds", 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void copiesThatComeAndGoUnderFaultsAllFindEachOtherAfterwards(long seed) {
        SimulatedCopies walk = new SimulatedCopies(seed);
        SplittableRandom random = walk.random;
        walk.isPolled = random.nextBoolean();
        walk.carrier = text -> random.nextInt(50) == 0 ? null : text;
        for (int step = 0; step < 100; step++) {
            step(walk, "copy-" + random.nextInt(5));
            walk.pass(random.nextInt(random.nextInt(5) == 0 ? 5_000 : 100));
        }
        walk.storeIsAway = false;
        walk.slowestMillis = 2;
        walk.carrier = text -> text;
        walk.running.forEach(Copy::thaw);
        walk.start("last");
        walk.pass(100_000);
        walk.assertAllHearAll();
        for (Copy copy : walk.running) {
            assertThat(copy.members())
                    .hasSize(walk.running.size() - 1)
                    .allMatch(member -> member.linked() != null && (walk.firewallDrops || member.detour() == null));
        }
    }

    private static void step(SimulatedCopies walk, String node) {
        Copy copy = walk.running.stream()
                .filter(each -> each.self.nodeId().equals(node))
                .findAny()
                .orElse(null);
        if (copy == null) {
            walk.start(node);
            return;
        }
        copy.thaw();
        switch (walk.random.nextInt(14)) {
            case 0 -> copy.stop();
            case 1 -> copy.kill();
            case 2 -> copy.freeze();
            case 3 -> walk.network.breakPipes(copy.host);
            case 4 -> walk.rows.clear();
            case 5 -> walk.storeIsAway = !walk.storeIsAway;
            case 6 -> walk.firewallDrops = !walk.firewallDrops;
            case 7 -> walk.slowestMillis = walk.random.nextBoolean() ? 2 : 4_000;
            default -> copy.say();
        }
    }
}
