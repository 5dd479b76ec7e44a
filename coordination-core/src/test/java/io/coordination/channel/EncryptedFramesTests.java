package io.coordination.channel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.time.Moment;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the encryption of a link between two instances of release 0.2. The resource file contains the bytes that
 * release 0.2 wrote.
 */
class EncryptedFramesTests {

    private static final Map<String, Body> RELEASED_BYTES =
            WireSampleFiles.of(EncryptedFramesTests.class, "format-2.txt");
    private static final Moment NOW = new Moment(0, 1_783_000_000_000_000L);
    private static final ProcessId DIALER = new ProcessId("box-a", 1_783_000_000_000L);
    private static final ProcessId ACCEPTOR = new ProcessId("Kasse Süd", 1_783_000_100_000L);
    private static final List<Frame.Message> MESSAGES = List.of(
            new Frame.Message(0, new Destination("election"), Body.of(new byte[0])),
            new Frame.Message(1, new Destination("messages"), Body.of("Sitz 界".getBytes(UTF_8))));

    private final Handshake dialer =
            new Handshake(identity(DIALER, new Route(ACCEPTOR.nodeId(), URI.create("store:1"), ACCEPTOR, 1_100)));
    private final Handshake acceptor = new Handshake(identity(ACCEPTOR, null));
    private Frame.Hello hello;
    private final Map<String, Body> written = new TreeMap<>();

    @BeforeEach
    void performHandshake() throws LinkRefusedException {
        hello = dialer.hello(NOW);
        Frame.Welcome welcome = acceptor.respond(hello, NOW);
        Frame.Proof proof = dialer.respond(welcome, ACCEPTOR.nodeId(), NOW);
        acceptor.verifyProof(proof.proof(), Role.DIALER);
        written.put("proof of the ACCEPTOR", Body.of(Base64.getDecoder().decode(welcome.proof())));
        written.put("proof of the DIALER", Body.of(Base64.getDecoder().decode(proof.proof())));
    }

    @Test
    void proofsAndMessagesMatchReleasedBytes() throws LinkRefusedException {
        for (Role sender : Role.values()) {
            LinkCipher cipher = createCipher(sender);
            for (Frame.Message message : MESSAGES) {
                Frame.Message encrypted =
                        (Frame.Message) cipher.encrypt(List.of(message)).get(0);
                written.put(sampleName(message, sender), encrypted.body());
            }
        }

        assertThat(hello.greeting().fields())
                .containsEntry("to", "Kasse Süd/1783000100000")
                .containsEntry("rank", "1100");
        WireSampleFiles.assertWrittenAsReleased(written, RELEASED_BYTES);
    }

    @ParameterizedTest
    @EnumSource
    void releasedMessagesAreDecrypted(Role sender) throws LinkRefusedException {
        LinkCipher cipher = createCipher(sender == Role.DIALER ? Role.ACCEPTOR : Role.DIALER);

        for (Frame.Message message : MESSAGES) {
            Body encrypted = RELEASED_BYTES.get(sampleName(message, sender));
            assertThat(cipher.decrypt(new Frame.Message(message.number(), message.destination(), encrypted)))
                    .containsExactly(message);
        }
    }

    private LinkCipher createCipher(Role role) {
        return (role == Role.DIALER ? dialer : acceptor).cipherAfterAcceptance(role, LinkCipher.NONE);
    }

    private static String sampleName(Frame.Message message, Role sender) {
        return "message " + message.number() + " of the " + sender;
    }

    private static LinkIdentity identity(ProcessId self, Route route) {
        return new LinkIdentity(
                self,
                "box office",
                "",
                null,
                List.of(1),
                Duration.ofSeconds(1),
                () -> "nonce of " + self.nodeId(),
                other -> new Contact(other, List.of(), Secret.of("Sl2dW6TOLeFyjjv0gDUPJeB+IclH0Z4zdvCbPB4WF0I=")),
                route,
                List.of());
    }
}
