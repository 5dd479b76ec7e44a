package io.coordination.compatibility.api.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coordination.channel.Body;
import io.coordination.channel.Cause;
import io.coordination.channel.Channel;
import io.coordination.channel.ChannelCounts;
import io.coordination.channel.Destination;
import io.coordination.channel.Frame;
import io.coordination.channel.Greeting;
import io.coordination.channel.Lane;
import io.coordination.channel.LinkException;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.Member;
import io.coordination.channel.MemberChange;
import io.coordination.channel.MemberState;
import io.coordination.channel.PeerChannel;
import io.coordination.channel.Pipe;
import io.coordination.channel.Transport;
import io.coordination.channel.WireReader;
import io.coordination.channel.WireWriter;
import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;
import io.coordination.test.InMemoryNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Uses the channel API: instances exchange messages, and an application writes and reads its own wire format. */
class ChannelsTests {

    private static final Destination NEWS = new Destination("news");

    private final Cluster cluster = new Cluster();

    @Test
    void instancesExchangeMessageBodies() {
        PeerChannel first = cluster.channel(Cluster.ONE);
        PeerChannel second = cluster.channel(Cluster.TWO);
        List<String> received = new ArrayList<>();
        List<Resource> notifiedResources = new ArrayList<>();
        List<MemberChange> changes = new ArrayList<>();
        Channel.Receiver receiver = (from, body) -> received.add(from + ": " + new String(body.bytes(), UTF_8));
        second.receive(NEWS, receiver);
        SharedWakeUps.over(second, Cluster.TWO).subscribe(notifiedResources::add);
        SharedWakeUps wakeUps = SharedWakeUps.over(first, Cluster.ONE);
        Channel.Subscription subscription = first.watch(changes::add);
        first.start();
        second.start();
        cluster.time.advance(Duration.ofSeconds(5));

        assertThat(send(first, "sold")).isTrue();
        wakeUps.free(Resource.named("seat"));
        cluster.time.advance(Duration.ofSeconds(1));
        subscription.close();

        assertThat(received).containsExactly(Cluster.ONE + ": sold");
        assertThat(notifiedResources).containsExactly(Resource.named("seat"));
        MemberChange change = changes.get(changes.size() - 1);
        assertThat(change).isEqualTo(new MemberChange(change.before(), change.now()));
        assertThat(change.linked()).isEqualTo(Cluster.TWO);
        assertThat(change.unlinked()).isNull();
        Member member = first.members().stream()
                .filter(candidate -> candidate.node().equals(Cluster.TWO.nodeId()))
                .findFirst()
                .orElseThrow();
        assertThat(member)
                .isEqualTo(new Member(
                        member.node(),
                        member.process(),
                        member.state(),
                        member.address(),
                        member.roundTrip(),
                        member.clockDifference(),
                        member.sameGroup(),
                        member.problem()));
        assertThat(member.linked()).isEqualTo(Cluster.TWO);
        assertThat(first.waiting(Lane.CONTROL)).isZero();
        first.refused(Cause.ORIGIN, "it came from a browser", "10.0.0.7");
        ChannelCounts counts = first.counts();
        assertThat(counts.opened()).isOne();
        assertThat(counts.refused(Cause.ORIGIN)).isOne();
        assertThat(counts.dropped(Lane.DATA)).isZero();
        assertThat(counts.dialFailures()).isZero();

        second.close();
        cluster.time.advance(Duration.ofSeconds(5));
        assertThat(first.members()).extracting(Member::state).contains(MemberState.GONE);
        assertThat(first.counts().dialFailures()).isPositive();
        first.close();
    }

    private static boolean send(Channel channel, String text) {
        channel.receive(NEWS, (from, body) -> {});
        channel.watch(change -> {}).close();
        assertThat(channel.members()).isNotEmpty();
        return channel.send(Cluster.TWO.nodeId(), Lane.DATA, NEWS, Body.of(text.getBytes(UTF_8)));
    }

    @Test
    void framesTravelThroughPipes() {
        Greeting greeting = Greeting.of(Map.of("node", "one"));
        Body body = Body.of(new byte[] {1, 2});
        assertThat(body.length()).isEqualTo(2);
        assertThat(Body.of(new byte[Body.LONGEST]).length()).isEqualTo(Body.LONGEST);
        assertThat(greeting).isEqualTo(new Greeting(greeting.fields()));
        List<Frame> frames = List.of(
                new Frame.Hello(greeting),
                new Frame.Welcome(greeting, "proof"),
                new Frame.Proof("proof"),
                new Frame.Accepted(),
                new Frame.Message(7, NEWS, body),
                new Frame.Acknowledged(7),
                new Frame.Ping(8),
                new Frame.Pong(8, 9),
                new Frame.Refused("late"));
        RecordingListener acceptorSide = new RecordingListener();
        RecordingListener dialerSide = new RecordingListener();
        try (Transport second = cluster.network.transport("two");
                Transport first = cluster.network.transport("one")) {
            Transport.Acceptor acceptor = () -> acceptorSide;
            second.listen(acceptor);
            first.dial(InMemoryNetwork.address("two"), dialerSide);
            cluster.time.advance(Duration.ofSeconds(1));
            dialerSide.pipe.write(frames, () -> dialerSide.lines.add("written"));
            cluster.time.advance(Duration.ofSeconds(1));
            assertThat(dialerSide.pipe.remote()).isEqualTo("two");
            assertThat(dialerSide.pipe.isMutuallyAuthenticated()).isFalse();
            dialerSide.pipe.close();
            cluster.time.advance(Duration.ofSeconds(1));
        }
        assertThat(dialerSide.lines).contains("written");
        assertThat(acceptorSide.lines)
                .startsWith(
                        greeting.toString(),
                        greeting + " proof",
                        "proof",
                        "accepted",
                        "7 " + NEWS + " 2 on " + Lane.DATA,
                        "7",
                        "8",
                        "8 9",
                        "late");
    }

