package io.coordination.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.time.Moment;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests in virtual time how pings and links determine which instances are present. */
class MembershipTests {

    private final SimulatedChannels network = new SimulatedChannels();
    private final List<String> changes = new ArrayList<>();

    @Test
    void unresponsiveInstanceIsSuspectedThenGoneThenUp() {
        PeerChannel a = startChannel("a", 1);
        PeerChannel b = startChannel("b", 1);
        Channel.Subscription unused = a.watch(this::recordChange);
        awaitUp(a);
        changes.clear();

        network.network.unplug("b");
        long unpluggedAt = network.time.now().nanos();
        network.await("suspicion", () -> firstMemberState(a) == MemberState.SUSPECTED);
        assertThat(elapsedSince(unpluggedAt))
                .isBetween(
                        LinkLimits.SUSPECT_TIMEOUT.minus(LinkLimits.PING_INTERVAL),
                        LinkLimits.SUSPECT_TIMEOUT.plus(LinkLimits.PING_INTERVAL));
        network.await("gone", () -> firstMemberState(a) == MemberState.GONE);
        assertThat(elapsedSince(unpluggedAt))
                .isBetween(
                        LinkLimits.GONE_TIMEOUT,
                        LinkLimits.GONE_TIMEOUT.multipliedBy(2).plus(LinkLimits.PING_INTERVAL));

        network.network.plugIn("b");
        awaitUp(a);
        assertThat(changes).containsExactly("b/1 SUSPECTED", "b/1 GONE", "b/1 UP");
    }

    @Test
    void bothEndsKnowRemoteReceivers() {
        Destination extra = new Destination("extra");
        PeerChannel a = createChannel("a", 1, "a");
        a.receive(extra, (from, body) -> {});
        a.start();
        try (a) {
            PeerChannel b = startChannel("b", 1);
            awaitUp(a);

            assertThat(b.hasReceiver("a", extra)).isTrue();
            assertThat(b.hasReceiver("a", new Destination("other"))).isFalse();
            assertThat(a.hasReceiver("b", extra)).isFalse();
        }
    }

    @Test
    void frequentDiscoveryUpdatesDoNotPostponeDialing() {
        PeerChannel a = new PeerChannelBuilder(
                        new ProcessId("a", 1), network.transport("a"), network.time(), network.scheduler())
                .discovering(() -> {})
                .build();
        a.start();
        Contact absentContact = TlsContacts.of("b", network.address("b"));

        network.await("an attempt to dial", () -> {
            a.discovered(List.of(absentContact));
            return a.counts().dialFailures() > 0;
        });
    }

    @Test
    void largeClusterIsDialedOneAtATimeFromTheNextNodeId() {
        Membership membership = new Membership("node-25", Map.of(), false, change -> {});
        membership.onDiscovered(
                IntStream.range(10, 30)
                        .filter(number -> number != 25)
                        .mapToObj(number -> TlsContacts.of("node-" + number, network.address("node-" + number)))
                        .toList(),
                new Moment(0, 0));

        // Each attempt stays without a response
        List<String> dialed = LongStream.rangeClosed(1, 6)
                .mapToObj(second ->
                        membership.tick(new Moment(Duration.ofSeconds(second).toNanos(), 0)))
                .map(routes -> routes.stream().map(route -> route.node).collect(Collectors.joining(" ")))
                .toList();

        assertThat(dialed).containsExactly("node-26", "node-27", "node-28", "node-29", "node-10", "node-11");
    }

    @Test
    void brokenLinkIsRestoredWithoutReportingGone() {
        PeerChannel a = startChannel("a", 1);
        PeerChannel b = startChannel("b", 1);
        awaitUp(a);
        Channel.Subscription unused = a.watch(this::recordChange);

        network.breakPipes("b");
        awaitUp(a);
        network.await("a new link", () -> a.counts().opened() == 2);

        assertThat(changes).containsExactly("b/1 SUSPECTED", "b/1 UP");
    }

