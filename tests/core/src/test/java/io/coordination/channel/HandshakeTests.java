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

/** Tests the handshake between the two ends of a link, including attacks by a man in the middle or an impostor. */
class HandshakeTests {

    private static final Destination DESTINATION = new Destination("talk");
    private static final String SHARED_SECRET = "a secret for tests only";

    private final Moment now = new Moment(1_000_000, 1_700_000_000_000_000L);

    @Test
    void bothEndsConnectAndIdentifyEachOther() {
        LinkEnd dialer = dialer("a", SHARED_SECRET);
        LinkEnd acceptor = acceptor("b", SHARED_SECRET);

        completeHandshake(dialer, acceptor);

        assertThat(dialer.link.isUp()).isTrue();
        assertThat(acceptor.link.isUp()).isTrue();
        assertThat(dialer.link.handshake.remoteProcess()).isEqualTo(new ProcessId("b", 1));
        assertThat(acceptor.link.handshake.remoteProcess()).isEqualTo(new ProcessId("a", 1));
    }

    @Test
    void dialerRejectsAcceptorWithWrongSecret() {
        LinkEnd dialer = dialer("a", SHARED_SECRET);
        LinkEnd acceptor = acceptor("b", "a different secret for tests");

        acceptor.receive(dialer.drainOutgoing());
        dialer.receive(acceptor.drainOutgoing());

        assertThat(dialer.cause).isEqualTo(Cause.SECRET);
        assertThat(dialer.drainOutgoing()).singleElement().isInstanceOf(Refused.class);
    }

    @Test
    void acceptorRejectsDialerWithWrongProof() {
        LinkEnd dialer = dialer("a", SHARED_SECRET);
        LinkEnd acceptor = acceptor("b", SHARED_SECRET);
        acceptor.receive(dialer.drainOutgoing());
        acceptor.drainOutgoing();

        acceptor.receive(List.of(new Proof("bm9uc2Vuc2U=")));

        assertThat(acceptor.cause).isEqualTo(Cause.SECRET);
        assertThat(acceptor.link.isUp()).isFalse();
    }

    @Test
    void reflectedProofIsRejected() {
        LinkEnd dialer = dialer("a", SHARED_SECRET);
        LinkEnd acceptor = acceptor("b", SHARED_SECRET);
        acceptor.receive(dialer.drainOutgoing());
        Welcome welcome = (Welcome) acceptor.drainOutgoing().get(0);

        acceptor.receive(List.of(new Proof(welcome.proof())));

        assertThat(acceptor.cause).isEqualTo(Cause.SECRET);
    }

    @Test
    void replayedProofIsRejected() {
        LinkEnd dialer = dialer("a", SHARED_SECRET);
        LinkEnd acceptor = acceptor("b", SHARED_SECRET);
        List<Frame> hello = dialer.drainOutgoing();
        acceptor.receive(hello);
        List<Frame> welcome = acceptor.drainOutgoing();
        dialer.receive(welcome);
        List<Frame> proof = dialer.drainOutgoing();

        LinkEnd replayTarget = acceptor("b", SHARED_SECRET);
        replayTarget.receive(hello);
        replayTarget.drainOutgoing();
        replayTarget.receive(proof);
        assertThat(replayTarget.cause).isEqualTo(Cause.SECRET);

        LinkEnd otherDialer = dialer("a", SHARED_SECRET);
        otherDialer.drainOutgoing();
        otherDialer.receive(welcome);
        assertThat(otherDialer.cause).isEqualTo(Cause.SECRET);
    }

    @Test
    void proofForAnotherAcceptorIsRejected() {
        LinkEnd dialer = dialer("a", SHARED_SECRET);
        LinkEnd intermediary = acceptor("b", SHARED_SECRET);
        LinkEnd other = acceptor("c", SHARED_SECRET);
        List<Frame> hello = dialer.drainOutgoing();
        intermediary.receive(hello);
        dialer.receive(intermediary.drainOutgoing());
        List<Frame> proofForB = dialer.drainOutgoing();

        other.receive(hello);
        other.drainOutgoing();
        other.receive(proofForB);

        assertThat(other.cause).isEqualTo(Cause.SECRET);
    }

