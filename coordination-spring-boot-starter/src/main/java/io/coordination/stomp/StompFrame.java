package io.coordination.stomp;

import io.coordination.channel.Body;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A STOMP frame.
 *
 * @param headers the unescaped names and values, in order; if a header is repeated, the first value wins
 */
record StompFrame(StompCommand command, Map<String, String> headers, Body body) {

    static final Body EMPTY_BODY = Body.of(new byte[0]);

    static StompFrame of(StompCommand command) {
        return new StompFrame(command, Map.of(), EMPTY_BODY);
    }

    StompFrame with(String name, String value) {
        Map<String, String> copy = new LinkedHashMap<>(headers);
        copy.put(name, value);
        return new StompFrame(command, copy, body);
    }

    StompFrame with(String name, long value) {
        return with(name, Long.toString(value));
    }

    StompFrame with(Body newBody) {
        return new StompFrame(command, headers, newBody);
    }

    StompFrame withText(String text) {
        return with(Body.of(text.getBytes(StandardCharsets.UTF_8)));
    }

    String text() {
        return new String(body.bytes(), StandardCharsets.UTF_8);
    }

    Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    String requiredHeader(String header) throws BadInputException {
        String value = header(header)
                .orElseThrow(() ->
                        BadInputException.malformed("A " + command + " frame must have the header " + header + "."));
        if (value.isEmpty() || value.length() > Limits.MAX_NAME_LENGTH) {
            throw BadInputException.malformed("The header " + header + " of a " + command + " frame must have 1 to "
                    + Limits.MAX_NAME_LENGTH + " characters, but had " + value.length() + ".");
        }
        return value;
    }

    long numberHeader(String header) throws BadInputException {
        String value = requiredHeader(header);
        try {
            return Long.parseLong(value);
        } catch (NumberFormatException e) {
            throw BadInputException.malformed("The header " + header + " of a " + command + " frame is not a number.");
        }
    }

    long positiveNumberHeader(String header) throws BadInputException {
        long number = numberHeader(header);
        if (number < 1) {
            throw BadInputException.malformed(
                    "The header " + header + " of a " + command + " frame must be at least 1, but was " + number + ".");
        }
        return number;
    }
}
