package io.coordination.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.Cause;
import io.coordination.channel.Destination;
import io.coordination.channel.Lane;
import io.coordination.channel.Member;
import io.coordination.channel.MemberState;
import io.coordination.channel.PeerChannel;
import io.coordination.channel.PeerChannelBuilder;
import io.coordination.channel.Secret;
import io.coordination.time.Moment;
import io.coordination.time.TimeSource;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Contract tests for a channel over any {@link io.coordination.channel.Transport}. Subclasses supply the network. */
@Timeout(120)
public abstract class ChannelContract {

    private static final Secret SECRET = Secret.of("a secret for tests only");

    private final List<PeerChannel> channels = new ArrayList<>();
    private ChannelsUnderTest network;

    /** {@return a new network} */
    protected abstract ChannelsUnderTest newNetwork();

    @BeforeEach
    final void createNetwork() {
        network = newNetwork();
    }

    @AfterEach
    final void closeAll() {
        channels.forEach(PeerChannel::close);
        network.close();
    }

    @Test
    void listedInstancesAndWorkersAreLinked() {
        ContractNode a = start("a");
        ContractNode b = start("b");
        ContractNode c = start("c");
        ContractNode worker = start("worker");

        awaitLinked(a, b, c, worker);
        awaitLinked(b, a, c, worker);
        awaitLinked(c, a, b, worker);
        awaitLinked(worker, a, b, c);
    }

    @Test
    void messagesKeepLaneOrderInBothDirections() {
        ContractNode a = start("a");
        ContractNode b = start("b");
        awaitLinked(a, b);
        awaitLinked(b, a);

        for (ContractNode from : List.of(a, b)) {
            ContractNode to = from == a ? b : a;
            IntStream.range(0, 500).forEach(i -> {
                from.send(to, Lane.CONTROL, "c" + i);
                from.send(to, Lane.DATA, "d" + i);
            });
            network.await("all messages arrive", () -> to.receivedMessages.size() == 1_000);
            assertThat(to.receivedWithPrefix("c")).isEqualTo(numberedMessages("c", 500));
            assertThat(to.receivedWithPrefix("d")).isEqualTo(numberedMessages("d", 500));
            assertThat(to.senders).containsOnly(from.id);
        }
    }

    @Test
    void bodiesOfAnySizeAndContentArriveUnchanged() {
        ContractNode a = start("a");
        ContractNode b = start("b");
        awaitLinked(a, b);
        awaitLinked(b, a);
        List<Body> bodies = new ArrayList<>();
        for (int length : new int[] {0, 1, 2, 127, 128, 1_000, 16_384, Body.LONGEST}) {
            byte[] bytes = new byte[length];
            for (int i = 0; i < length; i++) {
                bytes[i] = (byte) (i * 31 + length);
            }
            bodies.add(Body.of(bytes));
        }

        for (ContractNode from : List.of(a, b)) {
            ContractNode to = from == a ? b : a;
            bodies.forEach(body -> assertThat(
                            from.channel.send(to.id.nodeId(), Lane.DATA, ContractNode.TEST_DESTINATION, body))
                    .isTrue());
            network.await("all messages arrive", () -> to.bodies.size() == bodies.size());
            assertThat(to.bodies).containsExactlyElementsOf(bodies);
        }
    }

    @Test
    void fullLaneRejectsDataUntilItDrains() {
        ContractNode a = start("a");
        ContractNode b = start("b");
        awaitLinked(a, b);
        Body large = Body.of(new byte[Body.LONGEST]);
        int accepted = 0;
        while (a.channel.send("b", Lane.DATA, ContractNode.TEST_DESTINATION, large)) {
            accepted++;
            assertThat(accepted).as("queued messages").isLessThan(100_000);
        }
        int total = accepted;
        assertThat(a.channel.counts().dropped(Lane.DATA)).isEqualTo(1);

        network.await("the accepted messages arrive", () -> b.bodies.size() == total);

        assertThat(a.channel.send("b", Lane.DATA, ContractNode.TEST_DESTINATION, large))
                .isTrue();
    }

    @Test
    void sendToUnlinkedInstanceIsDropped() {
        ContractNode a = start("a");

        assertThat(a.channel.send("b", Lane.CONTROL, ContractNode.TEST_DESTINATION, Body.of(new byte[0])))
                .isFalse();
        assertThat(a.channel.send("nobody", Lane.CONTROL, ContractNode.TEST_DESTINATION, Body.of(new byte[0])))
                .isFalse();

        assertThat(a.channel.counts().dropped(Lane.CONTROL)).isEqualTo(2);
        assertThat(a.member("b").state()).isEqualTo(MemberState.GONE);
        network.await(
                "the problem is reported",
                () -> !"it was not reached yet.".equals(a.member("b").problem()));
    }

