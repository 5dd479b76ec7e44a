package io.coordination.stomp;

import io.coordination.runtime.LogText;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;

/**
 * Encodes and decodes WebSocket frames (RFC 6455). A codec object decodes byte chunks of any size and passes message
 * data on incrementally. The static methods encode frames.
 */
final class WebSocketCodec {

    private static final int CONTINUATION = 0;
    static final int TEXT = 1;
    static final int BINARY = 2;
    static final int CLOSE = 8;
    private static final int PING = 9;
    static final int PONG = 10;

    // Close codes
    static final int NORMAL_CLOSURE = 1000;
    private static final int PROTOCOL_ERROR = 1002;
    private static final int INVALID_TEXT = 1007;
    static final int TOO_LARGE = 1009;

    private static final int OPCODE_MASK = 0x0f;
    private static final int RESERVED = 0x70;
    private static final int FIN = 0x80;
    private static final int MASKED = 0x80;
    private static final int LENGTH_MASK = 0x7f;
    private static final int EXTENDED_LENGTH_16 = 126;
    private static final int EXTENDED_LENGTH_64 = 127;
    private static final int MAX_CONTROL_PAYLOAD = 125;
    private static final int MAX_HEAD_BYTES = 14;
    private static final int DECODE_BUFFER_SIZE = 512;

    /** Masking keys must be unpredictable, or an attacker could control the bytes on the wire. */
    private static final SecureRandom MASKING_KEY_RANDOM = new SecureRandom();

    /** Thrown when the remote end violates RFC 6455. */
    static final class ProtocolViolationException extends ProtocolException {

        private static final long serialVersionUID = 1L;

        /** The code to send in the close frame. */
        final int code;

        ProtocolViolationException(int code, String problem) {
            super(problem);
            this.code = code;
        }
    }

    interface Listener {

        /** Called when a chunk of a message has been received. */
        void onData(ByteBuffer bytes, boolean text);

        void onPing(byte[] payload);

        /** Called when the remote end has closed the WebSocket. */
        void onClosed(String reason);
    }

    private final boolean expectsMaskedFrames;
    private final Listener listener;
    private final ByteBuffer head = ByteBuffer.allocate(MAX_HEAD_BYTES);
    private final ByteBuffer controlPayload = ByteBuffer.allocate(MAX_CONTROL_PAYLOAD);
    private final CharsetDecoder utf8Decoder = StandardCharsets.UTF_8.newDecoder();
    private final ByteBuffer partialCharacter = ByteBuffer.allocate(2 * Long.BYTES);

    // TEXT or BINARY within a message, otherwise 0
    private int messageOpcode;

    private boolean isClosed;

    // The frame that is being read
    private int opcode;
    private boolean isFinalFragment;
    private int maskingKey;
    private long remaining;
    private boolean isInPayload;

    /** @param expectsMaskedFrames whether the remote end must mask its frames, as clients do */
    WebSocketCodec(boolean expectsMaskedFrames, Listener listener) {
        this.expectsMaskedFrames = expectsMaskedFrames;
        this.listener = listener;
    }

    /** Consumes all of the given bytes and unmasks them in place. Bytes after a close frame are ignored. */
    void read(ByteBuffer bytes) throws ProtocolViolationException {
        while (bytes.hasRemaining() && !isClosed) {
            if (isInPayload) {
                consumePayload(bytes);
            } else {
                head.put(bytes.get());
                if (head.position() == headLength()) {
                    startFrame();
                }
            }
        }
        bytes.position(bytes.limit());
    }

    private int headLength() {
        if (head.position() < 2) {
            return 2;
        }
        int length = head.get(1) & LENGTH_MASK;
        int extendedLengthBytes =
                length == EXTENDED_LENGTH_16 ? Short.BYTES : length == EXTENDED_LENGTH_64 ? Long.BYTES : 0;
        return 2 + extendedLengthBytes + ((head.get(1) & MASKED) == 0 ? 0 : Integer.BYTES);
    }

    private void startFrame() throws ProtocolViolationException {
        int firstByte = head.get(0);
        int length = head.get(1) & LENGTH_MASK;
        boolean masked = (head.get(1) & MASKED) != 0;
        opcode = firstByte & OPCODE_MASK;
        isFinalFragment = (firstByte & FIN) != 0;
        remaining = length == EXTENDED_LENGTH_16
                ? head.getShort(2) & 0xffff
                : length == EXTENDED_LENGTH_64 ? head.getLong(2) : length;
        maskingKey = masked ? Integer.reverseBytes(head.getInt(head.position() - Integer.BYTES)) : 0;
        head.clear();
        require((firstByte & RESERVED) == 0, "a frame sets the bits of an extension that was not negotiated");
        require(
                masked == expectsMaskedFrames,
                expectsMaskedFrames ? "a client frame is not masked" : "a server frame is masked");
        require(remaining >= 0, "a frame has a negative length");
        if (opcode >= CLOSE) {
            require(opcode <= PONG, "a frame has the unknown opcode " + opcode);
            require(isFinalFragment && remaining <= MAX_CONTROL_PAYLOAD, "a control frame is fragmented or too long");
        } else {
            require(opcode <= BINARY, "a frame has the unknown opcode " + opcode);
            require(
                    (opcode == CONTINUATION) == (messageOpcode != 0),
                    "a message starts inside another, or a continuation arrives without one");
            messageOpcode = opcode == CONTINUATION ? messageOpcode : opcode;
        }
        isInPayload = true;
        if (remaining == 0) {
            finishFrame();
        }
    }

    private static void require(boolean condition, String problem) throws ProtocolViolationException {
        if (!condition) {
            throw new ProtocolViolationException(PROTOCOL_ERROR, problem);
        }
    }

