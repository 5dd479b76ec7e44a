package io.coordination.stomp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Body;
import io.coordination.channel.Destination;
import io.coordination.channel.Frame;
import io.coordination.channel.Frame.Accepted;
import io.coordination.channel.Frame.Acknowledged;
import io.coordination.channel.Frame.Hello;
import io.coordination.channel.Frame.Message;
import io.coordination.channel.Frame.Ping;
import io.coordination.channel.Frame.Pong;
import io.coordination.channel.Frame.Proof;
import io.coordination.channel.Frame.Refused;
import io.coordination.channel.Frame.Welcome;
import io.coordination.channel.Greeting;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Verifies the frames of version 1 byte by byte against {@code frames-version-1.txt}. Instances of earlier releases use
 * these frames, and continue to do so during a rolling update. That file must not be changed.
 */
class GoldenFramesTests {

    private static final Greeting GREETING = Greeting.of(Map.of(
            "cluster", "box office: \u00e9",
            "node", "box-a",
            "incarnation", "1795500000000",
            "versions", "1",
            "nonce", "q83vEjRWeJA="));

    private static final Body BYTES = Body.of(new byte[] {0, 1, 10, 13, 58, 92, -1});

    /** Releases 0.1 and 0.2 send this header only with data, and ignore it in all frames. */
    private static final String ACK_HEADER_PATTERN = "ack:[0-9]+/[0-9]+\\\\0a";

    /** The frames of the dialer (client), in the order in which it sends them. */
    private static final Map<String, Frame> DIALER_FRAMES = framesByName(
            new Hello(GREETING),
            new Proof("cHJvb2Y="),
            new Message(0, new Destination("leases"), BYTES),
            new Message(1, new Destination("talk"), Body.of(new byte[0])),
            new Message(2, new Destination("talk"), BYTES),
            new Acknowledged(7),
            new Ping(-5),
            new Pong(123, 1_795_500_000_000_000L),
            new Refused("it is shutting down: \u00e9"));

    private static final Map<String, Frame> HUB_FRAMES = framesByName(
            new Welcome(GREETING, "cHJvb2Y="),
            new Accepted(),
            new Message(0, new Destination("leases"), BYTES),
            new Message(1, new Destination("talk"), Body.of(new byte[0])),
            new Message(2, new Destination("talk"), BYTES),
            new Acknowledged(7),
            new Ping(-5),
            new Pong(123, 1_795_500_000_000_000L),
            new Refused("it is shutting down: \u00e9"));

    @Test
    void encodingMatchesGoldenFrames() throws Exception {
        Map<String, String> encodedFrames = encodeAllFrames();
        Map<String, String> goldenFrames = readGoldenFrames();
        assertThat(encodedFrames).containsOnlyKeys(goldenFrames.keySet());
        goldenFrames.forEach((name, frame) -> assertThat(encodedFrames.get(name).replaceFirst(ACK_HEADER_PATTERN, ""))
                .as(
                        "The frame \"%s\" has changed. Released instances read only version 1: add a"
                                + " version 2 alongside it.",
                        name)
                .isEqualTo(frame));
    }

    @Test
    void framesOfEarlierReleasesAreRead() throws Exception {
        Map<String, String> goldenFrames = readGoldenFrames();
        List<Frame> receivedByHub = decodeAll(goldenFrames, "dialer", new HubConversation());
        List<Frame> receivedByDialer = decodeAll(goldenFrames, "hub", new DialerConversation("localhost"));

        assertThat(receivedByHub).containsExactlyElementsOf(DIALER_FRAMES.values());
        assertThat(receivedByDialer).containsExactlyElementsOf(HUB_FRAMES.values());
    }

    private Map<String, String> encodeAllFrames() throws Exception {
        DialerConversation dialer = new DialerConversation("localhost");
        HubConversation hub = new HubConversation();
        Map<String, String> encodedFrames = new LinkedHashMap<>();
        // The hub must have received the subscription and the proof before it can respond to them
        for (Frame frame : DIALER_FRAMES.values()) {
            decode(hub, encode(dialer, frame), new ArrayList<>());
            encodedFrames.put("dialer " + uniqueName(frame, encodedFrames, "dialer "), escape(encode(dialer, frame)));
        }
        for (Frame frame : HUB_FRAMES.values()) {
            encodedFrames.put("hub " + uniqueName(frame, encodedFrames, "hub "), escape(encode(hub, frame)));
        }
        return encodedFrames;
    }

    private byte[] encode(Conversation conversation, Frame frame) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new MessagePacker(conversation)
                .pack(List.of(frame), false)
                .forEach(message -> bytes.writeBytes(RecordingListener.bytes(message)));
        return bytes.toByteArray();
    }

    private List<Frame> decodeAll(Map<String, String> goldenFrames, String sender, Conversation conversation) {
        List<Frame> received = new ArrayList<>();
        goldenFrames.forEach((name, text) -> {
            if (name.startsWith(sender)) {
                decode(conversation, unescape(text), received);
            }
        });
        return received;
    }

    private void decode(Conversation conversation, byte[] bytes, List<Frame> received) {
        RecordingListener listener = new RecordingListener(conversation);
        listener.read(bytes);
        assertThat(listener.errors).isEmpty();
        received.addAll(listener.frames);
    }

    private static Map<String, Frame> framesByName(Frame... frames) {
        Map<String, Frame> framesByName = new LinkedHashMap<>();
        for (Frame frame : frames) {
            framesByName.put(uniqueName(frame, framesByName, ""), frame);
        }
        return framesByName;
    }

    private static String uniqueName(Frame frame, Map<String, ?> usedNames, String prefix) {
        String name = frame.getClass().getSimpleName();
        int number = 1;
        while (usedNames.containsKey(prefix + name + (number == 1 ? "" : number))) {
            number++;
        }
        return name + (number == 1 ? "" : number);
    }

    private static Map<String, String> readGoldenFrames() throws IOException {
        Map<String, String> goldenFrames = new LinkedHashMap<>();
        try (InputStream file = GoldenFramesTests.class.getResourceAsStream("frames-version-1.txt")) {
            new String(Objects.requireNonNull(file).readAllBytes(), ISO_8859_1)
                    .lines()
                    .filter(line -> !line.startsWith("#") && !line.isBlank())
                    .forEach(line -> {
                        int colon = line.indexOf(": ");
                        goldenFrames.put(line.substring(0, colon), line.substring(colon + 2));
                    });
        }
        return goldenFrames;
    }

    /** Keeps printable characters except the backslash, and writes all other bytes in hexadecimal. */
    private static String escape(byte[] bytes) {
        StringBuilder escaped = new StringBuilder();
        for (byte b : bytes) {
            if (b >= ' ' && b < 127 && b != '\\') {
                escaped.append((char) b);
            } else {
                escaped.append(String.format("\\%02x", b));
            }
        }
        return escaped.toString();
    }

    private static byte[] unescape(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) == '\\') {
                bytes.write(Integer.parseInt(text.substring(i + 1, i + 3), 16));
                i += 2;
            } else {
                bytes.write(text.charAt(i));
            }
        }
        return bytes.toByteArray();
    }
}