    @Test
    void brokenLinkIsReopened() {
        ContractNode a = start("a");
        ContractNode b = start("b");
        awaitLinked(a, b);
        awaitLinked(b, a);

        network.breakPipes("b");

        network.await(
                "the link is reopened",
                () -> a.channel.counts().opened() == 2 && b.channel.counts().opened() == 2);
        network.await("messages are delivered", () -> {
            a.send(b, Lane.CONTROL, "again");
            return b.receivedMessages.contains("again");
        });
        assertThat(b.member("a").process()).isEqualTo(a.id);
    }

    @Test
    void closedInstanceIsGoneImmediatelyAndCanRestart() {
        ContractNode a = start("a");
        ContractNode b = start("b");
        awaitLinked(a, b);
        awaitLinked(b, a);

        b.channel.close();
        network.await("b is gone", () -> a.member("b").state() == MemberState.GONE && a.changes.size() >= 2);
        // Check the recorded changes, because a later connection attempt may already have replaced the problem
        assertThat(a.changes)
                .anySatisfy(change -> assertThat(change.now().problem()).contains("b/1"));

        ContractNode successor = start("b", 2);
        awaitLinked(a, successor);
        network.await("a is notified of the successor", () -> a.changes.size() >= 3);
        assertThat(a.changes.stream()
                        .filter(change -> change.now().node().equals("b"))
                        .map(change -> change.now().state() + " " + change.now().process()))
                .containsExactly("UP b/1", "GONE b/1", "UP b/2");
    }

    @Test
    void instanceWithWrongSecretIsRefused() {
        ContractNode a = start("a");
        ContractNode nodeWithWrongSecret =
                startNode("b", 1, builder -> builder.secret(Secret.of("some other secret of tests")));
        ContractNode workerWithWrongSecret =
                startNode("z", 1, builder -> builder.secret(Secret.of("some other secret of tests")));

        network.await(
                "refusals",
                () -> a.channel.counts().refused(Cause.SECRET) >= 1
                        && workerWithWrongSecret.channel.counts().refused(Cause.SECRET) >= 1);
        assertThat(a.member("b").state()).isEqualTo(MemberState.GONE);
        assertThat(a.channel.counts().opened()).isZero();
        assertThat(nodeWithWrongSecret.member("a").state()).isEqualTo(MemberState.GONE);
        network.await(
                "the refusal reason is reported",
                () -> String.valueOf(workerWithWrongSecret.member("a").problem())
                        .contains("secret"));
    }

    @Test
    void instanceOfAnotherClusterIsRefusedWithReason() {
        ContractNode a = start("a");
        ContractNode other = startNode("b", 1, builder -> builder.cluster("other"));

        network.await(
                "the connecting instance reports the reason",
                () -> String.valueOf(a.member("b").problem()).contains("cluster"));
        network.await(
                "the accepting instance counts the refusal",
                () -> other.channel.counts().refused(Cause.CLUSTER) >= 1);
    }

    @Test
    void instanceWithSkewedClockIsRefusedWithReason() {
        ContractNode a = start("a");
        startNode("b", 1, clockAheadBy(Duration.ofSeconds(30)), builder -> {});

        network.await(
                "the refusal reason is reported",
                () -> String.valueOf(a.member("b").problem()).contains("clock"));
        assertThat(a.member("b").state()).isEqualTo(MemberState.GONE);
    }

    @Test
    void duplicateNodeIdIsRefusedWhileFirstIsAlive() {
        ContractNode a = start("a");
        ContractNode worker = start("worker");
        awaitLinked(a, worker);

        ContractNode second = start("worker", 2);

        network.await("the second process is refused", () -> a.channel.counts().refused(Cause.IDENTITY) >= 1);
        network.await(
                "the refusal reason is reported",
                () -> String.valueOf(second.member("a").problem()).contains("another process"));
        assertThat(a.member("worker").process()).isEqualTo(worker.id);

        worker.channel.close();
        awaitLinked(a, second);
    }

    @Test
    void wrongInstanceAtListedAddressIsRefused() {
        ContractNode a = startNode(
                "a", 1, builder -> builder.members(Map.of("a", network.address("a"), "b", network.address("c"))));
        start("c");

        network.await(
                "the refusal reason is reported",
                () -> String.valueOf(a.member("b").problem()).contains("it is c and not b"));
        assertThat(a.channel.counts().refused(Cause.IDENTITY)).isPositive();
    }

