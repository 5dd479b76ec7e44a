package io.coordination.stomp;

import io.coordination.channel.Body;
import io.coordination.channel.Cause;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Parses STOMP frames from byte chunks of any size and passes them to a {@link Conversation}, which handles the STOMP
 * protocol for one connection. It buffers no more than {@link Limits} allows and examines each byte once. After invalid
 * input it stops reading, unless the only problem was an unknown destination.
 *
 * <p>Not thread-safe: use from one thread at a time.
 */
final class FrameReader {

    private static final byte[] CONTENT_LENGTH = "content-length:".getBytes(StandardCharsets.US_ASCII);
    private static final int INITIAL_BUFFER_SIZE = 512;

    private enum ParserState {
        BETWEEN_FRAMES,
        HEAD,
        BODY_OF_KNOWN_LENGTH,
        BODY_UP_TO_NUL,
        AFTER_BODY
    }

    private final Conversation conversation;
    private final Conversation.Listener listener;
    private int framesBeforeAcceptance;
    private boolean isAccepted;
    private boolean isStopped;

    /** Buffers the head (command and headers) of a frame, and the body if its length is unknown. */
    private byte[] buffer = new byte[INITIAL_BUFFER_SIZE];

    private int size;
    private int lineStart;
    private byte[] body = {};
    private ParserState state = ParserState.BETWEEN_FRAMES;
    private int lineCount;
    private int bodyLength;
    private int remaining;

    FrameReader(Conversation conversation, Conversation.Listener listener) {
        this.conversation = conversation;
        this.listener = listener;
    }

    /** Consumes all of the given bytes. */
    void read(ByteBuffer bytes) {
        try {
            while (bytes.hasRemaining() && !isStopped) {
                isAccepted = isAccepted || conversation.isAccepted();
                StompFrame frame = nextFrame(bytes);
                if (frame != null) {
                    receive(frame);
                }
            }
        } catch (BadInputException e) {
            isStopped = true;
            listener.onMalformed(e.kind, e.reason);
        }
        bytes.position(bytes.limit());
    }

    private void receive(StompFrame frame) throws BadInputException {
        if (!isAccepted && ++framesBeforeAcceptance > Limits.MAX_FRAMES_BEFORE_ACCEPTANCE) {
            throw new BadInputException(
                    Cause.TOO_MANY,
                    "Received more than " + Limits.MAX_FRAMES_BEFORE_ACCEPTANCE
                            + " frames before the link was accepted.");
        }
        try {
            conversation.receive(frame, listener);
        } catch (BadInputException e) {
            if (e.kind != Cause.DESTINATION) {
                throw e;
            }
            listener.onMalformed(e.kind, e.reason);
        }
    }

    /**
     * Returns the next complete frame, or null if more bytes are needed. Consumes no bytes beyond the end of the frame.
     */
    private @Nullable StompFrame nextFrame(ByteBuffer bytes) throws BadInputException {
        while (bytes.hasRemaining()) {
            if (state == ParserState.BODY_OF_KNOWN_LENGTH) {
                consumeBody(bytes);
            } else if (consume(bytes.get())) {
                return completeFrame();
            }
        }
        return null;
    }

    private StompFrame completeFrame() throws BadInputException {
        // The head ends with an empty line
        String head = new String(buffer, 0, lineStart, StandardCharsets.UTF_8);
        int bodyStart = lineStart + (buffer[lineStart] == '\r' ? 2 : 1);
        byte[] content = state == ParserState.BODY_UP_TO_NUL ? Arrays.copyOfRange(buffer, bodyStart, size - 1) : body;
        size = 0;
        body = new byte[0];
        state = ParserState.BETWEEN_FRAMES;
        return StompCodec.read(head, Body.of(content));
    }

