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
    static final int NORMAL = 1000;
    private static final int PROTOCOL_ERROR = 1002;
    private static final int INVALID_TEXT = 1007;
    static final int TOO_LARGE = 1009;

    private static final int OPCODE_MASK = 0x0f;
    private static final int RESERVED = 0x70;
    private static final int FIN = 0x80;
    private static final int MASKED = 0x80;
    private static final int SHORT_LENGTH = 0x7f;
    private static final int EXTENDED_LENGTH_16 = 126;
    private static final int EXTENDED_LENGTH_64 = 127;
    private static final int MAX_CONTROL_PAYLOAD = 125;
    private static final int MAX_HEAD_BYTES = 14;
    private static final int DECODE_BUFFER_SIZE = 512;

    /** Masking keys must be unpredictable, or an attacker could control the bytes on the wire. */
    private static final SecureRandom KEYS = new SecureRandom();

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
        void data(ByteBuffer bytes, boolean text);

        void ping(byte[] payload);

        /** Called when the remote end has closed the WebSocket. */
        void closed(String reason);
    }

    private final boolean isMasked;
    private final Listener listener;
    private final ByteBuffer head = ByteBuffer.allocate(MAX_HEAD_BYTES);
    private final ByteBuffer control = ByteBuffer.allocate(MAX_CONTROL_PAYLOAD);
    private final CharsetDecoder utf8Decoder = StandardCharsets.UTF_8.newDecoder();
    private final ByteBuffer partialCharacter = ByteBuffer.allocate(2 * Long.BYTES);

    // TEXT or BINARY within a message, otherwise 0
    private int messageOpcode;

    private boolean isClosed;

    // The frame that is being read
    private int opcode;
    private boolean isLast;
    private int key;
    private long remaining;
    private boolean isInPayload;

    /** @param isMasked whether the remote end must mask its frames, as clients do */
    WebSocketCodec(boolean isMasked, Listener listener) {
        this.isMasked = isMasked;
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
                    begin();
                }
            }
        }
        bytes.position(bytes.limit());
    }

    private int headLength() {
        if (head.position() < 2) {
            return 2;
        }
        int length = head.get(1) & SHORT_LENGTH;
        int extendedLengthBytes =
                length == EXTENDED_LENGTH_16 ? Short.BYTES : length == EXTENDED_LENGTH_64 ? Long.BYTES : 0;
        return 2 + extendedLengthBytes + ((head.get(1) & MASKED) == 0 ? 0 : Integer.BYTES);
    }

    private void begin() throws ProtocolViolationException {
        int first = head.get(0);
        int length = head.get(1) & SHORT_LENGTH;
        boolean masked = (head.get(1) & MASKED) != 0;
        opcode = first & OPCODE_MASK;
        isLast = (first & FIN) != 0;
        remaining = length == EXTENDED_LENGTH_16
                ? head.getShort(2) & 0xffff
                : length == EXTENDED_LENGTH_64 ? head.getLong(2) : length;
        key = masked ? Integer.reverseBytes(head.getInt(head.position() - Integer.BYTES)) : 0;
        head.clear();
        require((first & RESERVED) == 0, "a frame sets the bits of an extension that was not negotiated");
        require(masked == isMasked, isMasked ? "a client frame is not masked" : "a server frame is masked");
        require(remaining >= 0, "a frame has a negative length");
        if (opcode >= CLOSE) {
            require(opcode <= PONG, "a frame has the unknown opcode " + opcode);
            require(isLast && remaining <= MAX_CONTROL_PAYLOAD, "a control frame is fragmented or too long");
        } else {
            require(opcode <= BINARY, "a frame has the unknown opcode " + opcode);
            require(
                    (opcode == CONTINUATION) == (messageOpcode != 0),
                    "a message begins inside another message, or a continuation frame has no message" + " to continue");
            messageOpcode = opcode == CONTINUATION ? messageOpcode : opcode;
        }
        isInPayload = true;
        if (remaining == 0) {
            end();
        }
    }

    private static void require(boolean isAllowed, String problem) throws ProtocolViolationException {
        if (!isAllowed) {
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
        if (key != 0) {
            mask(chunk, key);
            key = Integer.rotateRight(key, Byte.SIZE * size);
        }
        remaining -= size;
        if (opcode >= CLOSE) {
            control.put(chunk);
        } else {
            if (messageOpcode == TEXT) {
                requireText(chunk.duplicate());
            }
            listener.data(chunk, messageOpcode == TEXT);
        }
        if (remaining == 0) {
            end();
        }
    }

    private void end() throws ProtocolViolationException {
        isInPayload = false;
        if (opcode >= CLOSE) {
            byte[] payload = new byte[control.flip().remaining()];
            control.get(payload).clear();
            if (opcode == PING) {
                listener.ping(payload);
            } else if (opcode == CLOSE) {
                isClosed = true;
                listener.closed(closeReason(payload));
            }
        } else if (isLast) {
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
    private static String closeReason(byte[] payload) throws ProtocolViolationException {
        require(payload.length != 1, "a close frame has an incomplete code");
        ByteBuffer bytes = ByteBuffer.wrap(payload);
        int code = bytes.hasRemaining() ? bytes.getShort() & 0xffff : NORMAL;
        require(isCloseCode(code), "a close frame must not have the code " + code);
        CharBuffer decoded = CharBuffer.allocate(bytes.remaining());
        CoderResult result = StandardCharsets.UTF_8.newDecoder().decode(bytes, decoded, true);
        requireUtf8(!result.isError(), "the text of a close frame must be UTF-8");
        String text = decoded.flip().toString();
        return "the other end closed it"
                + (code == NORMAL ? "" : ", with the WebSocket code " + code)
                + (text.isBlank() ? "" : ": " + LogText.of(text));
    }

    /** Accepts the codes from section 7.4 that may be sent, and 1012 to 1014, which IANA registered later. */
    private static boolean isCloseCode(int code) {
        return (code >= 1000 && code <= 1003) || (code >= 1007 && code <= 1014) || (code >= 3000 && code <= 4999);
    }

    /** Validates a chunk of a text message. A character may span two chunks. */
    private void requireText(ByteBuffer chunk) throws ProtocolViolationException {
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
    static ByteBuffer head(int opcode, ByteBuffer payload, boolean isClient) {
        int length = payload.remaining();
        int masked = isClient ? MASKED : 0;
        ByteBuffer head = ByteBuffer.allocate(MAX_HEAD_BYTES).put((byte) (FIN | opcode));
        if (length <= MAX_CONTROL_PAYLOAD) {
            head.put((byte) (masked | length));
        } else if (length <= 0xffff) {
            head.put((byte) (masked | EXTENDED_LENGTH_16)).putShort((short) length);
        } else {
            head.put((byte) (masked | EXTENDED_LENGTH_64)).putLong(length);
        }
        if (isClient) {
            int key = KEYS.nextInt();
            head.order(ByteOrder.LITTLE_ENDIAN).putInt(key);
            mask(payload, key);
        }
        return head.flip();
    }

    static ByteBuffer close(int code, String reason) {
        byte[] text = Texts.closeReason(reason).getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(Short.BYTES + text.length)
                .putShort((short) code)
                .put(text)
                .flip();
    }

    /** Masks or unmasks the bytes between position and limit. */
    private static void mask(ByteBuffer bytes, int key) {
        ByteBuffer view = bytes.slice().order(ByteOrder.LITTLE_ENDIAN);
        int next = 0;
        int end = view.limit();
        long wideKey = (long) key << Integer.SIZE | key & 0xffffffffL;
        for (; next <= end - Long.BYTES; next += Long.BYTES) {
            view.putLong(next, view.getLong(next) ^ wideKey);
        }
        for (int rest = 0; next < end; next++, rest++) {
            view.put(next, (byte) (view.get(next) ^ key >>> Byte.SIZE * rest));
        }
    }
}