    @Test
    void successorReplacesProcessOnceItsLinkCloses() {
        PeerChannel a = startChannel("a", 1);
        PeerChannel b = startChannel("b", 1);
        awaitUp(a);
        awaitUp(b);

        network.breakPipes("b");
        long diedAt = network.time.now().nanos();
        PeerChannel successor = startChannel("b", 2);
        network.await(
                "the successor",
                () -> new ProcessId("b", 2).equals(firstMember(a).process()));

        assertThat(elapsedSince(diedAt)).isLessThan(Duration.ofSeconds(1));
        awaitUp(successor);
    }

    @Test
    void successorReplacesUnresponsiveProcess() {
        PeerChannel voter = startChannel("a", 1);
        PeerChannel worker = startChannel("worker", 1);
        awaitUp(worker);
        // The worker's machine is gone, so the voter's end of the link stays open.
        network.network.unplug("worker");
        long diedAt = network.time.now().nanos();
        PeerChannel successor = createChannel("worker", 2, "elsewhere");
        successor.start();

        network.await(
                "the successor",
                () -> voter.members().stream().anyMatch(member -> new ProcessId("worker", 2).equals(member.process())));

        assertThat(elapsedSince(diedAt))
                .isBetween(
                        LinkLimits.SUSPECT_TIMEOUT.minus(LinkLimits.PING_INTERVAL),
                        LinkLimits.SUSPECT_TIMEOUT.plus(LinkLimits.MAX_RETRY_DELAY));
    }

    @Test
    void dialBackoffGrowsAndIsBounded() {
        PeerChannel a = startChannel("a", 1);
        network.time.advance(Duration.ofMinutes(1));
        long failuresInFirstMinute = a.counts().dialFailures();
        network.time.advance(Duration.ofMinutes(1));
        long failuresInSecondMinute = a.counts().dialFailures() - failuresInFirstMinute;

        // Two instances to dial, at intervals of 1.5 to 3 s
        assertThat(failuresInSecondMinute).isBetween(2 * 60_000L / 3_000, 2 * 60_000L / 1_500);
        assertThat(failuresInFirstMinute).isGreaterThan(failuresInSecondMinute);
    }

    @Test
    void instanceMissingFromItsOwnListStillDials() {
        Map<String, URI> membersWithoutSelf = Map.of("b", URI.create("memory://b"), "x", URI.create("memory://x"));
        PeerChannel b = startChannel("b", 1);
        PeerChannel a = builder("a", 1, "a").members(membersWithoutSelf).build();
        a.start();
        network.await(
                "linked",
                () -> firstMemberState(a) == MemberState.UP && firstMember(b).process() != null);
        network.time.advance(Duration.ofSeconds(30));

        assertThat(firstMemberState(a)).isEqualTo(MemberState.UP);
        assertThat(b.counts().opened()).isEqualTo(1);
        assertThat(a.counts().opened()).isEqualTo(1);
    }

    @Test
    void startingVoterDoesNotWaitToBeDialed() {
        PeerChannel a = startChannel("a", 1);
        network.time.advance(Duration.ofMinutes(1));
        for (int incarnation = 1; incarnation <= 5; incarnation++) {
            PeerChannel b = startChannel("b", incarnation);
            network.time.advance(LinkLimits.DIAL_BACK_DELAY.multipliedBy(2));
            assertThat(firstMember(a).linked()).isEqualTo(new ProcessId("b", incarnation));
            b.close();
            network.time.advance(Duration.ofMinutes(1));
        }
    }

    @Test
    void simultaneousDialsResultInOneLink() {
        PeerChannel b = startChannel("b", 1);
        network.time.advance(LinkLimits.DIAL_BACK_DELAY.minusNanos(1));
        PeerChannel a = startChannel("a", 1);
        network.time.advance(LinkLimits.INITIAL_RETRY_DELAY.dividedBy(3));
        assertThat(List.of(firstMemberState(a), firstMemberState(b))).containsOnly(MemberState.UP);
        Channel.Subscription unused = a.watch(this::recordChange);
        network.time.advance(Duration.ofMinutes(1));
        assertThat(changes).isEmpty();
    }

