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
    private final RecordingListener hubListener = new RecordingListener(hub);
    private final RecordingListener dialerListener = new RecordingListener(dialer);
    private final Random random = new Random(7);

    private void sendFromDialer(Frame... frames) {
        transfer(dialer, hubListener, List.of(frames));
    }

    private void sendFromHub(Frame... frames) {
        transfer(hub, dialerListener, List.of(frames));
    }

    private void transfer(Conversation from, RecordingListener to, List<Frame> frames) {
        for (MessagePacker.PackedMessage message : new MessagePacker(from).pack(frames, false)) {
            byte[] bytes = RecordingListener.bytes(message);
            int offset = 0;
            while (offset < bytes.length) {
                int chunkSize = Math.min(bytes.length - offset, 1 + random.nextInt(random.nextBoolean() ? 3 : 5_000));
                to.read(java.util.Arrays.copyOfRange(bytes, offset, offset + chunkSize));
                offset += chunkSize;
            }
        }
        assertThat(to.errors).isEmpty();
    }

    private void completeHandshake() {
        sendFromDialer(new Frame.Hello(Greeting.of(Map.of())));
        sendFromHub(new Frame.Welcome(Greeting.of(Map.of()), ""));
        sendFromDialer(new Frame.Proof(""));
        sendFromHub(new Frame.Accepted());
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
        sendFromDialer(hello);
        sendFromHub(welcome);
        sendFromDialer(proof);
        sendFromHub(new Frame.Accepted());
        assertThat(hubListener.frames).containsExactly(hello, proof);
        assertThat(dialerListener.frames).containsExactly(welcome, new Frame.Accepted());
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
        completeHandshake();
        hubListener.frames.clear();
        dialerListener.frames.clear();
        List<Frame> framesToHub = new ArrayList<>();
        List<Frame> framesToDialer = new ArrayList<>();
        for (int i = 0; i < 3_000; i++) {
            framesToHub.add(randomFrame());
            framesToDialer.add(randomFrame());
        }
        transfer(dialer, hubListener, framesToHub);
        transfer(hub, dialerListener, framesToDialer);
        assertThat(hubListener.frames).isEqualTo(framesToHub);
        assertThat(dialerListener.frames).isEqualTo(framesToDialer);
        assertThat(hubListener.replies).isEmpty();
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
        completeHandshake();
        sendFromDialer(
                new Frame.Message(Long.MAX_VALUE, new Destination("d".repeat(32)), Body.of(new byte[Body.LONGEST])));
        sendFromHub(
                new Frame.Message(Long.MAX_VALUE, new Destination("d".repeat(32)), Body.of(new byte[Body.LONGEST])));
        assertThat(hubListener.frames).hasSize(3);
        assertThat(dialerListener.frames).hasSize(3);
    }

    @Test
    void longReasonIsTruncatedBeforeAcceptance() {
        sendFromDialer(new Frame.Hello(Greeting.of(Map.of())));
        sendFromHub(new Frame.Refused("\ud83d\ude00".repeat(5_000)));
        assertThat(((Frame.Refused) dialerListener.frames.get(0)).reason())
                .isEqualTo("\ud83d\ude00".repeat(Limits.MAX_REASON_LENGTH / 2));
    }

    @Test
    void framesAreCoalescedUpToTheSizeLimit() {
        completeHandshake();
        List<Frame> frames = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            frames.add(new Frame.Message(0, new Destination("d"), Body.of(new byte[1_000])));
        }
        frames.add(new Frame.Message(0, new Destination("d"), Body.of(new byte[Body.LONGEST])));
        frames.add(new Frame.Ping(1));
        List<MessagePacker.PackedMessage> messages = new MessagePacker(dialer).pack(frames, false);
        assertThat(messages).hasSize(6);
        assertThat(messages.subList(0, messages.size() - 2))
                .allSatisfy(message ->
                        assertThat(message.bytes().remaining()).isLessThanOrEqualTo(Limits.MAX_MESSAGE_BYTES));
        assertThat(messages.get(messages.size() - 2).bytes().remaining()).isGreaterThan(Limits.MAX_MESSAGE_BYTES);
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
        sendFromDialer(new Frame.Hello(Greeting.of(Map.of())));
        String send = "SEND\ndestination:/coordination/d\n\nx\0";
        for (int i = 2; i <= Limits.MAX_FRAMES_BEFORE_ACCEPTANCE; i++) {
            hubListener.read(bytes(send));
        }
        assertThat(hubListener.errors).isEmpty();
        hubListener.read(bytes(send + send));
        assertThat(hubListener.errors).hasSize(1).first().asString().startsWith(Cause.TOO_MANY.name());

        RecordingListener secondListener = new RecordingListener(new HubConversation());
        secondListener.read(bytes("SEND\ndestination:/coordination/d\ncontent-length:8193\n\n"));
        assertThat(secondListener.errors).hasSize(1).first().asString().startsWith(Cause.TOO_LARGE.name());

        RecordingListener thirdListener = new RecordingListener(new DialerConversation("x"));
        thirdListener.read(bytes("ERROR\n\n" + "x".repeat(9_000)));
        assertThat(thirdListener.errors).hasSize(1).first().asString().startsWith(Cause.TOO_LARGE.name());
    }

    @Test
    void readingStopsAfterMalformedInput() {
        completeHandshake();
        hubListener.frames.clear();
        hubListener.read(bytes("NONSENSE\n\n\0SEND\ndestination:/coordination/d\n\nx\0"));
        hubListener.read(bytes("SEND\ndestination:/coordination/d\n\nx\0"));
        assertThat(hubListener.errors).hasSize(1);
        assertThat(hubListener.frames).isEmpty();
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
        dialerListener.read(bytes(frame));
        assertThat(dialerListener.errors).hasSize(1);
        assertThat(dialerListener.frames).isEmpty();
    }

    @Test
    void errorWithoutBodyTakesReasonFromHeader() {
        dialerListener.read(bytes("ERROR\nmessage:one\\ntwo\n\n\0ERROR\n\n\0"));
        assertThat(dialerListener.frames)
                .containsExactly(new Frame.Refused("one?two"), new Frame.Refused("no reason was given"));
    }

    @Test
    void remoteReasonCannotForgeLogLine() {
        completeHandshake();
        Frame forged = new Frame.Refused("bye\r\nERROR\u2028forged\u202e\0");
        sendFromDialer(forged);
        sendFromHub(forged);

        assertThat(hubListener.frames).endsWith(new Frame.Refused("bye??ERROR?forged??"));
        assertThat(dialerListener.frames).endsWith(new Frame.Refused("bye??ERROR?forged??"));
    }

    @Test
    void bundleBeforeAcceptanceIsRejected() {
        sendFromDialer(new Frame.Hello(Greeting.of(Map.of())));
        hubListener.read(bytes("SEND\ndestination:" + Bundle.DESTINATION + "\n\n\0"));
        dialerListener.read(bytes("MESSAGE\ndestination:" + Bundle.DESTINATION + "\n\n\0"));

        assertThat(List.of(hubListener.errors, dialerListener.errors))
                .allSatisfy(
                        errors -> assertThat(errors).singleElement().asString().contains("A bundle must not"));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(java.nio.charset.StandardCharsets.UTF_8);
    }
}