    private static void requireUtf8(boolean isValid, String problem) throws ProtocolViolationException {
        if (!isValid) {
            throw new ProtocolViolationException(INVALID_TEXT, problem);
        }
    }

    private void consumePayload(ByteBuffer bytes) throws ProtocolViolationException {
        int size = (int) Math.min(remaining, bytes.remaining());
        ByteBuffer chunk = bytes.slice(bytes.position(), size);
        bytes.position(bytes.position() + size);
        if (maskingKey != 0) {
            mask(chunk, maskingKey);
            maskingKey = Integer.rotateRight(maskingKey, Byte.SIZE * size);
        }
        remaining -= size;
        if (opcode >= CLOSE) {
            controlPayload.put(chunk);
        } else {
            if (messageOpcode == TEXT) {
                validateUtf8(chunk.duplicate());
            }
            listener.onData(chunk, messageOpcode == TEXT);
        }
        if (remaining == 0) {
            finishFrame();
        }
    }

    private void finishFrame() throws ProtocolViolationException {
        isInPayload = false;
        if (opcode >= CLOSE) {
            byte[] payload = new byte[controlPayload.flip().remaining()];
            controlPayload.get(payload).clear();
            if (opcode == PING) {
                listener.onPing(payload);
            } else if (opcode == CLOSE) {
                isClosed = true;
                listener.onClosed(parseCloseReason(payload));
            }
        } else if (isFinalFragment) {
            requireUtf8(
                    messageOpcode == BINARY || partialCharacter.position() == 0,
                    "a text message ends in the middle of a character");
            messageOpcode = 0;
        }
    }

    /**
     * Parses a close frame and describes why the connection was closed.
     *
     * @param payload the payload of a close frame: empty, or a code optionally followed by text
     */
    private static String parseCloseReason(byte[] payload) throws ProtocolViolationException {
        require(payload.length != 1, "a close frame has an incomplete code");
        ByteBuffer bytes = ByteBuffer.wrap(payload);
        int code = bytes.hasRemaining() ? bytes.getShort() & 0xffff : NORMAL_CLOSURE;
        require(isValidCloseCode(code), "a close frame must not have the code " + code);
        CharBuffer decoded = CharBuffer.allocate(bytes.remaining());
        CoderResult result = StandardCharsets.UTF_8.newDecoder().decode(bytes, decoded, true);
        requireUtf8(!result.isError(), "the text of a close frame must be UTF-8");
        String text = decoded.flip().toString();
        return "the other end closed it"
                + (code == NORMAL_CLOSURE ? "" : ", with the WebSocket code " + code)
                + (text.isBlank() ? "" : ": " + LogText.of(text));
    }

    /** Accepts the codes from section 7.4 that may be sent, and 1012 to 1014, which IANA registered later. */
    private static boolean isValidCloseCode(int code) {
        return (code >= 1000 && code <= 1003) || (code >= 1007 && code <= 1014) || (code >= 3000 && code <= 4999);
    }

    /** Validates a chunk of a text message. A character may span two chunks. */
    private void validateUtf8(ByteBuffer chunk) throws ProtocolViolationException {
        CharBuffer scratch = CharBuffer.allocate(DECODE_BUFFER_SIZE);
        while (partialCharacter.position() > 0 && chunk.hasRemaining()) {
            decode(partialCharacter.put(chunk.get()).flip(), scratch);
            partialCharacter.compact();
        }
        decode(chunk, scratch);
        partialCharacter.put(chunk);
    }

    /** Consumes all bytes except those of a trailing incomplete character. */
    private void decode(ByteBuffer bytes, CharBuffer scratch) throws ProtocolViolationException {
        CoderResult result;
        do {
            result = utf8Decoder.decode(bytes, scratch.clear(), false);
        } while (result.isOverflow());
        requireUtf8(!result.isError(), "a text message is not valid UTF-8");
    }

    /** Returns the frame head for this payload. For a client, also masks the payload in place. */
    static ByteBuffer encodeHead(int opcode, ByteBuffer payload, boolean isClient) {
        int length = payload.remaining();
        int maskBit = isClient ? MASKED : 0;
        ByteBuffer head = ByteBuffer.allocate(MAX_HEAD_BYTES).put((byte) (FIN | opcode));
        if (length <= MAX_CONTROL_PAYLOAD) {
            head.put((byte) (maskBit | length));
        } else if (length <= 0xffff) {
            head.put((byte) (maskBit | EXTENDED_LENGTH_16)).putShort((short) length);
        } else {
            head.put((byte) (maskBit | EXTENDED_LENGTH_64)).putLong(length);
        }
        if (isClient) {
            int maskingKey = MASKING_KEY_RANDOM.nextInt();
            head.order(ByteOrder.LITTLE_ENDIAN).putInt(maskingKey);
            mask(payload, maskingKey);
        }
        return head.flip();
    }

    static ByteBuffer closePayload(int code, String reason) {
        byte[] text = TextSanitizer.toCloseReason(reason).getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(Short.BYTES + text.length)
                .putShort((short) code)
                .put(text)
                .flip();
    }

    /** Masks or unmasks the bytes between position and limit. */
    private static void mask(ByteBuffer bytes, int maskingKey) {
        ByteBuffer view = bytes.slice().order(ByteOrder.LITTLE_ENDIAN);
        int index = 0;
        int limit = view.limit();
        long wideKey = (long) maskingKey << Integer.SIZE | maskingKey & 0xffffffffL;
        for (; index <= limit - Long.BYTES; index += Long.BYTES) {
            view.putLong(index, view.getLong(index) ^ wideKey);
        }
        for (int keyIndex = 0; index < limit; index++, keyIndex++) {
            view.put(index, (byte) (view.get(index) ^ maskingKey >>> Byte.SIZE * keyIndex));
        }
    }
}