    @Test
    void workerWithoutLinksFindsFirstVoterQuickly() {
        PeerChannel worker = startChannel("worker", 1);
        for (int incarnation = 1; incarnation <= 5; incarnation++) {
            network.time.advance(Duration.ofMinutes(1));
            PeerChannel a = startChannel("a", incarnation);
            network.time.advance(LinkLimits.MAX_RETRY_DELAY_WITHOUT_LINKS.plusMillis(100));
            assertThat(firstMemberState(worker)).isEqualTo(MemberState.UP);
            a.close();
        }
    }

    @Test
    void voterIsAloneOnlyAfterDialsFail() {
        PeerChannel c = startChannel("c", 1);
        assertThat(c.isAlone()).isFalse();
        network.await("alone", c::isAlone);
        PeerChannel a = startChannel("a", 1);
        awaitUp(c);
        assertThat(c.isAlone()).isFalse();
        a.close();
        network.await("alone again", c::isAlone);
    }

    @Test
    void rejectedVoterIsNotAlone() {
        startChannel("a", 1);
        PeerChannel b = builder("b", 1, "b").cluster("another").build();
        b.start();
        network.time.advance(Duration.ofSeconds(1));
        assertThat(b.isAlone()).isFalse();
    }

    @Test
    void onlyShutdownCountsAsNormalStop() {
        PeerChannel a = startChannel("a", 1);
        PeerChannel b = startChannel("b", 1);
        awaitUp(a);
        List<ProcessId> stopped = new ArrayList<>();
        Channel.Subscription unused =
                a.watch(change -> Optional.ofNullable(change.stopped()).ifPresent(stopped::add));
        b.disconnect("it has another reason.");
        network.await("a new link", () -> a.counts().opened() == 2);
        assertThat(stopped).isEmpty();
        b.close();
        network.await("the stop", () -> stopped.equals(List.of(new ProcessId("b", 1))));
    }

    @Test
    void handshakeInProgressDoesNotReviveStoppedProcess() {
        PeerChannel a = startChannel("a", 1);
        PeerChannel b = startChannel("b", 1);
        awaitUp(a);
        Channel.Subscription unused = a.watch(this::recordChange);
        // Stands for a second connection of the same process, on which frames take longer
        createChannel("b", 1, "b-again").start();
        network.time.advance(LinkLimits.DIAL_BACK_DELAY.plus(SimulatedChannels.DELAY.multipliedBy(2)));

        b.close();
        network.time.advance(Duration.ofSeconds(1));

        assertThat(changes).containsExactly("b/1 GONE");
    }

    @Test
    void departedWorkersAreRemoved() {
        PeerChannel a = startChannel("a", 1);
        for (int i = 0; i < 20; i++) {
            PeerChannel worker = startChannel("worker-" + i, 1);
            awaitUp(worker);
            worker.close();
        }
        network.await("forgotten", () -> a.members().size() == 2);

        assertThat(a.members()).extracting(Member::node).containsExactly("b", "c");
    }

    private void recordChange(MemberChange change) {
        if (change.now().node().equals("b")) {
            changes.add(change.now().process() + " " + change.now().state());
        }
    }

    private Duration elapsedSince(long nanos) {
        return Duration.ofNanos(network.time.now().nanos() - nanos);
    }

    private void awaitUp(PeerChannel from) {
        network.await("up", () -> firstMemberState(from) == MemberState.UP);
    }

    private static MemberState firstMemberState(PeerChannel channel) {
        return firstMember(channel).state();
    }

    private static Member firstMember(PeerChannel channel) {
        return channel.members().get(0);
    }

    private PeerChannel startChannel(String node, long incarnation) {
        PeerChannel channel = createChannel(node, incarnation, node);
        channel.start();
        return channel;
    }

    private PeerChannel createChannel(String node, long incarnation, String host) {
        return builder(node, incarnation, host).build();
    }

    private PeerChannelBuilder builder(String node, long incarnation, String host) {
        Map<String, URI> members = new TreeMap<>();
        List.of("a", "b", "c").forEach(name -> members.put(name, network.address(name)));
        return new PeerChannelBuilder(
                        new ProcessId(node, incarnation), network.transport(host), network.time(), network.scheduler())
                .members(members)
                .secret(Secret.of("a secret for tests only"));
    }
}
