package io.coordination.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.channel.Frame.Accepted;
import io.coordination.channel.Frame.Hello;
import io.coordination.channel.Frame.Message;
import io.coordination.channel.Frame.Ping;
import io.coordination.channel.Frame.Pong;
import io.coordination.channel.Frame.Proof;
import io.coordination.channel.Frame.Refused;
import io.coordination.channel.Frame.Welcome;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Tests the handshake between two ends, including what a man in the middle or an impostor can do. */
class HandshakeTests {

    private static final Destination TALK = new Destination("talk");
    private static final String SHARED_SECRET = "a secret for tests only";

    private final Moment now = new Moment(1_000_000, 1_700_000_000_000_000L);

    @Test
    void bothEndsComeUpAndKnowEachOther() {
        End dialer = dialer("a", SHARED_SECRET);
        End acceptor = acceptor("b", SHARED_SECRET);

        handshake(dialer, acceptor);

        assertThat(dialer.link.isUp()).isTrue();
        assertThat(acceptor.link.isUp()).isTrue();
        assertThat(dialer.link.handshake.process()).isEqualTo(new ProcessId("b", 1));
        assertThat(acceptor.link.handshake.process()).isEqualTo(new ProcessId("a", 1));
    }

    @Test
    void dialerRejectsAcceptorWithWrongSecret() {
        End dialer = dialer("a", SHARED_SECRET);
        End acceptor = acceptor("b", "a different secret for tests");

        acceptor.receive(dialer.outgoing());
        dialer.receive(acceptor.outgoing());

        assertThat(dialer.cause).isEqualTo(Cause.SECRET);
        assertThat(dialer.outgoing()).singleElement().isInstanceOf(Refused.class);
    }

    @Test
    void acceptorRejectsDialerWithWrongProof() {
        End dialer = dialer("a", SHARED_SECRET);
        End acceptor = acceptor("b", SHARED_SECRET);
        acceptor.receive(dialer.outgoing());
        acceptor.outgoing();

        acceptor.receive(List.of(new Proof("bm9uc2Vuc2U=")));

        assertThat(acceptor.cause).isEqualTo(Cause.SECRET);
        assertThat(acceptor.link.isUp()).isFalse();
    }

    @Test
    void reflectedProofIsRejected() {
        End dialer = dialer("a", SHARED_SECRET);
        End acceptor = acceptor("b", SHARED_SECRET);
        acceptor.receive(dialer.outgoing());
        Welcome welcome = (Welcome) acceptor.outgoing().get(0);

        acceptor.receive(List.of(new Proof(welcome.proof())));

        assertThat(acceptor.cause).isEqualTo(Cause.SECRET);
    }

    @Test
    void replayedProofIsRejected() {
        End dialer = dialer("a", SHARED_SECRET);
        End acceptor = acceptor("b", SHARED_SECRET);
        List<Frame> hello = dialer.outgoing();
        acceptor.receive(hello);
        List<Frame> welcome = acceptor.outgoing();
        dialer.receive(welcome);
        List<Frame> proof = dialer.outgoing();

        End replayedTo = acceptor("b", SHARED_SECRET);
        replayedTo.receive(hello);
        replayedTo.outgoing();
        replayedTo.receive(proof);
        assertThat(replayedTo.cause).isEqualTo(Cause.SECRET);

        End otherDialer = dialer("a", SHARED_SECRET);
        otherDialer.outgoing();
        otherDialer.receive(welcome);
        assertThat(otherDialer.cause).isEqualTo(Cause.SECRET);
    }

    @Test
    void proofForAnotherAcceptorIsRejected() {
        End dialer = dialer("a", SHARED_SECRET);
        End intermediary = acceptor("b", SHARED_SECRET);
        End other = acceptor("c", SHARED_SECRET);
        List<Frame> hello = dialer.outgoing();
        intermediary.receive(hello);
        dialer.receive(intermediary.outgoing());
        List<Frame> proofForB = dialer.outgoing();

        other.receive(hello);
        other.outgoing();
        other.receive(proofForB);

        assertThat(other.cause).isEqualTo(Cause.SECRET);
    }

