package io.coordination.spring.internal.monitoring;

import io.coordination.causal.internal.TypeNames;
import io.coordination.channel.Body;
import io.coordination.durable.internal.MessageKeys;
import io.coordination.spring.internal.monitoring.ApplicationData.Kind;
import io.coordination.work.internal.Headers;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a message, a dead letter or a timer by which an operator recognizes it.
 *
 * @param key null unless a listener with keys has failed to handle the message
 * @param type null if the type of the payload has no name, like a string or a map
 * @param payload null if data is hidden
 * @param headers the application's headers; null if there are none, or if data is hidden
 */
public record MessageContent(
        @ApplicationData @Nullable String key,
        @Nullable String type,
        @ApplicationData(Kind.CONTENT) @Nullable String payload,
        @ApplicationData(Kind.CONTENT) @Nullable String headers) {

    private static final int CONTEXT_BEFORE_MATCH = 64;

    public static MessageContent of(Body payload, Map<String, String> allHeaders) {
        Headers headers = Headers.of(allHeaders).withoutOwn();
        return new MessageContent(
                allHeaders.get(MessageKeys.HEADER),
                TypeNames.in(allHeaders).stream().findFirst().orElse(null),
                new String(payload.bytes(), StandardCharsets.UTF_8),
                headers.isEmpty() ? null : headers.toString());
    }

    /** Shortens the payload and the headers. Each keeps the first occurrence of the text, or else its beginning. */
    public MessageContent excerpt(String around) {
        return new MessageContent(key, type, excerpt(payload, around), excerpt(headers, around));
    }

    private static @Nullable String excerpt(@Nullable String text, String around) {
        if (text == null) {
            return null;
        }
        int match = text.indexOf(around);
        int matchEnd = match < 0 ? 0 : match + around.length();
        int start = matchEnd <= ReportText.MAX_LENGTH ? 0 : Math.max(0, match - CONTEXT_BEFORE_MATCH);
        int end = Math.min(text.length(), Math.max(matchEnd, start + ReportText.MAX_LENGTH));
        return (start > 0 ? "…" : "")
                + text.substring(boundary(text, start), boundary(text, end))
                + (end < text.length() ? "…" : "");
    }

    /** Moves an index out of a surrogate pair. */
    private static int boundary(String text, int index) {
        return index > 0 && index < text.length() && Character.isLowSurrogate(text.charAt(index)) ? index - 1 : index;
    }
}
