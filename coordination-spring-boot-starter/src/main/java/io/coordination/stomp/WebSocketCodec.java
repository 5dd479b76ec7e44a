package io.coordination.stomp;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;

/**
 * Frames of WebSockets (RFC 6455). An instance reads them from bytes in pieces of any size, and passes on the data of a message piece by piece.
 * Static methods write them.
 */
final class WebSocketCodec {

    private static final int CONTINUATION = 0;
    static final int TEXT = 1;
    static final int BINARY = 2;
    static final int CLOSE = 8;
    private static final int PING = 9;
    static final int PONG = 10;

    // Codes of close frames
    static final int NORMAL = 1000;
    static final int PROTOCOL_ERROR = 1002;

    private static final int KIND = 0x0f;
    private static final int RESERVED = 0x70;
    private static final int LAST = 0x80;
    private static final int MASKED = 0x80;
    private static final int SHORT_LENGTH = 0x7f;
    private static final int LENGTH_OF_TWO_BYTES = 126;
    private static final int LENGTH_OF_EIGHT_BYTES = 127;
    private static final int LONGEST_CONTROL = 125;
    private static final int LONGEST_HEAD = 14;

    /** Keys must not be predictable, or others could choose the bytes on the wire. */
    private static final SecureRandom KEYS = new SecureRandom();

    interface Listener {

        /** A piece of a message came. */
        void data(ByteBuffer bytes, boolean text);

        void ping(byte[] payload);

        /** The other end has closed the WebSocket. */
        void closed(String reason);
    }

    private final boolean isMasked;
    private final Listener listener;
    private final ByteBuffer head = ByteBuffer.allocate(LONGEST_HEAD);
    private final ByteBuffer control = ByteBuffer.allocate(LONGEST_CONTROL);
    private final CharsetDecoder characters = StandardCharsets.UTF_8.newDecoder();
    private final ByteBuffer halfCharacter = ByteBuffer.allocate(2 * Long.BYTES);

    // TEXT or BINARY within a message, otherwise 0
    private int message;

    // The frame that is being read
    private int kind;
    private boolean isLast;
    private int key;
    private long left;
    private boolean isInPayload;

    /** @param isMasked whether the other end has to mask what it sends, as clients do */
    WebSocketCodec(boolean isMasked, Listener listener) {
        this.isMasked = isMasked;
        this.listener = listener;
    }

    /** Takes all of these bytes, and changes them. */
    void read(ByteBuffer bytes) throws ProtocolException {
        while (bytes.hasRemaining()) {
            if (isInPayload) {
                takePayload(bytes);
            } else {
                head.put(bytes.get());
                if (head.position() == headLength()) {
                    begin();
                }
            }
        }
    }

    private int headLength() {
        if (head.position() < 2) {
            return 2;
        }
        int length = head.get(1) & SHORT_LENGTH;
        int more = length == LENGTH_OF_TWO_BYTES ? Short.BYTES : length == LENGTH_OF_EIGHT_BYTES ? Long.BYTES : 0;
        return 2 + more + ((head.get(1) & MASKED) == 0 ? 0 : Integer.BYTES);
    }

    private void begin() throws ProtocolException {
        int first = head.get(0);
        int length = head.get(1) & SHORT_LENGTH;
        boolean masked = (head.get(1) & MASKED) != 0;
        kind = first & KIND;
        isLast = (first & LAST) != 0;
        left = length == LENGTH_OF_TWO_BYTES
                ? head.getShort(2) & 0xffff
                : length == LENGTH_OF_EIGHT_BYTES ? head.getLong(2) : length;
        key = masked ? Integer.reverseBytes(head.getInt(head.position() - Integer.BYTES)) : 0;
        head.clear();
        require((first & RESERVED) == 0, "a frame has bits of an extension that was not agreed to");
        require(masked == isMasked, isMasked ? "a frame of a client is not masked" : "a frame of a server is masked");
        require(left >= 0, "a frame has a length below 0");
        if (kind >= CLOSE) {
            require(kind <= PONG, "a frame is of the unknown kind " + kind);
            require(isLast && left <= LONGEST_CONTROL, "a control frame is in parts or too long");
        } else {
            require(kind <= BINARY, "a frame is of the unknown kind " + kind);
            require(
                    (kind == CONTINUATION) == (message != 0),
                    "a message begins within another, or goes on without one");
            message = kind == CONTINUATION ? message : kind;
        }
        isInPayload = true;
        if (left == 0) {
            end();
        }
    }