    /** Any change in transit is detected when the dialer verifies the acceptor's proof. */
    @TestFactory
    Stream<DynamicTest> everyGreetingFieldIsAuthenticated() {
        return Stream.of("cluster", "node", "incarnation", "group", "versions", "clock", "nonce", "unknown-here")
                .map(field -> DynamicTest.dynamicTest(field, () -> {
                    End dialer = dialer("a", SHARED_SECRET);
                    End acceptor = acceptor("b", SHARED_SECRET);
                    Hello hello = (Hello) dialer.outgoing().get(0);
                    acceptor.receive(List.of(new Hello(withChangedField(hello.greeting(), field))));
                    dialer.receive(acceptor.outgoing());
                    assertThat(dialer.link.isUp()).isFalse();
                    assertThat(dialer.cause != null || acceptor.cause != null).isTrue();

                    End second = dialer("a", SHARED_SECRET);
                    End honest = acceptor("b", SHARED_SECRET);
                    honest.receive(second.outgoing());
                    Welcome welcome = (Welcome) honest.outgoing().get(0);
                    second.receive(List.of(new Welcome(withChangedField(welcome.greeting(), field), welcome.proof())));
                    assertThat(second.cause).isEqualTo(Cause.SECRET);
                }));
    }

    @Test
    void connectionWithoutGreetingTimesOut() {
        End acceptor = acceptor("b", SHARED_SECRET);

        acceptor.link.tick(after(LinkLimits.HANDSHAKE_TIMEOUT.minusMillis(1)));
        assertThat(acceptor.cause).isNull();

        acceptor.link.tick(after(LinkLimits.HANDSHAKE_TIMEOUT));
        assertThat(acceptor.cause).isEqualTo(Cause.TOO_LATE);
    }

    @Test
    void stalledHandshakeTimesOut() {
        End dialer = dialer("a", SHARED_SECRET);
        End acceptor = acceptor("b", SHARED_SECRET);
        acceptor.receive(dialer.outgoing());
        acceptor.outgoing();

        acceptor.link.tick(after(LinkLimits.HANDSHAKE_TIMEOUT));
        dialer.link.tick(after(LinkLimits.HANDSHAKE_TIMEOUT));

        assertThat(acceptor.cause).isEqualTo(Cause.TOO_LATE);
        assertThat(dialer.cause).isEqualTo(Cause.TOO_LATE);
    }

    /**
     * Tests the link's state machine through its frames: any frame that is not expected in the current state closes the
     * link.
     */
    @TestFactory
    Stream<DynamicTest> outOfOrderFramesCloseTheLink() {
        List<Frame> frames = List.of(
                new Hello(Greeting.of(Map.of())),
                new Welcome(Greeting.of(Map.of()), ""),
                new Proof(""),
                new Accepted(),
                new Message(0, TALK, Body.of(new byte[0])),
                new Frame.Acknowledged(1),
                new Ping(0),
                new Pong(0, 0));
        return frames.stream()
                .flatMap(frame -> Arrays.stream(LinkState.values())
                        .filter(state -> !state.allows(frame))
                        .map(state -> DynamicTest.dynamicTest(frame + " " + state, () -> {
                            End end = endInState(state);
                            end.receive(List.of(frame));
                            assertThat(end.delivered).isEmpty();
                            if (state == LinkState.CLOSED) {
                                assertThat(end.outgoing()).isEmpty();
                            } else {
                                assertThat(end.cause).isEqualTo(Cause.MALFORMED);
                                assertThat(end.link.isUp()).isFalse();
                            }
                        })));
    }

