package io.coordination.durable.internal;

import io.coordination.work.internal.Headers;
import java.util.Map;

/**
 * Records the key of a message in the headers of its dead letter. Only the listener can compute a key, and an operator
 * may look at the dead letter on an instance without that listener.
 */
public final class MessageKeys {

    /** The name of the header. */
    public static final String HEADER = Headers.OWN_PREFIX + "key";

    private static final int MAX_CODE_POINTS = 255;

    private MessageKeys() {}

    /** @throws IllegalArgumentException if the headers are full, or the key is not valid Unicode */
    public static Headers addTo(Headers headers, String key) {
        int length = Math.min(MAX_CODE_POINTS, key.codePointCount(0, key.length()));
        return headers.withOptional(Map.of(HEADER, key.substring(0, key.offsetByCodePoints(0, length))));
    }
}
