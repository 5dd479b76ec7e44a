package io.coordination.stomp;

import io.coordination.channel.Body;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Encodes STOMP 1.2 frames and parses their command and headers (the head). */
final class StompCodec {

    private static final String SPECIAL_CHARACTERS = "\\\r\n:";
    private static final String ESCAPE_CODES = "\\rnc";

    /** Spring's parser is not used, because its static cache would retain parameters sent by arbitrary clients. */
    private static final Pattern MIME_TYPE =
            Pattern.compile("\\s*(\\*|" + HttpHead.TOKEN + "/" + HttpHead.TOKEN + ")\\s*(;.*)?", Pattern.DOTALL);

    private StompCodec() {}

    static ByteBuffer write(StompFrame frame) {
        byte[] head = encodeHead(frame);
        ByteBuffer target = ByteBuffer.allocate(head.length + frame.body().length() + 1);
        return write(head, frame.body(), target).flip();
    }

    static ByteBuffer write(byte[] head, Body body, ByteBuffer target) {
        return target.put(head).put(body.buffer()).put((byte) 0);
    }

    /**
     * Encodes the command and the headers.
     *
     * @throws IllegalArgumentException if the headers are longer than allowed
     */
    static byte[] encodeHead(StompFrame frame) {
        StringBuilder text = new StringBuilder(128).append(frame.command()).append('\n');
        frame.headers().forEach((name, value) -> {
            escape(text, name, frame.command());
            text.append(':');
            escape(text, value, frame.command());
            text.append('\n');
        });
        if (frame.command().hasBody()) {
            text.append("content-length:").append(frame.body().length()).append('\n');
        }
        byte[] head = text.append('\n').toString().getBytes(StandardCharsets.UTF_8);
        if (head.length > Limits.MAX_HEAD_BYTES) {
            throw new IllegalArgumentException("The headers of a " + frame.command() + " frame have more than "
                    + Limits.MAX_HEAD_BYTES + " bytes. Use shorter names.");
        }
        return head;
    }

    private static void escape(StringBuilder target, String text, StompCommand command) {
        int segmentStart = 0;
        for (int i = 0; command.hasEscapedHeaders() && i < text.length(); i++) {
            char character = text.charAt(i);
            if (character == '\\' || character == ':' || character == '\r' || character == '\n') {
                target.append(text, segmentStart, i)
                        .append('\\')
                        .append(ESCAPE_CODES.charAt(SPECIAL_CHARACTERS.indexOf(character)));
                segmentStart = i + 1;
            }
        }
        target.append(text.substring(segmentStart));
    }

    /** @param head the command and header lines, including their line terminators */
    static StompFrame read(String head, Body body) throws BadInputException {
        int lineEnd = head.indexOf('\n');
        StompCommand command = parseCommand(stripCarriageReturn(head.substring(0, lineEnd)));
        Map<String, String> headers = new LinkedHashMap<>();
        for (int lineStart = lineEnd + 1; lineStart < head.length(); lineStart = lineEnd + 1) {
            lineEnd = head.indexOf('\n', lineStart);
            String header = stripCarriageReturn(head.substring(lineStart, lineEnd));
            int colon = header.indexOf(':');
            if (colon < 1) {
                throw BadInputException.malformed("A header has no name, or no colon after it.");
            }
            // If a header is repeated, the first value wins
            headers.putIfAbsent(
                    unescape(header.substring(0, colon), command), unescape(header.substring(colon + 1), command));
        }
        if (body.length() > 0 && !command.hasBody()) {
            throw BadInputException.malformed("A " + command + " frame must not have a body.");
        }
        requireValidMimeType(headers.get("content-type"));
        return new StompFrame(command, headers, body);
    }

    private static StompCommand parseCommand(String name) throws BadInputException {
        try {
            return StompCommand.valueOf(name);
        } catch (IllegalArgumentException ex) {
            throw BadInputException.malformed(
                    "A frame begins with an unknown STOMP command: \"" + TextSanitizer.truncate(name, 20) + "\".");
        }
    }

    private static String stripCarriageReturn(String line) throws BadInputException {
        String text = line.endsWith("\r") ? line.substring(0, line.length() - 1) : line;
        if (text.indexOf('\r') >= 0) {
            throw BadInputException.malformed("A line contains an embedded carriage return.");
        }
        return text;
    }

    private static String unescape(String text, StompCommand command) throws BadInputException {
        int firstBackslash = text.indexOf('\\');
        if (firstBackslash < 0 || !command.hasEscapedHeaders()) {
            return text;
        }
        StringBuilder unescaped = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) != '\\') {
                unescaped.append(text.charAt(i));
                continue;
            }
            int escape = ++i < text.length() ? ESCAPE_CODES.indexOf(text.charAt(i)) : -1;
            if (escape < 0) {
                throw BadInputException.malformed("A header contains an escape sequence that STOMP does not define.");
            }
            unescaped.append(SPECIAL_CHARACTERS.charAt(escape));
        }
        return unescaped.toString();
    }

    private static void requireValidMimeType(@Nullable String type) throws BadInputException {
        if (type != null && !MIME_TYPE.matcher(type).matches()) {
            throw BadInputException.malformed(
                    "The content-type is not a valid MIME type: " + TextSanitizer.truncate(type, 100));
        }
    }
}
