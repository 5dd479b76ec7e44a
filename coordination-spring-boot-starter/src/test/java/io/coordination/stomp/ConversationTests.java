package io.coordination.stomp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.channel.Body;
import io.coordination.channel.Cause;
import io.coordination.channel.Destination;
import io.coordination.channel.Frame;
import io.coordination.channel.Greeting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Connects the STOMP conversations of a dialer (client) and a hub (server) without a socket, so that each receives what
 * the other sends.
 */
class ConversationTests {

    private static final String SPECIAL_CHARACTERS = "a:b\\c%41+ \u00fc\u20ac\ud83d\ude00 &=\"';,/ \\n";

    private final Conversation dialer = new DialerConversation("localhost");
    private final Conversation hub = new HubConversation();
    private final RecordingListener atHub = new RecordingListener(hub);
    private final RecordingListener atDialer = new RecordingListener(dialer);
    private final Random random = new Random(7);

    private void fromDialer(Frame... frames) {
        transfer(dialer, atHub, List.of(frames));
    }

    private void fromHub(Frame... frames) {
        transfer(hub, atDialer, List.of(frames));
    }

    private void transfer(Conversation from, RecordingListener to, List<Frame> frames) {
        for (MessagePacker.Packed message : new MessagePacker(from).pack(frames, false)) {
            byte[] bytes = RecordingListener.bytes(message);
            int offset = 0;
            while (offset < bytes.length) {
                int piece = Math.min(bytes.length - offset, 1 + random.nextInt(random.nextBoolean() ? 3 : 5_000));
                to.read(java.util.Arrays.copyOfRange(bytes, offset, offset + piece));
                offset += piece;
            }
        }
        assertThat(to.errors).isEmpty();
    }

    private void accept() {
        fromDialer(new Frame.Hello(Greeting.of(Map.of())));
        fromHub(new Frame.Welcome(Greeting.of(Map.of()), ""));
        fromDialer(new Frame.Proof(""));
        fromHub(new Frame.Accepted());
    }

    @Test
    void greetingsAndProofsSurviveSpecialCharacters() {
        Greeting greeting = Greeting.of(Map.of(
                "node",
                SPECIAL_CHARACTERS,
                "we:ird \\n\u00fc",
                "x",
                "empty",
                "",
                SPECIAL_CHARACTERS,
                SPECIAL_CHARACTERS));
        Frame hello = new Frame.Hello(greeting);
        Frame welcome = new Frame.Welcome(greeting, "abc+/A==");
        Frame proof = new Frame.Proof("zzz+/A==");
        fromDialer(hello);
        fromHub(welcome);
        fromDialer(proof);
        fromHub(new Frame.Accepted());
        assertThat(atHub.frames).containsExactly(hello, proof);
        assertThat(atDialer.frames).containsExactly(welcome, new Frame.Accepted());
    }

    @Test
    void greetingFieldCannotInjectHeader() {
        StompFrame frame = FrameMapper.withGreeting(
                StompFrame.of(StompCommand.CONNECT), Greeting.of(Map.of("node", "x:y\\nreceipt:1", "a:b", "c")));
        assertThat(new String(StompCodec.write(frame).array(), java.nio.charset.StandardCharsets.UTF_8))
                .isEqualTo("CONNECT\ncoordination-a%3Ab:c\ncoordination-node:x%3Ay%5Cnreceipt%3A1\n\n\0");
    }

    @Test
    void allFramesArriveInOrderOnAcceptedLink() {
        accept();
        atHub.frames.clear();
        atDialer.frames.clear();
        List<Frame> up = new ArrayList<>();
        List<Frame> down = new ArrayList<>();
        for (int i = 0; i < 3_000; i++) {
            up.add(randomFrame());
            down.add(randomFrame());
        }
        transfer(dialer, atHub, up);
        transfer(hub, atDialer, down);
        assertThat(atHub.frames).isEqualTo(up);
        assertThat(atDialer.frames).isEqualTo(down);
        assertThat(atHub.replies).isEmpty();
    }

    private Frame randomFrame() {
        return switch (random.nextInt(6)) {
            case 0 -> new Frame.Acknowledged(1 + random.nextInt(1_000_000));
            case 1 -> new Frame.Ping(random.nextLong());
            case 2 -> new Frame.Pong(random.nextLong(), random.nextLong());
            case 3 -> new Frame.Refused("a:c\\d" + SPECIAL_CHARACTERS + random.nextInt());
            default -> {
                byte[] body = new byte[random.nextInt(random.nextInt(20) == 0 ? Body.LONGEST + 1 : 200)];
                random.nextBytes(body);
                yield new Frame.Message(
                        random.nextBoolean() ? 0 : 1 + random.nextInt(1_000_000),
                        new Destination("d-" + random.nextInt(5)),
                        Body.of(body));
            }
        };
    }

    @Test
    void largestMessageFits() {
        accept();
        fromDialer(new Frame.Message(Long.MAX_VALUE, new Destination("d".repeat(32)), Body.of(new byte[Body.LONGEST])));
        fromHub(new Frame.Message(Long.MAX_VALUE, new Destination("d".repeat(32)), Body.of(new byte[Body.LONGEST])));
        assertThat(atHub.frames).hasSize(3);
        assertThat(atDialer.frames).hasSize(3);
    }

    @Test
    void longReasonIsTruncatedBeforeAcceptance() {
        fromDialer(new Frame.Hello(Greeting.of(Map.of())));
        fromHub(new Frame.Refused("\ud83d\ude00".repeat(5_000)));
        assertThat(((Frame.Refused) atDialer.frames.get(0)).reason())
                .isEqualTo("\ud83d\ude00".repeat(Limits.REASON_CHARACTERS / 2));
    }

