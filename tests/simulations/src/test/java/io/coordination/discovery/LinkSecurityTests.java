package io.coordination.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.Cause;
import io.coordination.channel.Contact;
import io.coordination.channel.Destination;
import io.coordination.channel.Encryption;
import io.coordination.channel.Frame;
import io.coordination.channel.FrameBytes;
import io.coordination.channel.Greeting;
import io.coordination.channel.Lane;
import io.coordination.channel.Member;
import io.coordination.channel.MemberChange;
import io.coordination.channel.MemberState;
import io.coordination.channel.PeerChannel;
import io.coordination.channel.PeerChannelBuilder;
import io.coordination.channel.Pipe;
import io.coordination.channel.Secret;
import io.coordination.discovery.SimulatedCopies.Copy;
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
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies the rules of the threat model between instances in virtual time. */
class LinkSecurityTests {
    private static final String SECRET = "only the copies know this";
    private static final Destination NEWS = new Destination("news");

    private final SimulatedCopies all = new SimulatedCopies(1);

    /** The last packet sent to the first instance. */
    private String[] last = {};

    @Test
    void theStoreSeesNeitherMessagesNorDestinations() {
        twoThroughTheStore();
        List<String> seen = new ArrayList<>();
        all.carrier = text -> withBytes(text, bytes -> {
            seen.add(bytes);
            return bytes;
        });

        all.assertAllHearAll();

        assertThat(seen).isNotEmpty().noneMatch(text -> text.contains("confidential") || text.contains("messages"));
    }