    /** Consumes one byte and returns whether the frame is complete. */
    private boolean consume(byte octet) throws BadInputException {
        if (state == ParserState.BETWEEN_FRAMES) {
            if (octet == '\n' || octet == '\r') {
                return false;
            }
            state = ParserState.HEAD;
            lineCount = 0;
            bodyLength = -1;
            lineStart = 0;
        }
        append(octet);
        if (state == ParserState.HEAD) {
            if (octet == 0) {
                throw BadInputException.malformed("A frame ends within its headers.");
            } else if (size > Limits.MAX_HEAD_BYTES) {
                throw new BadInputException(
                        Cause.TOO_LARGE, "The headers of a frame have more than " + Limits.MAX_HEAD_BYTES + " bytes.");
            } else if (octet == '\n') {
                endLine();
            }
            return false;
        } else if (octet == 0) {
            return true;
        } else if (state == ParserState.AFTER_BODY) {
            throw BadInputException.malformed("A frame is longer than its content-length.");
        } else if (++bodyLength > bodyLimit()) {
            throw bodyTooLarge(bodyLength);
        }
        return false;
    }

    private void append(byte octet) throws BadInputException {
        int limit = isAccepted
                ? Limits.MAX_HEAD_BYTES + Limits.MAX_BODY_BYTES + 1
                : Limits.MAX_FRAME_BYTES_BEFORE_ACCEPTANCE;
        if (size >= limit) {
            throw new BadInputException(
                    Cause.TOO_LARGE, "A frame has more than " + limit + " bytes" + acceptanceSuffix());
        } else if (size == buffer.length) {
            buffer = Arrays.copyOf(buffer, 2 * size);
        }
        buffer[size++] = octet;
    }

    private void endLine() throws BadInputException {
        int end = size - 1;
        int valueStart = lineStart + CONTENT_LENGTH.length;
        if (end == lineStart || end == lineStart + 1 && buffer[lineStart] == '\r') {
            beginBody();
            return;
        } else if (lineCount++ > Limits.MAX_HEADERS) {
            throw new BadInputException(Cause.TOO_MANY, "A frame has more than " + Limits.MAX_HEADERS + " headers.");
        } else if (bodyLength < 0
                && valueStart <= end
                && Arrays.equals(buffer, lineStart, valueStart, CONTENT_LENGTH, 0, CONTENT_LENGTH.length)) {
            bodyLength = parseContentLength(
                    new String(buffer, valueStart, end - valueStart, StandardCharsets.ISO_8859_1).strip());
        }
        lineStart = size;
    }

    private void beginBody() {
        if (bodyLength < 0) {
            state = ParserState.BODY_UP_TO_NUL;
            bodyLength = 0;
        } else {
            remaining = bodyLength;
            body = new byte[bodyLength];
            state = bodyLength == 0 ? ParserState.AFTER_BODY : ParserState.BODY_OF_KNOWN_LENGTH;
        }
    }

    private void consumeBody(ByteBuffer bytes) {
        int count = Math.min(remaining, bytes.remaining());
        bytes.get(body, bodyLength - remaining, count);
        remaining -= count;
        state = remaining == 0 ? ParserState.AFTER_BODY : state;
    }

    private int parseContentLength(String value) throws BadInputException {
        if (value.isEmpty() || value.length() > 9 || !isDigits(value)) {
            byte[] excerpt = TextSanitizer.truncate(value, 20).getBytes(StandardCharsets.ISO_8859_1);
            throw BadInputException.malformed("A content-length is not a number: \""
                    + new String(excerpt, StandardCharsets.US_ASCII).toLowerCase(Locale.ROOT) + "\".");
        }
        int declaredLength = Integer.parseInt(value);
        if (declaredLength > bodyLimit()) {
            throw bodyTooLarge(declaredLength);
        }
        return declaredLength;
    }

    private static boolean isDigits(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return true;
    }

    private int bodyLimit() {
        return isAccepted ? Limits.MAX_BODY_BYTES : Limits.MAX_FRAME_BYTES_BEFORE_ACCEPTANCE;
    }

    private BadInputException bodyTooLarge(int bytes) {
        return new BadInputException(
                Cause.TOO_LARGE,
                "A body has " + bytes + " bytes, but at most " + bodyLimit() + " are allowed" + acceptanceSuffix());
    }

    private String acceptanceSuffix() {
        return isAccepted ? "." : " before the link is accepted.";
    }
}
