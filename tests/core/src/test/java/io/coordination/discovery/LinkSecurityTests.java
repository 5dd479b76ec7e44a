package io.coordination.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.Cause;
import io.coordination.channel.Contact;
import io.coordination.channel.Destination;
import io.coordination.channel.Encryption;
import io.coordination.channel.Frame;
import io.coordination.channel.FrameCodec;
import io.coordination.channel.Greeting;
import io.coordination.channel.Lane;
import io.coordination.channel.Member;
import io.coordination.channel.MemberChange;
import io.coordination.channel.MemberState;
import io.coordination.channel.PeerChannel;
import io.coordination.channel.PeerChannelBuilder;
import io.coordination.channel.Pipe;
import io.coordination.channel.Secret;
import io.coordination.discovery.SimulatedCluster.SimulatedInstance;
import io.coordination.test.InMemoryNetwork;
import io.coordination.tls.ProcessKey;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies the rules of the threat model between instances in virtual time. */
@Tag("integration")
class LinkSecurityTests {
    private static final String SECRET = "only the instances know this";
    private static final Destination DESTINATION = new Destination("news");

    private final SimulatedCluster cluster = new SimulatedCluster(1);

    /** The last packet sent to the first instance. */
    private String[] lastPacket = {};

    @Test
    void storeSeesNeitherMessagesNorDestinations() {
        startTwoLinkedThroughStore();
        List<String> seen = new ArrayList<>();
        cluster.packetFilter = text -> modifyPayload(text, bytes -> {
            seen.add(bytes);
            return bytes;
        });

        cluster.assertAllMessagesDelivered();

        assertThat(seen).isNotEmpty().noneMatch(text -> text.contains("confidential") || text.contains("messages"));
    }