    @Test
    void framesAreCoalescedUpToTheSizeLimit() {
        accept();
        List<Frame> frames = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            frames.add(new Frame.Message(0, new Destination("d"), Body.of(new byte[1_000])));
        }
        frames.add(new Frame.Message(0, new Destination("d"), Body.of(new byte[Body.LONGEST])));
        frames.add(new Frame.Ping(1));
        List<MessagePacker.Packed> messages = new MessagePacker(dialer).pack(frames, false);
        assertThat(messages).hasSize(6);
        assertThat(messages.subList(0, messages.size() - 2))
                .allSatisfy(
                        message -> assertThat(message.bytes().remaining()).isLessThanOrEqualTo(Limits.MESSAGE_BYTES));
        assertThat(messages.get(messages.size() - 2).bytes().remaining()).isGreaterThan(Limits.MESSAGE_BYTES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ping", "pong", "proof", "refused"})
    void reservedDestinationNamesAreRejected(String name) {
        assertThatThrownBy(() -> dialer.toStomp(TestEndpoint.message(0, name, "x")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("reserved");
    }

    @Test
    void invalidOutgoingFramesAreRejected() {
        assertThatThrownBy(() -> dialer.toStomp(new Frame.Accepted())).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> dialer.toStomp(new Frame.Welcome(Greeting.of(Map.of()), "")))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> hub.toStomp(new Frame.Hello(Greeting.of(Map.of()))))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> hub.toStomp(new Frame.Accepted())).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> dialer.toStomp(new Frame.Proof("no base64\n")))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> dialer.toStomp(new Frame.Hello(Greeting.of(Map.of("proof", "x")))))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void oversizedGreetingIsNotSent() {
        Map<String, String> fields = Map.of("a", "x".repeat(1_024), "b", "\u20ac".repeat(1_024));
        assertThatThrownBy(() -> new MessagePacker(dialer).pack(List.of(new Frame.Hello(Greeting.of(fields))), false))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("8192 bytes");
    }

    @Test
    void frameCountAndSizeAreLimitedBeforeAcceptance() {
        fromDialer(new Frame.Hello(Greeting.of(Map.of())));
        String send = "SEND\ndestination:/coordination/d\n\nx\0";
        for (int i = 2; i <= Limits.FRAMES_BEFORE_ACCEPTANCE; i++) {
            atHub.read(bytes(send));
        }
        assertThat(atHub.errors).isEmpty();
        atHub.read(bytes(send + send));
        assertThat(atHub.errors).hasSize(1).first().asString().startsWith(Cause.TOO_MANY.name());

        RecordingListener another = new RecordingListener(new HubConversation());
        another.read(bytes("SEND\ndestination:/coordination/d\ncontent-length:8193\n\n"));
        assertThat(another.errors).hasSize(1).first().asString().startsWith(Cause.TOO_LARGE.name());

        RecordingListener third = new RecordingListener(new DialerConversation("x"));
        third.read(bytes("ERROR\n\n" + "x".repeat(9_000)));
        assertThat(third.errors).hasSize(1).first().asString().startsWith(Cause.TOO_LARGE.name());
    }

    @Test
    void readingStopsAfterMalformedInput() {
        accept();
        atHub.frames.clear();
        atHub.read(bytes("NONSENSE\n\n\0SEND\ndestination:/coordination/d\n\nx\0"));
        atHub.read(bytes("SEND\ndestination:/coordination/d\n\nx\0"));
        assertThat(atHub.errors).hasSize(1);
        assertThat(atHub.frames).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CONNECTED\nversion:1.1\n\n\0",
                "CONNECTED\n\n\0",
                "CONNECTED\nversion:1.2\ncoordination-proof:not base64\n\n\0",
                "CONNECTED\nversion:1.2\ncoordination-a:%zz\n\n\0",
                "CONNECTED\nversion:1.2\ncoordination-a:%0a\n\n\0",
                "RECEIPT\n\n\0",
                "RECEIPT\nreceipt-id:else\n\n\0",
                "RECEIPT\nreceipt-id:0\n\n\0",
                "MESSAGE\ndestination:/coordination/proof\n\n\0",
                "SEND\ndestination:/coordination/d\n\n\0"
            })
    void dialerRejectsInvalidHubFrames(String frame) {
        atDialer.read(bytes(frame));
        assertThat(atDialer.errors).hasSize(1);
        assertThat(atDialer.frames).isEmpty();
    }

    @Test
    void errorWithoutBodyTakesReasonFromHeader() {
        atDialer.read(bytes("ERROR\nmessage:one\\ntwo\n\n\0ERROR\n\n\0"));
        assertThat(atDialer.frames)
                .containsExactly(new Frame.Refused("one?two"), new Frame.Refused("no reason was given"));
    }

    @Test
    void remoteReasonCannotForgeLogLine() {
        accept();
        Frame forged = new Frame.Refused("bye\r\nERROR\u2028forged\u202e\0");
        fromDialer(forged);
        fromHub(forged);

        assertThat(atHub.frames).endsWith(new Frame.Refused("bye??ERROR?forged??"));
        assertThat(atDialer.frames).endsWith(new Frame.Refused("bye??ERROR?forged??"));
    }

    @Test
    void bundleBeforeAcceptanceIsRejected() {
        fromDialer(new Frame.Hello(Greeting.of(Map.of())));
        atHub.read(bytes("SEND\ndestination:" + Bundle.DESTINATION + "\n\n\0"));
        atDialer.read(bytes("MESSAGE\ndestination:" + Bundle.DESTINATION + "\n\n\0"));

        assertThat(List.of(atHub.errors, atDialer.errors))
                .allSatisfy(
                        errors -> assertThat(errors).singleElement().asString().contains("A bundle must not"));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(java.nio.charset.StandardCharsets.UTF_8);
    }
}