    /** Any change in transit is detected when the dialer verifies the acceptor's proof. */
    @TestFactory
    Stream<DynamicTest> everyGreetingFieldIsAuthenticated() {
        return Stream.of("cluster", "node", "incarnation", "group", "versions", "clock", "nonce", "unknown-here")
                .map(field -> DynamicTest.dynamicTest(field, () -> {
                    LinkEnd dialer = dialer("a", SHARED_SECRET);
                    LinkEnd acceptor = acceptor("b", SHARED_SECRET);
                    Hello hello = (Hello) dialer.drainOutgoing().get(0);
                    acceptor.receive(List.of(new Hello(withChangedField(hello.greeting(), field))));
                    dialer.receive(acceptor.drainOutgoing());
                    assertThat(dialer.link.isUp()).isFalse();
                    assertThat(dialer.cause != null || acceptor.cause != null).isTrue();

                    LinkEnd secondDialer = dialer("a", SHARED_SECRET);
                    LinkEnd secondAcceptor = acceptor("b", SHARED_SECRET);
                    secondAcceptor.receive(secondDialer.drainOutgoing());
                    Welcome welcome = (Welcome) secondAcceptor.drainOutgoing().get(0);
                    secondDialer.receive(
                            List.of(new Welcome(withChangedField(welcome.greeting(), field), welcome.proof())));
                    assertThat(secondDialer.cause).isEqualTo(Cause.SECRET);
                }));
    }

    @Test
    void connectionWithoutGreetingTimesOut() {
        LinkEnd acceptor = acceptor("b", SHARED_SECRET);

        acceptor.link.tick(timeAfter(LinkLimits.HANDSHAKE_TIMEOUT.minusMillis(1)));
        assertThat(acceptor.cause).isNull();

        acceptor.link.tick(timeAfter(LinkLimits.HANDSHAKE_TIMEOUT));
        assertThat(acceptor.cause).isEqualTo(Cause.TOO_LATE);
    }

