package io.coordination.stomp;

import io.coordination.channel.Cause;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The first line and headers of an HTTP message (RFC 9112). Do not retain instances, because many short headers use far
 * more memory than their raw bytes.
 *
 * @param headers the header lines, each with a valid name directly followed by a colon
 */
record HttpHead(String firstLine, List<String> headers) {

    static final String TOKEN = "[-!#$%&'*+.^_`|~0-9A-Za-z]+";

    private static final Pattern HEADER_NAME = Pattern.compile(TOKEN + ":");

    /** {@return the value of each header with this name} */
    List<String> values(String name) {
        String prefix = name + ":";
        return headers.stream()
                .filter(header -> header.regionMatches(true, 0, prefix, 0, prefix.length()))
                .map(header -> header.substring(prefix.length()).strip())
                .toList();
    }

    /** {@return the value of this header; empty if it is missing or repeated} */
    String singleValue(String name) {
        List<String> values = values(name);
        return values.size() == 1 ? values.get(0) : "";
    }

    /** {@return the non-empty comma-separated elements of all headers with this name} */
    List<String> elements(String name) {
        return values(name).stream()
                .flatMap(value -> Arrays.stream(value.split(",", -1)))
                .map(String::strip)
                .filter(element -> !element.isEmpty())
                .toList();
    }

    /**
     * Reads the first line and headers of one message from byte chunks of any size. Until they are complete, it stores
     * only the raw bytes.
     */
    static final class Reader {

        /** The lines read so far, each terminated by a bare line feed. */
        private final StringBuilder text = new StringBuilder();

        private int size;
        private boolean isAfterCarriageReturn;

        /** {@return the head, or null if more bytes are needed} Consumes no bytes beyond the end of the head. */
        @Nullable
        HttpHead read(ByteBuffer bytes) throws BadInputException {
            while (bytes.hasRemaining()) {
                char character = (char) (bytes.get() & 0xff);
                validateCharacter(character);
                isAfterCarriageReturn = character == '\r';
                if (isAfterCarriageReturn || (character == '\n' && text.isEmpty())) {
                    continue;
                } else if (character == '\n' && text.charAt(text.length() - 1) == '\n') {
                    return parse();
                }
                text.append(character);
            }
            return null;
        }

        private void validateCharacter(char character) throws BadInputException {
            boolean isControl = (character < ' ' && character != '\t' && character != '\r' && character != '\n')
                    || character == 0x7f;
            if (++size > Limits.MAX_HEAD_BYTES) {
                throw new BadInputException(
                        Cause.TOO_LARGE, "its headers have more than " + Limits.MAX_HEAD_BYTES + " bytes");
            } else if (isControl || (isAfterCarriageReturn && character != '\n')) {
                throw BadInputException.malformed("it does not speak HTTP");
            }
        }

        private HttpHead parse() throws BadInputException {
            List<String> lines = text.toString().lines().toList();
            List<String> headers = lines.subList(1, lines.size());
            if (!headers.stream().allMatch(header -> HEADER_NAME.matcher(header).lookingAt())) {
                throw BadInputException.malformed("each header must begin with a name and a colon, without whitespace");
            }
            return new HttpHead(lines.get(0), headers);
        }
    }
}