    /** Records everything that it receives. */
    private static final class RecordingListener implements Pipe.Listener {

        private final List<String> lines = new ArrayList<>();
        private Pipe pipe;

        @Override
        public void opened(Pipe opened) {
            pipe = opened;
        }

        @Override
        public void received(Frame frame) {
            lines.add(describe(frame));
        }

        @Override
        public void malformed(Cause cause, String reason) {
            lines.add(cause + ": " + reason);
        }

        @Override
        public void closed(String reason) {
            lines.add(reason);
        }

        private static String describe(Frame frame) {
            if (frame instanceof Frame.Hello hello) {
                return hello.greeting().toString();
            } else if (frame instanceof Frame.Welcome welcome) {
                return welcome.greeting() + " " + welcome.proof();
            } else if (frame instanceof Frame.Proof proof) {
                return proof.proof();
            } else if (frame instanceof Frame.Message message) {
                return message.number() + " " + message.destination() + " "
                        + message.body().length() + " on " + message.lane();
            } else if (frame instanceof Frame.Acknowledged acknowledged) {
                return "" + acknowledged.number();
            } else if (frame instanceof Frame.Ping ping) {
                return "" + ping.stamp();
            } else if (frame instanceof Frame.Pong pong) {
                return pong.echo() + " " + pong.wallMicros();
            } else if (frame instanceof Frame.Refused refused) {
                return refused.reason();
            }
            return "accepted";
        }
    }

    @Test
    void wireValuesSurviveRoundTrip() throws MalformedMessageException {
        WireWriter writer = new WireWriter();
        writer.octet(1);
        writer.fixed(2);
        writer.number(3, 10);
        writer.signed(-4);
        writer.near(105, 100);
        writer.octet(6);
        writer.number(1, 10);
        writer.text("A-12", 10);
        writer.bytes(new byte[] {7});

        OrderReader reader = new OrderReader(writer.body());

        assertThat(reader.octet()).isEqualTo(1);
        assertThat(reader.fixed()).isEqualTo(2);
        assertThat(reader.number(10)).isEqualTo(3);
        assertThat(reader.signed()).isEqualTo(-4);
        assertThat(reader.near(100)).isEqualTo(105);
        assertThat(reader.choice(6)).isEqualTo(6);
        assertThat(reader.count(10, 1)).isEqualTo(1);
        assertThat(reader.text(10)).isEqualTo("A-12");
        assertThat(reader.bytes(1)).containsExactly(7);
        reader.end();
        assertThat(writer.length()).isEqualTo(writer.toBytes().length);
        assertThat(reader.malformed("it is late"))
                .hasMessageContaining("An order")
                .hasMessageContaining("it is late");
        assertThatExceptionOfType(MalformedMessageException.class)
                .isThrownBy(() -> new OrderReader(new WireWriter(10).toBytes()).octet());
    }

    private static final class OrderReader extends WireReader {

        OrderReader(Body body) {
            super(body);
        }

        OrderReader(byte[] bytes) {
            super(bytes);
        }

        @Override
        protected String source() {
            return "An order";
        }
    }

    @Test
    void customTransportCanReportFailures() {
        assertThatExceptionOfType(LinkException.class)
                .isThrownBy(() -> {
                    throw new LinkException("The port is in use.", new MalformedMessageException("no greeting"));
                })
                .withMessage("The port is in use.")
                .havingCause()
                .isInstanceOf(MalformedMessageException.class)
                .withMessage("no greeting");
        Map<String, String> maxSizeFields = IntStream.range(0, Greeting.MOST_FIELDS)
                .boxed()
                .collect(Collectors.toMap(String::valueOf, field -> "x".repeat(Greeting.LONGEST_FIELD)));
        assertThat(Greeting.of(maxSizeFields).fields()).isEqualTo(maxSizeFields);
        assertThat(List.of(Cause.values()))
                .contains(
                        Cause.MALFORMED,
                        Cause.TOO_LARGE,
                        Cause.TOO_MANY,
                        Cause.TOO_LATE,
                        Cause.SECRET,
                        Cause.CLUSTER,
                        Cause.VERSION,
                        Cause.CLOCK,
                        Cause.IDENTITY,
                        Cause.DESTINATION);
        assertThat(List.of(MemberState.values())).contains(MemberState.UP, MemberState.SUSPECTED);
    }
}
