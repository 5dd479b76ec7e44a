package io.coordination.stomp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.channel.Body;
import io.coordination.channel.Destination;
import io.coordination.channel.Frame;
import io.coordination.channel.Frame.Accepted;
import io.coordination.channel.Frame.Acknowledged;
import io.coordination.channel.Frame.Message;
import io.coordination.channel.Frame.Ping;
import io.coordination.channel.Frame.Proof;
import io.coordination.channel.Greeting;
import io.coordination.channel.WireWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BundleTests {

    private static final Destination LEASES = new Destination("leases");
    private static final Destination MESSAGES = new Destination("messages");

    /** The bytes that instances of release 0.2 exchange. They must not change. */
    private static final String GOLDEN_HEX = "0207" // acknowledges all messages up to 7
            + "00066c656173657302686f" // control message for "leases"
            + "0101086d65737361676573026162" // data message 1 for "messages"
            + "01ac02000163"; // data message 300 for the same destination

    private static final List<Frame> FRAMES = List.of(
            new Acknowledged(7),
            new Message(0, LEASES, body("ho")),
            new Message(1, MESSAGES, body("ab")),
            new Message(300, MESSAGES, body("c")));

    @Test
    void encodingMatchesGoldenBytes() throws BadInputException {
        assertThat(HexFormat.of()
                        .formatHex(Bundle.write(FRAMES, new WireWriter()).bytes()))
                .isEqualTo(GOLDEN_HEX);
        assertThat(Bundle.read(Body.of(HexFormat.of().parseHex(GOLDEN_HEX)))).isEqualTo(FRAMES);
    }

    @Test
    void negotiationAndFramingMatchReleasedFormat() {
        String subscribe = "SUBSCRIBE\nid:1\ndestination:/coordination/links/bundle\nack:client\n\n\0";
        String emptyBundle =
                "MESSAGE\ndestination:/coordination/links/bundle\nsubscription:1\nmessage-id:1\nack:1/0\ncontent-length:0\n\n\0";
        String body = new String(HexFormat.of().parseHex(GOLDEN_HEX), StandardCharsets.ISO_8859_1);
        String fromDialer = "SEND\ndestination:/coordination/links/bundle\ncontent-length:33\n\n" + body + "\0";
        String fromHub =
                "MESSAGE\ndestination:/coordination/links/bundle\nsubscription:1\nmessage-id:2\nack:2/300\ncontent-length:33\n\n"
                        + body + "\0";
        DialerConversation dialer = new DialerConversation("localhost");
        HubConversation hub = new HubConversation();
        RecordingListener dialerListener = new RecordingListener(dialer);
        RecordingListener hubListener = new RecordingListener(hub);
        hubListener.read(encode(dialer, new Frame.Hello(Greeting.of(Map.of())), new Proof("")));

        dialerListener.read(encode(hub, new Accepted()));
        hubListener.read(subscribe.getBytes(StandardCharsets.ISO_8859_1));
        dialerListener.read((emptyBundle + fromHub).getBytes(StandardCharsets.ISO_8859_1));
        hubListener.read(fromDialer.getBytes(StandardCharsets.ISO_8859_1));

        assertThat(List.of(
                        StandardCharsets.ISO_8859_1
                                .decode(StompCodec.write(dialerListener.replies.get(0)))
                                .toString(),
                        StandardCharsets.ISO_8859_1
                                .decode(StompCodec.write(hubListener.replies.get(0)))
                                .toString(),
                        new String(encode(dialer, FRAMES.toArray(Frame[]::new)), StandardCharsets.ISO_8859_1),
                        new String(encode(hub, FRAMES.toArray(Frame[]::new)), StandardCharsets.ISO_8859_1)))
                .containsExactly(subscribe, emptyBundle, fromDialer, fromHub);
        assertThat(dialerListener.frames).endsWith(FRAMES.toArray(Frame[]::new));
        assertThat(hubListener.frames).endsWith(FRAMES.toArray(Frame[]::new));

        // Bundles from release 0.2 have no ack header
        dialerListener.frames.clear();
        dialerListener.read(fromHub.replace("ack:2/300\n", "").getBytes(StandardCharsets.ISO_8859_1));
        assertThat(dialerListener.frames).isEqualTo(FRAMES);
    }

    private static byte[] encode(Conversation conversation, Frame... frames) {
        return RecordingListener.bytes(
                new MessagePacker(conversation).pack(List.of(frames), false).get(0));
    }

    @Test
    void randomFramesArriveInOrder() throws BadInputException {
        Random random = new Random(2026);
        for (int run = 0; run < 200; run++) {
            List<Frame> frames = new ArrayList<>();
            while (frames.size() < random.nextInt(60)) {
                frames.add(randomFrame(random));
            }
            assertThat(roundTrip(frames)).isEqualTo(frames);
        }
    }

    /** Sends the frames from a dialer to a hub, as bundles and single frames, and returns what the hub receives. */
    private static List<Frame> roundTrip(List<Frame> frames) throws BadInputException {
        DialerConversation dialer = new DialerConversation("localhost");
        dialer.receive(StompFrame.of(StompCommand.RECEIPT).with("receipt-id", "proof"), new RecordingListener(dialer));
        dialer.receive(
                StompFrame.of(StompCommand.MESSAGE).with("destination", Bundle.DESTINATION),
                new RecordingListener(dialer));
        HubConversation hub = new HubConversation();
        RecordingListener hubListener = new RecordingListener(hub);
        hub.receive(StompFrame.of(StompCommand.CONNECT).with("accept-version", "1.2"), new RecordingListener(hub));
        for (StompFrame proof : dialer.toStomp(new Proof(""))) {
            hub.receive(proof, new RecordingListener(hub));
        }
        hub.toStomp(new Accepted());
        for (MessagePacker.PackedMessage message : new MessagePacker(dialer).pack(frames, false)) {
            assertThat(message.bytes().remaining()).isLessThanOrEqualTo(Limits.MAX_HEAD_BYTES + Limits.MAX_BODY_BYTES);
            hubListener.read(RecordingListener.bytes(message));
        }
        assertThat(hubListener.errors).isEmpty();
        return hubListener.frames;
    }

    private static Frame randomFrame(Random random) {
        return switch (random.nextInt(6)) {
            case 0 -> new Acknowledged(1 + random.nextInt(1_000));
            case 1 -> new Ping(random.nextLong());
            case 2 -> new Message(0, LEASES, Body.of(new byte[random.nextInt(300)]));
            case 3 -> new Message(1 + random.nextInt(1_000), MESSAGES, Body.of(new byte[random.nextInt(7_000)]));
            default -> new Message(1 + random.nextInt(1_000), MESSAGES, Body.of(new byte[random.nextInt(300)]));
        };
    }

    @Test
    void largestMessageIsNotBundled() {
        Frame largestMessage = new Message(1, MESSAGES, Body.of(new byte[Body.LONGEST]));

        assertThat(Bundle.endIndex(List.of(largestMessage, new Acknowledged(1)), 0))
                .isZero();
        assertThat(Bundle.endIndex(List.of(new Acknowledged(1), largestMessage), 0))
                .isOne();
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "0100086d6573736167657300, data without a number",
        "0000, missing destination",
        "000141, invalid destination name",
        "03, unknown kind",
        "00066c656173657305, truncated body",
    })
    void malformedBundleIsRejected(String bytes, String description) {
        assertThatThrownBy(() -> Bundle.read(Body.of(HexFormat.of().parseHex(bytes))))
                .as(description)
                .isInstanceOf(BadInputException.class);
    }

    private static Body body(String text) {
        return Body.of(text.getBytes(StandardCharsets.US_ASCII));
    }
}