    @Test
    void stalledHandshakeTimesOut() {
        LinkEnd dialer = dialer("a", SHARED_SECRET);
        LinkEnd acceptor = acceptor("b", SHARED_SECRET);
        acceptor.receive(dialer.drainOutgoing());
        acceptor.drainOutgoing();

        acceptor.link.tick(timeAfter(LinkLimits.HANDSHAKE_TIMEOUT));
        dialer.link.tick(timeAfter(LinkLimits.HANDSHAKE_TIMEOUT));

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
                new Message(0, DESTINATION, Body.of(new byte[0])),
                new Frame.Acknowledged(1),
                new Ping(0),
                new Pong(0, 0));
        return frames.stream()
                .flatMap(frame -> Arrays.stream(LinkState.values())
                        .filter(state -> !state.allows(frame))
                        .map(state -> DynamicTest.dynamicTest(frame + " " + state, () -> {
                            LinkEnd end = createEndInState(state);
                            end.receive(List.of(frame));
                            assertThat(end.delivered).isEmpty();
                            if (state == LinkState.CLOSED) {
                                assertThat(end.drainOutgoing()).isEmpty();
                            } else {
                                assertThat(end.cause).isEqualTo(Cause.MALFORMED);
                                assertThat(end.link.isUp()).isFalse();
                            }
                        })));
    }

    @Test
    void linkRequiresSecretOrCertificate() {
        LinkEnd dialer = new LinkEnd("b", linkIdentity("a", null, List.of(1)), true);
        LinkEnd acceptor = new LinkEnd("", linkIdentity("b", null, List.of(1)), true);
        completeHandshake(dialer, acceptor);
        assertThat(dialer.link.isUp() && acceptor.link.isUp()).isTrue();

        LinkEnd unauthenticated = new LinkEnd("b", linkIdentity("a", null, List.of(1)), false);
        assertThat(unauthenticated.cause).isEqualTo(Cause.SECRET);
        assertThat(unauthenticated.drainOutgoing()).singleElement().isInstanceOf(Refused.class);
    }

    @Test
    void certificateDoesNotReplaceRequiredSecret() {
        LinkEnd dialer = new LinkEnd("b", linkIdentity("a", null, List.of(1)), true);
        LinkEnd acceptor = new LinkEnd("", linkIdentity("b", Secret.of(SHARED_SECRET), List.of(1)), true);

        completeHandshake(dialer, acceptor);

        assertThat(acceptor.cause).isEqualTo(Cause.SECRET);
    }

    @Test
    void commonProtocolVersionIsNegotiated() {
        for (List<Integer> newerVersions : List.of(List.of(1, 2), List.of(2, 1))) {
            LinkEnd dialer = new LinkEnd("b", linkIdentity("a", Secret.of(SHARED_SECRET), newerVersions), false);
            LinkEnd acceptor = acceptor("b", SHARED_SECRET);
            completeHandshake(dialer, acceptor);
            assertThat(dialer.link.isUp() && acceptor.link.isUp()).isTrue();
            assertThat(dialer.link.handshake.version).isEqualTo(1);

            LinkEnd old = dialer("a", SHARED_SECRET);
            LinkEnd updated = new LinkEnd("", linkIdentity("b", Secret.of(SHARED_SECRET), newerVersions), false);
            completeHandshake(old, updated);
            assertThat(old.link.isUp() && updated.link.isUp()).isTrue();
            assertThat(updated.link.handshake.version).isEqualTo(1);
        }
    }

    @Test
    void incompatibleVersionIsRejectedWithReason() {
        LinkEnd dialer = new LinkEnd("b", linkIdentity("a", Secret.of(SHARED_SECRET), List.of(2)), false);
        LinkEnd acceptor = acceptor("b", SHARED_SECRET);

        completeHandshake(dialer, acceptor);

        assertThat(acceptor.cause).isEqualTo(Cause.VERSION);
        assertThat(dialer.reason).contains("supports protocol versions 2").contains("supports [1]");
    }

    @Test
    void excessiveClockDifferenceIsRejectedInBothDirections() {
        Duration maxDifference = Duration.ofSeconds(1);
        for (Duration offset : List.of(Duration.ofMillis(1_001), Duration.ofMillis(-1_001))) {
            LinkEnd dialer = dialer("a", SHARED_SECRET);
            LinkEnd acceptor = acceptor("b", SHARED_SECRET);
            acceptor.clockOffset = offset;
            completeHandshake(dialer, acceptor);
            assertThat(Stream.of(dialer.cause, acceptor.cause)).contains(Cause.CLOCK);
        }
        LinkEnd dialer = dialer("a", SHARED_SECRET);
        LinkEnd acceptor = acceptor("b", SHARED_SECRET);
        acceptor.clockOffset = maxDifference;
        completeHandshake(dialer, acceptor);
        assertThat(dialer.link.isUp()).isTrue();
    }

    @Test
    void clockDriftBeyondLimitClosesLink() {
        LinkEnd dialer = dialer("a", SHARED_SECRET);
        LinkEnd acceptor = acceptor("b", SHARED_SECRET);
        completeHandshake(dialer, acceptor);

        long wallMicros = now.micros() + Duration.ofSeconds(2).toNanos() / 1_000;
        dialer.receive(List.of(new Pong(now.nanos(), wallMicros), new Pong(now.nanos(), wallMicros)));
        assertThat(dialer.link.isUp()).isTrue();
        dialer.receive(List.of(new Pong(now.nanos(), wallMicros)));

        assertThat(dialer.cause).isEqualTo(Cause.CLOCK);
    }

    @Test
    void excessiveFrameRateIsRejected() {
        LinkEnd dialer = dialer("a", SHARED_SECRET);
        LinkEnd acceptor = acceptor("b", SHARED_SECRET);
        completeHandshake(dialer, acceptor);
        int handshakeFrames = 2;

        for (int i = handshakeFrames; i < LinkLimits.FRAMES_PER_SECOND; i++) {
            acceptor.receive(List.of(new Ping(i)));
        }
        assertThat(acceptor.link.isUp()).isTrue();
        acceptor.receive(List.of(new Ping(0)));

        assertThat(acceptor.cause).isEqualTo(Cause.TOO_MANY);
        assertThat(acceptor.drainOutgoing()).singleElement().asString().contains("more than 100000 frames");
    }

    // ---- helpers

    private static Greeting withChangedField(Greeting greeting, String field) {
        Map<String, String> fields = new TreeMap<>(greeting.fields());
        fields.compute(field, (name, value) -> value == null ? "x" : value.equals("1") ? "2" : value + "1");
        return Greeting.of(fields);
    }

    private Moment timeAfter(Duration elapsed) {
        return new Moment(now.nanos() + elapsed.toNanos(), now.micros() + elapsed.toNanos() / 1_000);
    }

    /** Returns an end that has reached the given state through a valid handshake. */
    private LinkEnd createEndInState(LinkState state) {
        boolean isDialer = state == LinkState.GREETED || state == LinkState.PROVED;
        LinkEnd dialer = dialer("a", SHARED_SECRET);
        LinkEnd acceptor = acceptor("b", SHARED_SECRET);
        switch (state) {
            case OPENING -> {
                return new LinkEnd("", linkIdentity("b", Secret.of(SHARED_SECRET), List.of(1)));
            }
            case PROVED -> {
                acceptor.receive(dialer.drainOutgoing());
                dialer.receive(acceptor.drainOutgoing());
            }
            case WELCOMED -> acceptor.receive(dialer.drainOutgoing());
            case UP -> completeHandshake(dialer, acceptor);
            case CLOSED -> acceptor.link.onClosed("on purpose");
            default -> {}
        }
        LinkEnd end = isDialer ? dialer : acceptor;
        end.drainOutgoing();
        return end;
    }

    private static void completeHandshake(LinkEnd dialer, LinkEnd acceptor) {
        acceptor.receive(dialer.drainOutgoing());
        dialer.receive(acceptor.drainOutgoing());
        acceptor.receive(dialer.drainOutgoing());
        dialer.receive(acceptor.drainOutgoing());
    }

    private LinkEnd dialer(String node, String secret) {
        return new LinkEnd("b", linkIdentity(node, Secret.of(secret), List.of(1)), false);
    }

    private LinkEnd acceptor(String node, String secret) {
        return new LinkEnd("", linkIdentity(node, Secret.of(secret), List.of(1)), false);
    }

    private static LinkIdentity linkIdentity(String node, @Nullable Secret secret, List<Integer> versions) {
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

    private final class LinkEnd implements Link.Listener {

        private final Link link;
        private final List<Message> delivered = new ArrayList<>();
        private @Nullable Cause cause;
        private String reason = "";
        private Duration clockOffset = Duration.ZERO;

        LinkEnd(String expectedNodeId, LinkIdentity linkIdentity, boolean hasCertificate) {
            this(expectedNodeId, linkIdentity);
            link.onOpened(hasCertificate, now);
        }

        /** Creates an end that is not open yet. */
        LinkEnd(String expectedNodeId, LinkIdentity linkIdentity) {
            link = new Link(expectedNodeId, linkIdentity, this, now);
        }

        List<Frame> drainOutgoing() {
            return link.nextFrames();
        }

        void receive(List<Frame> frames) {
            Moment localTime = new Moment(now.nanos(), now.micros() + clockOffset.toNanos() / 1_000);
            frames.forEach(frame -> link.onReceived(List.of(frame), localTime));
        }

        @Override
        public void admit(ProcessId process) {}

        @Override
        public void onUp() {}

        @Override
        public void onMessages(List<Message> messages) {
            delivered.addAll(messages);
        }

        @Override
        public void onEnded(@Nullable Cause endCause, String description, boolean wasSent) {
            cause = endCause;
            reason = description;
        }
    }
}
