package io.coordination.stomp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests decoding RFC 6455 frames that arrive in chunks of any size. */
@Tag("integration")
class WebSocketCodecTests {

    /** Records control events in a list and concatenates all data. */
    private static final class RecordingListener implements WebSocketCodec.Listener {

        final List<String> events = new ArrayList<>();
        private final ByteArrayOutputStream data = new ByteArrayOutputStream();
        private boolean isText;

        @Override
        public void onData(ByteBuffer bytes, boolean text) {
            isText = text;
            while (bytes.hasRemaining()) {
                data.write(bytes.get());
            }
        }

        @Override
        public void onPing(byte[] payload) {
            events.add("ping " + new String(payload, StandardCharsets.UTF_8));
        }

        @Override
        public void onClosed(String reason) {
            events.add(reason);
        }

        String data() {
            return (isText ? "text " : "binary ") + data.toString(StandardCharsets.UTF_8);
        }
    }

    private static byte[] frame(int firstByte, byte[] payload, int maskingKey) {
        ByteBuffer frame = ByteBuffer.allocate(payload.length + 14).put((byte) firstByte);
        if (payload.length < 126) {
            frame.put((byte) (0x80 | payload.length));
        } else if (payload.length < 65_536) {
            frame.put((byte) 0xfe).putShort((short) payload.length);
        } else {
            frame.put((byte) 0xff).putLong(payload.length);
        }
        frame.putInt(maskingKey);
        for (int i = 0; i < payload.length; i++) {
            frame.put((byte) (payload[i] ^ maskingKey >>> 8 * (3 - i % 4)));
        }
        byte[] bytes = new byte[frame.flip().remaining()];
        frame.get(bytes);
        return bytes;
    }

    private static RecordingListener read(byte[] bytes, int chunkSize) throws ProtocolException {
        RecordingListener listener = new RecordingListener();
        WebSocketCodec codec = new WebSocketCodec(true, listener);
        for (int from = 0; from < bytes.length; from += chunkSize) {
            int size = Math.min(chunkSize, bytes.length - from);
            ByteBuffer next = ByteBuffer.allocate(size).put(bytes, from, size).flip();
            codec.read(next);
            assertThat(next.hasRemaining()).isFalse();
        }
        return listener;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 7, 8, 9, 64, 1_000, 1_000_000})
    void messageOfAnyLengthIsReadFromChunksOfAnySize(int chunkSize) throws Exception {
        Random random = new Random(6455);
        for (int length : new int[] {0, 1, 7, 8, 9, 125, 126, 127, 65_535, 65_536, 70_001}) {
            byte[] payload = new byte[length];
            random.nextBytes(payload);
            RecordingListener listener = read(frame(0x82, payload, random.nextInt()), chunkSize);
            assertThat(listener.data.toByteArray()).isEqualTo(payload);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 1_000})
    void textCanBeSplitMidCharacterAroundAPing(int chunkSize) throws Exception {
        byte[] text = "a\u00fc\u20ac\ud83d\ude00z".getBytes(StandardCharsets.UTF_8);
        for (int splitIndex = 0; splitIndex <= text.length; splitIndex++) {
            ByteArrayOutputStream frames = new ByteArrayOutputStream();
            frames.writeBytes(frame(0x01, java.util.Arrays.copyOfRange(text, 0, splitIndex), 0x01020304));
            frames.writeBytes(frame(0x89, "hello".getBytes(StandardCharsets.UTF_8), 5));
            frames.writeBytes(frame(0x80, java.util.Arrays.copyOfRange(text, splitIndex, text.length), 0x7f000001));
            frames.writeBytes(frame(0x88, new byte[] {3, (byte) 0xe8, 'b', 'y', 'e'}, 9));
            RecordingListener listener = read(frames.toByteArray(), chunkSize);
            assertThat(listener.data()).isEqualTo("text a\u00fc\u20ac\ud83d\ude00z");
            assertThat(listener.events).containsExactly("ping hello", "the other end closed it: bye");
        }
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "8200, a client frame is not masked",
        "c28000000000, a frame sets the bits of an extension that was not negotiated",
        "838000000000, a frame has the unknown opcode 3",
        "8b8000000000, a frame has the unknown opcode 11",
        "098000000000, a control frame is fragmented or too long",
        "89fe007e00000000, a control frame is fragmented or too long",
        "808000000000, 'a message starts inside another, or a continuation arrives without one'",
        "028000000000828000000000, 'a message starts inside another, or a continuation arrives without one'",
        "82ffffffffffffffffff00000000, a frame has a negative length",
        "88810000000000, a close frame has an incomplete code",
        "88830000000003e8c3, the text of a close frame must be UTF-8",
        "818100000000ff, a text message is not valid UTF-8",
        "818100000000c3, a text message ends in the middle of a character"
    })
    void protocolViolationsAreDescribed(String hex, String problem) {
        assertThatThrownBy(() -> read(HexFormat.of().parseHex(hex), 100))
                .isInstanceOf(ProtocolException.class)
                .hasMessage(problem);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 999, 1004, 1005, 1006, 1015, 2999, 5000, 65_535})
    void reservedCloseCodeIsRejected(int code) {
        assertThatThrownBy(() -> read(closeFrame(code), 100))
                .hasMessage("a close frame must not have the code " + code);
    }

    @ParameterizedTest
    @ValueSource(ints = {1001, 1003, 1007, 1014, 3000, 4999})
    void nothingIsReadAfterACloseFrame(int code) throws Exception {
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        frames.writeBytes(closeFrame(code));
        frames.writeBytes(frame(0x89, new byte[1], 1));
        frames.writeBytes(frame(0x82, new byte[1], 1));

        RecordingListener listener = read(frames.toByteArray(), 100);

        assertThat(listener.events).containsExactly("the other end closed it, with the WebSocket code " + code);
        assertThat(listener.data.size()).isZero();
    }

    private static byte[] closeFrame(int code) {
        return frame(0x88, ByteBuffer.allocate(2).putShort((short) code).array(), 1);
    }

    @Test
    void longTextIsValidatedToTheEnd() throws Exception {
        byte[] text = "a\ud83d\ude00".repeat(2_000).getBytes(StandardCharsets.UTF_8);
        assertThat(read(frame(0x81, text, 1), 100_000).data.toByteArray()).isEqualTo(text);

        text[text.length - 5] = (byte) 0xff;
        assertThatThrownBy(() -> read(frame(0x81, text, 1), 100_000))
                .isInstanceOfSatisfying(
                        WebSocketCodec.ProtocolViolationException.class,
                        e -> assertThat(e.code).isEqualTo(1007));
    }

    @Test
    void maskedServerFrameIsRejected() {
        WebSocketCodec codec = new WebSocketCodec(false, new RecordingListener());
        assertThatThrownBy(() -> codec.read(ByteBuffer.wrap(frame(0x82, new byte[1], 1))))
                .hasMessage("a server frame is masked");
    }
}