    @Test
    void messageWithoutReceiverIsCountedAndKeepsLink() {
        ContractNode a = start("a");
        ContractNode b = start("b");
        awaitLinked(a, b);
        network.await("both are notified of the link", () -> !a.changes.isEmpty() && !b.changes.isEmpty());
        int changes = a.changes.size() + b.changes.size();

        network.await("refused", () -> {
            a.channel.send("b", Lane.CONTROL, new Destination("nowhere"), Body.of(new byte[0]));
            return b.channel.counts().refused(Cause.DESTINATION) >= 1;
        });
        a.send(b, Lane.CONTROL, "still here");
        network.await("messages are delivered", () -> b.receivedMessages.contains("still here"));

        assertThat(a.changes.size() + b.changes.size()).isEqualTo(changes);
    }

    @Test
    void destinationAllowsOnlyOneReceiver() {
        ContractNode a = start("a");

        assertThatIllegalStateException()
                .isThrownBy(() -> a.channel.receive(ContractNode.TEST_DESTINATION, (from, body) -> {}))
                .withMessageContaining("talk");
    }

    @Test
    void failingReceiverLosesOnlyOneMessage() {
        ContractNode a = start("a");
        ContractNode b = start("b");
        b.channel.receive(new Destination("fails"), (from, body) -> {
            throw new IllegalArgumentException("on purpose");
        });
        awaitLinked(a, b);

        a.channel.send("b", Lane.CONTROL, new Destination("fails"), Body.of(new byte[0]));
        a.send(b, Lane.CONTROL, "after it");

        network.await("the next message arrives", () -> b.receivedMessages.contains("after it"));
    }

    @Test
    void pingsMeasureRoundTripAndClockDifference() {
        Duration clockOffset = Duration.ofMinutes(1);
        Consumer<PeerChannelBuilder> allowClockSkew =
                builder -> builder.maxClockDifference(clockOffset.multipliedBy(2));
        ContractNode a = startNode("a", 1, allowClockSkew);
        ContractNode b = startNode("b", 1, clockAheadBy(clockOffset), allowClockSkew);
        awaitLinked(b, a);

        for (ContractNode node : List.of(a, b)) {
            String other = node == a ? "b" : "a";
            network.await("a pong arrives", () -> node.member(other).roundTrip() != null);
            // The estimate may be off by half the round-trip time
            assertThat(node.member(other).clockDifference())
                    .isCloseTo(node == a ? clockOffset : clockOffset.negated(), Duration.ofSeconds(5));
            assertThat(node.member(other).sameGroup()).isTrue();
        }
    }

    @Test
    void differentGroupIsReportedButStillLinks() {
        ContractNode a = start("a");
        ContractNode b = startNode("b", 1, builder -> builder.group("another"));
        awaitLinked(a, b);
        awaitLinked(b, a);

        assertThat(a.member("b").sameGroup()).isFalse();
        assertThat(b.member("a").sameGroup()).isFalse();
    }

    // ---- Helpers

    private ContractNode start(String id) {
        return start(id, 1);
    }

    private ContractNode start(String id, long incarnation) {
        return startNode(id, incarnation, builder -> {});
    }

    private ContractNode startNode(String id, long incarnation, Consumer<PeerChannelBuilder> settings) {
        return startNode(id, incarnation, network.time(), settings);
    }

    private ContractNode startNode(
            String id, long incarnation, TimeSource time, Consumer<PeerChannelBuilder> settings) {
        ProcessId process = new ProcessId(id, incarnation);
        Map<String, URI> members = new TreeMap<>();
        List.of("a", "b", "c").forEach(node -> members.put(node, network.address(node)));
        PeerChannelBuilder builder = new PeerChannelBuilder(process, network.transport(id), time, network.scheduler());
        settings.accept(
                builder.members(members).cluster("contract").group("one").secret(SECRET));
        ContractNode node = new ContractNode(process, builder.build());
        channels.add(node.channel);
        node.channel.start();
        return node;
    }

    private TimeSource clockAheadBy(Duration offset) {
        return () -> {
            Moment now = network.time().now();
            return new Moment(now.nanos(), now.micros() + offset.toNanos() / 1_000);
        };
    }

    private void awaitLinked(ContractNode node, ContractNode... others) {
        for (ContractNode other : others) {
            network.await(other.id + " is up for " + node.id, () -> {
                Member member = node.findMember(other.id.nodeId());
                return member != null && member.state() == MemberState.UP && other.id.equals(member.process());
            });
        }
    }

    private static List<String> numberedMessages(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
    }
}