    @Test
    void unencryptedHelloCannotBeTamperedWith() {
        cluster.isFirewalled = true;
        cluster.packetFilter = text -> modifyPayload(text, bytes -> bytes.replace("messages", "massages"));
        SimulatedInstance a = cluster.start("a");
        cluster.start("b");

        cluster.advance(5_000);

        assertThat(a.discovery.channel().counts().opened()).isZero();
        assertThat(a.discovery.channel().counts().refused(Cause.SECRET)).isPositive();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2})
    void corruptedPacketsBreakLinksButChangeNoMessage(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        SimulatedInstance a = startTwoLinkedThroughStore();
        cluster.packetFilter = text -> random.nextInt(8) > 0
                ? text
                : modifyPayload(text, bytes -> {
                    int index = random.nextInt(bytes.length() + 1);
                    return bytes.substring(0, index)
                            + (char) random.nextInt(256)
                            + bytes.substring(Math.min(bytes.length(), index + random.nextInt(3)));
                });
        List<String> published = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            published.add(a.publish());
            cluster.advance(250);
        }

        cluster.packetFilter = text -> text;
        cluster.advance(20_000);

        assertThat(a.discovery.channel().counts().opened()).isGreaterThan(1);
        assertThat(cluster.running)
                .allSatisfy(instance -> assertThat(instance.received).isSubsetOf(published));
        cluster.assertAllMessagesDelivered();
    }

    /** Modifies the bytes of a packet, which are passed as an ISO 8859-1 string. */
    private static String modifyPayload(String packet, UnaryOperator<String> change) {
        int payloadStart = packet.lastIndexOf(' ') + 1;
        String bytes =
                new String(Base64.getDecoder().decode(packet.substring(payloadStart)), StandardCharsets.ISO_8859_1);
        return packet.substring(0, payloadStart)
                + Base64.getEncoder().encodeToString(change.apply(bytes).getBytes(StandardCharsets.ISO_8859_1));
    }

    static Stream<Frame> framesOutsideOfTls() {
        return Stream.of(
                new Frame.Refused("b/2 is shutting down."),
                new Frame.Message(0, DESTINATION, Body.of(new byte[1])),
                new Frame.Message(0, new Destination("tls"), Body.of(new byte[100])),
                new Frame.Acknowledged(1),
                new Frame.Ping(0),
                new Frame.Pong(0, 0),
                new Frame.Hello(Greeting.of(Map.of())));
    }

    @ParameterizedTest
    @MethodSource("framesOutsideOfTls")
    void forgedFrameOnlyBreaksTheLink(Frame forged) {
        SimulatedInstance a = startTwoLinkedThroughStore();
        List<MemberChange> changes = new ArrayList<>();
        a.discovery.channel().watch(changes::add);
        a.discovery.channel().receive(DESTINATION, (from, body) -> a.received.add("forged"));

        inject(a, forged);
        cluster.advance(2_000);

        assertThat(changes)
                .extracting(change -> change.now().state())
                .as("a forged frame")
                .containsExactly(MemberState.SUSPECTED, MemberState.UP);
        assertThat(changes.get(0).now().problem()).contains("changed or added in transit");
        assertThat(a.received).isEmpty();
        cluster.assertAllMessagesDelivered();
    }

    @Test
    void forgedFramesDoNotKeepDeadInstanceAlive() {
        SimulatedInstance a = startTwoLinkedThroughStore();
        cluster.running.get(1).kill();
        cluster.advance(100);

        for (int second = 0; second < 5; second++) {
            inject(a, new Frame.Accepted());
            cluster.advance(1_000);
        }

        assertThat(linkedNodeIds(a)).as("a dead instance").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void unauthenticatedCloseReasonIsNotTrusted(boolean isRefusal) {
        for (String reason : List.of("odd/1 is shutting down.", "one line\nand a forged one\u2028")) {
            SimulatedCluster isolatedCluster = new SimulatedCluster(1);
            isolatedCluster.dialInterceptor = listener -> {
                if (isRefusal) {
                    listener.opened(new SilentPipe());
                    listener.received(new Frame.Refused(reason));
                } else {
                    listener.closed(reason);
                }
            };
            isolatedCluster.packetFilter = text -> null;
            isolatedCluster.start("odd");
            isolatedCluster.advance(100);
            SimulatedInstance a = isolatedCluster.start("a");

            isolatedCluster.advance(1_000);

            assertThat(a.members().get(0).problem()).matches("not now: .*connection.|one line\\?and a forged one\\?");
        }
    }

    @Test
    void storeReaderCannotImpersonateInstance() throws GeneralSecurityException {
        SimulatedInstance a = cluster.start("a");
        SimulatedInstance b = cluster.start("b");
        cluster.advance(1_000);
        b.kill();
        cluster.network.breakPipes(a.host);
        String fingerprintOfA = detailsOf(a).fingerprint();
        Secret publiclyKnownSecret = Secret.of(
                Stream.of(fingerprintOfA, detailsOf(b).fingerprint()).sorted().collect(Collectors.joining(" ")) + " ");
        Encryption encryption = new Encryption.Tls(new ProcessKey().forPeer(fingerprintOfA, null));

        long opened = a.discovery.channel().counts().opened();
        PeerChannel impostor = startChannel(b.self);

        impostor.discovered(List.of(
                new Contact(a.self, List.of(InMemoryNetwork.address(a.host)), publiclyKnownSecret, encryption)));
        cluster.advance(2_000);

        assertThat(a.discovery.channel().counts().opened()).as("an impostor").isEqualTo(opened);
        assertThat(impostor.members().get(0).problem()).contains("TLS handshake failed");
    }

    @Test
    void registrationWithoutTlsKeyIsRefused() {
        register(new ProcessId("old", 1), "1 - " + "0".repeat(32) + " " + InMemoryNetwork.address("old"));
        SimulatedInstance a = cluster.start("a");

        cluster.advance(2_000);

        assertThat(a.members().get(0).problem()).contains("release 0.2", "Update one release at a time");
    }

    @ParameterizedTest
    @CsvSource({
        "only the instances know this, false, true",
        "only the instances know this, true, true",
        "another secret, false, false",
        "another secret, true, false",
        ", false, false",
        ", true, false"
    })
    void instanceWithSecretLinksOnlyToInstancesWithSameSecret(
            String otherSecret, boolean isFirewalled, boolean shouldLink) {
        cluster.isFirewalled = isFirewalled;
        cluster.security = new LinkSecurity(SECRET, null);
        SimulatedInstance instanceWithSecret = cluster.start("b");
        cluster.security = new LinkSecurity(otherSecret, null);
        cluster.start("a");
        cluster.start("c");

        cluster.advance(5_000);

        assertThat(linkedNodeIds(instanceWithSecret))
                .as("instances with another secret")
                .hasSize(shouldLink ? 2 : 0);
        assertThat(instanceWithSecret.members())
                .hasSize(2)
                .allMatch(member -> shouldLink || member.problem().contains("secret"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "2 a b",
                "1 key no-mailbox",
                "1 no-key 00000000000000000000000000000000",
                "1 - 00000000000000000000000000000000 ws://\nforged"
            })
    void malformedRegistrationIsReportedAndIsolated(String details) {
        register(new ProcessId("odd", 1), details);
        SimulatedInstance a = cluster.start("a");
        cluster.start("b");

        cluster.advance(2_000);

        assertThat(linkedNodeIds(a)).containsExactly("b");
        assertThat(a.members().get(1).problem())
                .contains("registration of odd/1 cannot be used")
                .doesNotContain("\n");
    }

    @Test
    void linkCarriesLargestBodyAfterKeyUpdate() {
        SimulatedInstance a = cluster.start("a");
        SimulatedInstance b = cluster.start("b");
        List<Body> arrived = new ArrayList<>();
        b.discovery.channel().receive(DESTINATION, (from, body) -> arrived.add(body));
        byte[] largestBody = new byte[Body.LONGEST];
        cluster.random.nextBytes(largestBody);

        cluster.advance(Duration.ofMinutes(62).toMillis());
        a.discovery.channel().send("b", Lane.DATA, DESTINATION, Body.of(largestBody));
        cluster.assertAllMessagesDelivered();

        assertThat(arrived).containsExactly(Body.of(largestBody));
        assertThat(a.discovery.channel().counts().opened()).isOne();
    }

    private SimulatedInstance startTwoLinkedThroughStore() {
        cluster.isFirewalled = true;
        SimulatedInstance a = cluster.start("a");
        cluster.packetFilter = text -> {
            lastPacket = text.startsWith(a.address()) ? lastPacket : text.split(" ");
            return text;
        };
        cluster.start("b");
        cluster.advance(5_500);
        return a;
    }

    /**
     * Injects a frame as the next packet of the connection through the store. An attacker who can read the store can
     * determine that packet's number.
     */
    private void inject(SimulatedInstance to, Frame frame) {
        lastPacket[2] = Long.toString(Long.parseLong(lastPacket[2]) + 1);
        String payload = Base64.getEncoder().encodeToString(FrameCodec.write(List.of(frame)));
        to.receive(String.join(" ", lastPacket[0], lastPacket[1], lastPacket[2], "last", payload));
    }

    private PeerChannel startChannel(ProcessId process) {
        PeerChannel channel = new PeerChannelBuilder(
                        process, cluster.network.transport(process.nodeId()), cluster.time, cluster.time)
                .cluster("shop")
                .discovering(() -> {})
                .build();
        channel.start();
        return channel;
    }

    private void register(ProcessId process, String details) {
        cluster.registrations.put(process.toString(), new Registry.Entry(process, details, 0, Long.MAX_VALUE));
    }

    private RegistrationDetails detailsOf(SimulatedInstance instance) {
        return RegistrationDetails.parse(
                cluster.registrations.get(instance.address()).details());
    }

    private static List<String> linkedNodeIds(SimulatedInstance instance) {
        return instance.members().stream()
                .filter(member -> member.linked() != null)
                .map(Member::node)
                .toList();
    }

    private static final class SilentPipe implements Pipe {
        @Override
        public void write(List<Frame> frames, Runnable written) {}

        @Override
        public void close() {}

        @Override
        public boolean isMutuallyAuthenticated() {
            return false;
        }

        @Override
        public String remote() {
            return "elsewhere";
        }
    }
}