    private static void require(boolean isAllowed, String otherwise) throws ProtocolException {
        if (!isAllowed) {
            throw new ProtocolException(otherwise);
        }
    }

    private void takePayload(ByteBuffer bytes) throws ProtocolException {
        int size = (int) Math.min(left, bytes.remaining());
        ByteBuffer piece = bytes.slice(bytes.position(), size);
        bytes.position(bytes.position() + size);
        if (key != 0) {
            mask(piece, key);
            key = Integer.rotateRight(key, Byte.SIZE * size);
        }
        left -= size;
        if (kind >= CLOSE) {
            control.put(piece);
        } else {
            if (message == TEXT) {
                requireText(piece.duplicate());
            }
            listener.data(piece, message == TEXT);
        }
        if (left == 0) {
            end();
        }
    }

    private void end() throws ProtocolException {
        isInPayload = false;
        if (kind >= CLOSE) {
            byte[] payload = new byte[control.flip().remaining()];
            control.get(payload).clear();
            if (kind == PING) {
                listener.ping(payload);
            } else if (kind == CLOSE) {
                require(payload.length != 1, "a reason to close has half a code");
                listener.closed(closeReason(payload));
            }
        } else if (isLast) {
            require(message == BINARY || halfCharacter.position() == 0, "a text ends within a character");
            message = 0;
        }
    }

    /** @param payload of a close frame: nothing, or a code and perhaps a text */
    private static String closeReason(byte[] payload) {
        int code = payload.length == 0 ? NORMAL : ByteBuffer.wrap(payload).getShort() & 0xffff;
        String text = payload.length == 0
                ? ""
                : new String(payload, Short.BYTES, payload.length - Short.BYTES, StandardCharsets.UTF_8);
        return "the other end closed it"
                + (code == NORMAL ? "" : ", with the WebSocket code " + code)
                + (text.isBlank() ? "" : ": " + Texts.printable(text));
    }

    /** A character may begin in one piece and end in the next. */
    private void requireText(ByteBuffer piece) throws ProtocolException {
        CharBuffer unused = CharBuffer.allocate(piece.remaining() + halfCharacter.capacity());
        while (halfCharacter.position() > 0 && piece.hasRemaining()) {
            halfCharacter.put(piece.get()).flip();
            CoderResult result = characters.decode(halfCharacter, unused, false);
            halfCharacter.compact();
            require(!result.isError(), "a text is no UTF-8");
        }
        require(!characters.decode(piece, unused, false).isError(), "a text is no UTF-8");
        halfCharacter.put(piece);
    }

    /** The head of a frame with this payload, which a client masks. */
    static ByteBuffer head(int kind, ByteBuffer payload, boolean isClient) {
        int length = payload.remaining();
        int masked = isClient ? MASKED : 0;
        ByteBuffer head = ByteBuffer.allocate(LONGEST_HEAD).put((byte) (LAST | kind));
        if (length <= LONGEST_CONTROL) {
            head.put((byte) (masked | length));
        } else if (length <= 0xffff) {
            head.put((byte) (masked | LENGTH_OF_TWO_BYTES)).putShort((short) length);
        } else {
            head.put((byte) (masked | LENGTH_OF_EIGHT_BYTES)).putLong(length);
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

    /** Masks the bytes between position and limit, or removes their mask.  */
    private static void mask(ByteBuffer bytes, int key) {
        ByteBuffer view = bytes.slice().order(ByteOrder.LITTLE_ENDIAN);
        int next = 0;
        int end = view.limit();
        long twice = (long) key << Integer.SIZE | key & 0xffffffffL;
        for (; next <= end - Long.BYTES; next += Long.BYTES) {
            view.putLong(next, view.getLong(next) ^ twice);
        }
        for (int rest = 0; next < end; next++, rest++) {
            view.put(next, (byte) (view.get(next) ^ key >>> Byte.SIZE * rest));
        }
    }
}
