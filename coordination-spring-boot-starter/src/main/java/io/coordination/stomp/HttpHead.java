package io.coordination.stomp;

import io.coordination.channel.Cause;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The first line and the headers of an HTTP message (RFC 9112). Do not keep it: many short headers take far more memory than their bytes.
 *
 * @param headers each with a valid name, and a colon directly after it
 */
record HttpHead(String firstLine, List<String> headers) {

    static final String TOKEN = "[-!#$%&'*+.^_`|~0-9A-Za-z]+";

    private static final Pattern NAME = Pattern.compile(TOKEN + ":");

    /** {@return the value of each header with this name} */
    List<String> values(String name) {
        String prefix = name + ":";
        return headers.stream()
                .filter(header -> header.regionMatches(true, 0, prefix, 0, prefix.length()))
                .map(header -> header.substring(prefix.length()).strip())
                .toList();
    }

    /** {@return the value of this header; empty if it is missing or repeated} */
    String single(String name) {
        List<String> values = values(name);
        return values.size() == 1 ? values.get(0) : "";
    }

    /** {@return the comma-separated elements of all headers with this name, without empty ones} */
    List<String> elements(String name) {
        return values(name).stream()
                .flatMap(value -> Arrays.stream(value.split(",", -1)))
                .map(String::strip)
                .filter(element -> !element.isEmpty())
                .toList();
    }

    /** Reads one head from bytes in pieces of any size. Until the head is complete, it keeps only the bytes. */
    static final class Reader {

        /** The lines so far, each ended by a line feed alone. */
        private final StringBuilder text = new StringBuilder();

        private int size;
        private boolean isAfterReturn;

        /** {@return the head, or null if these bytes end before it does} Takes no byte after its end. */
        @Nullable
        HttpHead read(ByteBuffer bytes) throws BadInputException {
            while (bytes.hasRemaining()) {
                char next = (char) (bytes.get() & 0xff);
                check(next);
                isAfterReturn = next == '\r';
                if (isAfterReturn || (next == '\n' && text.isEmpty())) {
                    continue;
                } else if (next == '\n' && text.charAt(text.length() - 1) == '\n') {
                    return parse();
                }
                text.append(next);
            }
            return null;
        }

        private void check(char next) throws BadInputException {
            boolean isControl = (next < ' ' && next != '\t' && next != '\r' && next != '\n') || next == 0x7f;
            if (++size > Limits.HEAD_BYTES) {
                throw new BadInputException(
                        Cause.TOO_LARGE, "its headers have more than " + Limits.HEAD_BYTES + " bytes");
            } else if (isControl || (isAfterReturn && next != '\n')) {
                throw BadInputException.malformed("it does not speak HTTP");
            }
        }

        private HttpHead parse() throws BadInputException {
            List<String> lines = text.toString().lines().toList();
            List<String> headers = lines.subList(1, lines.size());
            if (!headers.stream().allMatch(header -> NAME.matcher(header).lookingAt())) {
                throw BadInputException.malformed("each header must begin with a name and a colon, without blanks");
            }
            return new HttpHead(lines.get(0), headers);
        }
    }
}