    @Test
    void linkRequiresSecretOrCertificate() {
        End dialer = new End("b", identity("a", null, List.of(1)), true);
        End acceptor = new End("", identity("b", null, List.of(1)), true);
        handshake(dialer, acceptor);
        assertThat(dialer.link.isUp() && acceptor.link.isUp()).isTrue();

        End unauthenticated = new End("b", identity("a", null, List.of(1)), false);
        assertThat(unauthenticated.cause).isEqualTo(Cause.SECRET);
        assertThat(unauthenticated.outgoing()).singleElement().isInstanceOf(Refused.class);
    }

    @Test
    void certificateDoesNotReplaceRequiredSecret() {
        End dialer = new End("b", identity("a", null, List.of(1)), true);
        End acceptor = new End("", identity("b", Secret.of(SHARED_SECRET), List.of(1)), true);

        handshake(dialer, acceptor);

        assertThat(acceptor.cause).isEqualTo(Cause.SECRET);
    }

    @Test
    void commonProtocolVersionIsNegotiated() {
        for (List<Integer> newerVersions : List.of(List.of(1, 2), List.of(2, 1))) {
            End dialer = new End("b", identity("a", Secret.of(SHARED_SECRET), newerVersions), false);
            End acceptor = acceptor("b", SHARED_SECRET);
            handshake(dialer, acceptor);
            assertThat(dialer.link.isUp() && acceptor.link.isUp()).isTrue();
            assertThat(dialer.link.handshake.version).isEqualTo(1);

            End old = dialer("a", SHARED_SECRET);
            End updated = new End("", identity("b", Secret.of(SHARED_SECRET), newerVersions), false);
            handshake(old, updated);
            assertThat(old.link.isUp() && updated.link.isUp()).isTrue();
            assertThat(updated.link.handshake.version).isEqualTo(1);
        }
    }

    @Test
    void incompatibleVersionIsRejectedWithReason() {
        End dialer = new End("b", identity("a", Secret.of(SHARED_SECRET), List.of(2)), false);
        End acceptor = acceptor("b", SHARED_SECRET);

        handshake(dialer, acceptor);

        assertThat(acceptor.cause).isEqualTo(Cause.VERSION);
        assertThat(dialer.reason).contains("supports protocol versions 2").contains("supports [1]");
    }

    @Test
    void excessiveClockDifferenceIsRejectedInBothDirections() {
        Duration maxDifference = Duration.ofSeconds(1);
        for (Duration offset : List.of(Duration.ofMillis(1_001), Duration.ofMillis(-1_001))) {
            End dialer = dialer("a", SHARED_SECRET);
            End acceptor = acceptor("b", SHARED_SECRET);
            acceptor.clockOffset = offset;
            handshake(dialer, acceptor);
            assertThat(Stream.of(dialer.cause, acceptor.cause)).contains(Cause.CLOCK);
        }
        End dialer = dialer("a", SHARED_SECRET);
        End acceptor = acceptor("b", SHARED_SECRET);
        acceptor.clockOffset = maxDifference;
        handshake(dialer, acceptor);
        assertThat(dialer.link.isUp()).isTrue();
    }

    @Test
    void clockDriftBeyondLimitClosesLink() {
        End dialer = dialer("a", SHARED_SECRET);
        End acceptor = acceptor("b", SHARED_SECRET);
        handshake(dialer, acceptor);

        long wall = now.micros() + Duration.ofSeconds(2).toNanos() / 1_000;
        dialer.receive(List.of(new Pong(now.nanos(), wall), new Pong(now.nanos(), wall)));
        assertThat(dialer.link.isUp()).isTrue();
        dialer.receive(List.of(new Pong(now.nanos(), wall)));

        assertThat(dialer.cause).isEqualTo(Cause.CLOCK);
    }

