package io.coordination.stomp;

import io.coordination.runtime.LogText;
import java.nio.charset.StandardCharsets;

/** Sanitizes text received from other processes for use in logs, errors and close frames. */
final class TextSanitizer {

    /** A close frame has at most 125 bytes, two of which are the code. */
    private static final int MAX_CLOSE_REASON_BYTES = 123;

    private TextSanitizer() {}

    /** {@return the text, truncated and safe to log, for use as the reason passed to a listener} */
    static String sanitizeReason(String text) {
        return LogText.of(truncate(text, Limits.MAX_REASON_LENGTH));
    }

    /** Truncates the text to the given length without splitting a surrogate pair. */
    static String truncate(String text, int maxLength) {
        if (text.length() <= maxLength) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(maxLength - 1)) ? maxLength - 1 : maxLength;
        return text.substring(0, end);
    }

    static String describeFailure(Throwable failure) {
        String message = failure.getMessage();
        return message == null || message.isBlank() ? failure.getClass().getSimpleName() : sanitizeReason(message);
    }

    /** Truncates the reason to fit into a close frame. */
    static String toCloseReason(String reason) {
        String truncated = truncate(LogText.of(reason), MAX_CLOSE_REASON_BYTES);
        while (truncated.getBytes(StandardCharsets.UTF_8).length > MAX_CLOSE_REASON_BYTES) {
            truncated = truncate(truncated, truncated.length() - 1);
        }
        return truncated;
    }
}