    @Test
    void theHelloCannotBeChangedAlthoughItIsNotEncrypted() {
        all.firewallDrops = true;
        all.carrier = text -> withBytes(text, bytes -> bytes.replace("messages", "massages"));
        Copy a = all.start("a");
        all.start("b");

        all.pass(5_000);

        assertThat(a.discovery.channel().counts().opened()).isZero();
        assertThat(a.discovery.channel().counts().refused(Cause.SECRET)).isPositive();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2})
    void damagedPacketsBreakLinksButChangeNoMessage(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Copy a = twoThroughTheStore();
        all.carrier = text -> random.nextInt(8) > 0
                ? text
                : withBytes(text, bytes -> {
                    int at = random.nextInt(bytes.length() + 1);
                    return bytes.substring(0, at)
                            + (char) random.nextInt(256)
                            + bytes.substring(Math.min(bytes.length(), at + random.nextInt(3)));
                });
        List<String> said = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            said.add(a.say());
            all.pass(250);
        }

        all.carrier = text -> text;
        all.pass(20_000);

        assertThat(a.discovery.channel().counts().opened()).isGreaterThan(1);
        assertThat(all.running).allSatisfy(copy -> assertThat(copy.heard).isSubsetOf(said));
        all.assertAllHearAll();
    }

    /** Modifies the bytes of a packet, which are passed as an ISO 8859-1 string. */
    private static String withBytes(String packet, UnaryOperator<String> change) {
        int data = packet.lastIndexOf(' ') + 1;
        String bytes = new String(Base64.getDecoder().decode(packet.substring(data)), StandardCharsets.ISO_8859_1);
        return packet.substring(0, data)
                + Base64.getEncoder().encodeToString(change.apply(bytes).getBytes(StandardCharsets.ISO_8859_1));
    }

    static Stream<Frame> framesOutsideOfTls() {
        return Stream.of(
                new Frame.Refused("b/2 is shutting down."),
                new Frame.Message(0, NEWS, Body.of(new byte[1])),
                new Frame.Message(0, new Destination("tls"), Body.of(new byte[100])),
                new Frame.Acknowledged(1),
                new Frame.Ping(0),
                new Frame.Pong(0, 0),
                new Frame.Hello(Greeting.of(Map.of())));
    }

    @ParameterizedTest
    @MethodSource("framesOutsideOfTls")
    void aForgedFrameOnlyBreaksTheLink(Frame forged) {
        Copy a = twoThroughTheStore();
        List<MemberChange> changes = new ArrayList<>();
        a.discovery.channel().watch(changes::add);
        a.discovery.channel().receive(NEWS, (from, body) -> a.heard.add("forged"));

        inject(a, forged);
        all.pass(2_000);

        assertThat(changes)
                .extracting(change -> change.now().state())
                .as("a forged frame")
                .containsExactly(MemberState.SUSPECTED, MemberState.UP);
        assertThat(changes.get(0).now().problem()).contains("changed or added in transit");
        assertThat(a.heard).isEmpty();
        all.assertAllHearAll();
    }

    @Test
    void forgedFramesDoNotKeepADeadCopyAlive() {
        Copy a = twoThroughTheStore();
        all.running.get(1).kill();
        all.pass(100);

        for (int second = 0; second < 5; second++) {
            inject(a, new Frame.Accepted());
            all.pass(1_000);
        }

        assertThat(linked(a)).as("a dead instance").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnauthenticatedReasonIsNoFarewellAndBeginsNoLine(boolean isRefusal) {
        for (String reason : List.of("odd/1 is shutting down.", "one line\nand a forged one\u2028")) {
            SimulatedCopies copies = new SimulatedCopies(1);
            copies.intercept = listener -> {
                if (isRefusal) {
                    listener.opened(new SilentPipe());
                    listener.received(new Frame.Refused(reason));
                } else {
                    listener.closed(reason);
                }
            };
            copies.carrier = text -> null;
            copies.start("odd");
            copies.pass(100);
            Copy a = copies.start("a");

            copies.pass(1_000);

            assertThat(a.members().get(0).problem()).matches("not now: .*connection.|one line\\?and a forged one\\?");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReaderOfTheStoreCannotSpeakForACopy(boolean triesTls) throws GeneralSecurityException {
        Copy a = all.start("a");
        Copy b = all.start("b");
        all.pass(1_000);
        b.kill();
        all.network.breakPipes(a.host);
        String keyOfA = detailsOf(a).fingerprint();
        Secret known = Secret.of(
                Stream.of(keyOfA, detailsOf(b).fingerprint()).sorted().collect(Collectors.joining(" ")) + " ");
        Encryption encryption =
                triesTls ? new Encryption.Tls(new ProcessKey().towards(keyOfA, null)) : new Encryption.SharedSecret();

        long opened = a.discovery.channel().counts().opened();
        PeerChannel impostor = channelOf(b.self);

        impostor.discovered(List.of(new Contact(a.self, List.of(InMemoryNetwork.address(a.host)), known, encryption)));
        all.pass(2_000);

        assertThat(a.discovery.channel().counts().opened()).as("an impostor").isEqualTo(opened);
        assertThat(impostor.members().get(0).problem()).containsAnyOf("TLS handshake has failed", "secret");
    }

    @Test
    void twoNewCopiesRefuseTheLegacyCipherEvenIfTheirRegistrationsAskForIt() {
        all.registrar = details -> details.replaceFirst("#tls=\\S+", "");
        Copy a = all.start("a");
        all.start("b");

        all.pass(1_900);

        assertThat(linked(a)).as("a downgrade").isEmpty();
        assertThat(a.discovery.channel().counts().refused(Cause.SECRET)).isPositive();
    }

    @ParameterizedTest
    @CsvSource({
        "only the copies know this, false, true",
        "only the copies know this, true, true",
        "another secret, false, false",
        "another secret, true, false",
        ", false, false",
        ", true, false"
    })
    void aCopyWithASecretLinksOnlyWithCopiesThatKnowIt(String theirs, boolean firewall, boolean links) {
        all.firewallDrops = firewall;
        all.security = new LinkSecurity(SECRET, null, null);
        Copy guarded = all.start("b");
        all.security = new LinkSecurity(theirs, null, null);
        all.start("a");
        all.start("c");

        all.pass(5_000);

        assertThat(linked(guarded)).as("instances with another secret").hasSize(links ? 2 : 0);
        assertThat(guarded.members())
                .hasSize(2)
                .allMatch(member -> links || member.problem().contains("secret"));
    }

    @ParameterizedTest
    @CsvSource({
        "false, false, , ",
        "false, false, false, legacy-cipher=false",
        "true, false, , ignores coordination.peers.secret",
        "true, false, true, ",
        "false, true, , presents its certificate only",
        "false, true, true, "
    })
    void aCopyOfRelease02LinksOnlyIfTheOperatorAllowsIt(
            boolean hasSecret, boolean hasCertificates, Boolean legacy, String problem)
            throws GeneralSecurityException {
        SSLContext unused = SSLContext.getDefault();
        all.security =
                new LinkSecurity(hasSecret ? SECRET : null, hasCertificates ? unused::createSSLEngine : null, legacy);
        Copy a = all.start("a");
        all.pass(100);
        a.discovery.channel().receive(NEWS, (from, body) -> a.heard.add("of 0.2"));
        ProcessId old = new ProcessId("old", 1);
        LegacyKeys keys = LegacyKeys.generate().orElseThrow();
        register(old, "1 " + keys.publicKey() + " " + "0".repeat(32) + " " + InMemoryNetwork.address("old"));
        PeerChannel channel = channelOf(old);
        String key = detailsOf(a).legacyKey();
        if (!key.equals(Details.NO_KEY)) {
            channel.discovered(List.of(new Contact(a.self, List.of(), keys.secretWith(key))));
        }

        all.pass(4_000);
        channel.send("a", Lane.DATA, NEWS, Body.of(new byte[1]));
        all.pass(100);

        assertThat(a.heard).as("an instance of release 0.2").hasSize(problem == null ? 1 : 0);
        assertThat(a.members())
                .singleElement()
                .matches(member -> problem == null || member.problem().contains(problem));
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
    void anUnreadableRegistrationIsShownAndStopsNoOtherLink(String details) {
        register(new ProcessId("odd", 1), details);
        Copy a = all.start("a");
        all.start("b");

        all.pass(2_000);

        assertThat(linked(a)).containsExactly("b");
        assertThat(a.members().get(1).problem())
                .contains("registration of odd/1 cannot be used")
                .doesNotContain("\n");
    }

    @Test
    void aLinkCarriesTheLongestBodyAndOutlivesItsKeys() {
        Copy a = all.start("a");
        Copy b = all.start("b");
        List<Body> arrived = new ArrayList<>();
        b.discovery.channel().receive(NEWS, (from, body) -> arrived.add(body));
        byte[] longest = new byte[Body.LONGEST];
        all.random.nextBytes(longest);

        all.pass(Duration.ofMinutes(62).toMillis());
        a.discovery.channel().send("b", Lane.DATA, NEWS, Body.of(longest));
        all.assertAllHearAll();

        assertThat(arrived).containsExactly(Body.of(longest));
        assertThat(a.discovery.channel().counts().opened()).isOne();
    }

    private Copy twoThroughTheStore() {
        all.firewallDrops = true;
        Copy a = all.start("a");
        all.carrier = text -> {
            last = text.startsWith(a.address()) ? last : text.split(" ");
            return text;
        };
        all.start("b");
        all.pass(5_500);
        return a;
    }

    /** Injects a frame as the pipe's next packet, whose number anyone who can read the store can determine. */
    private void inject(Copy to, Frame frame) {
        last[2] = Long.toString(Long.parseLong(last[2]) + 1);
        String data = Base64.getEncoder().encodeToString(FrameBytes.write(List.of(frame)));
        to.receive(String.join(" ", last[0], last[1], last[2], "last", data));
    }

    private PeerChannel channelOf(ProcessId process) {
        PeerChannel channel = new PeerChannelBuilder(
                        process, all.network.transport(process.nodeId()), all.time, all.time)
                .cluster("shop")
                .discovering(() -> {})
                .build();
        channel.start();
        return channel;
    }

    private void register(ProcessId process, String details) {
        all.rows.put(process.toString(), new Registry.Entry(process, details, 0, Long.MAX_VALUE));
    }

    private Details detailsOf(Copy copy) {
        return Details.parse(all.rows.get(copy.address()).details());
    }

    private static List<String> linked(Copy copy) {
        return copy.members().stream()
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