    @Test
    void excessiveFrameRateIsRejected() {
        End dialer = dialer("a", SHARED_SECRET);
        End acceptor = acceptor("b", SHARED_SECRET);
        handshake(dialer, acceptor);
        int handshakeFrames = 2;

        for (int i = handshakeFrames; i < LinkLimits.FRAMES_PER_SECOND; i++) {
            acceptor.receive(List.of(new Ping(i)));
        }
        assertThat(acceptor.link.isUp()).isTrue();
        acceptor.receive(List.of(new Ping(0)));

        assertThat(acceptor.cause).isEqualTo(Cause.TOO_MANY);
        assertThat(acceptor.outgoing()).singleElement().asString().contains("more than 100000 frames");
    }

    // ---- helpers

    private static Greeting withChangedField(Greeting greeting, String field) {
        Map<String, String> fields = new TreeMap<>(greeting.fields());
        fields.compute(field, (name, value) -> value == null ? "x" : value.equals("1") ? "2" : value + "1");
        return Greeting.of(fields);
    }

    private Moment after(Duration elapsed) {
        return new Moment(now.nanos() + elapsed.toNanos(), now.micros() + elapsed.toNanos() / 1_000);
    }

    /** Returns an end that has reached the given state through a valid handshake. */
    private End endInState(LinkState state) {
        boolean isDialer = state == LinkState.GREETED || state == LinkState.PROVED;
        End dialer = dialer("a", SHARED_SECRET);
        End acceptor = acceptor("b", SHARED_SECRET);
        switch (state) {
            case OPENING -> {
                return new End("", identity("b", Secret.of(SHARED_SECRET), List.of(1)));
            }
            case PROVED -> {
                acceptor.receive(dialer.outgoing());
                dialer.receive(acceptor.outgoing());
            }
            case WELCOMED -> acceptor.receive(dialer.outgoing());
            case UP -> handshake(dialer, acceptor);
            case CLOSED -> acceptor.link.closed("on purpose");
            default -> {}
        }
        End end = isDialer ? dialer : acceptor;
        end.outgoing();
        return end;
    }

    private static void handshake(End dialer, End acceptor) {
        acceptor.receive(dialer.outgoing());
        dialer.receive(acceptor.outgoing());
        acceptor.receive(dialer.outgoing());
        dialer.receive(acceptor.outgoing());
    }

    private End dialer(String node, String secret) {
        return new End("b", identity(node, Secret.of(secret), List.of(1)), false);
    }

    private End acceptor(String node, String secret) {
        return new End("", identity(node, Secret.of(secret), List.of(1)), false);
    }

    private static LinkIdentity identity(String node, @Nullable Secret secret, List<Integer> versions) {
        int[] nonceCounter = {node.hashCode()};
        return new LinkIdentity(
                new ProcessId(node, 1),
                "tests",
                "group",
                secret,
                versions,
                Duration.ofSeconds(1),
                () -> node + System.identityHashCode(nonceCounter) + nonceCounter[0]++,
                null,
                null,
                List.of());
    }

    private final class End implements Link.Listener {

        private final Link link;
        private final List<Message> delivered = new ArrayList<>();
        private @Nullable Cause cause;
        private String reason = "";
        private Duration clockOffset = Duration.ZERO;

        End(String expected, LinkIdentity identity, boolean certified) {
            this(expected, identity);
            link.opened(certified, now);
        }

        /** Creates an end that is not open yet. */
        End(String expected, LinkIdentity identity) {
            link = new Link(expected, identity, this, now);
        }

        List<Frame> outgoing() {
            return link.next();
        }

        void receive(List<Frame> frames) {
            Moment localTime = new Moment(now.nanos(), now.micros() + clockOffset.toNanos() / 1_000);
            frames.forEach(frame -> link.received(List.of(frame), localTime));
        }

        @Override
        public void admit(ProcessId process) {}

        @Override
        public void onUp() {}

        @Override
        public void messages(List<Message> messages) {
            delivered.addAll(messages);
        }

        @Override
        public void ended(@Nullable Cause endCause, String description, boolean wasSent) {
            cause = endCause;
            reason = description;
        }
    }
}
