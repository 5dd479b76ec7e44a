package io.coordination.causal;

import java.time.Duration;
import java.util.Objects;

/**
 * Limits of messages, over all topics.
 *
 * @param window the most messages of one process that others have not handled
 * @param unhandledBytes the most bytes of payloads of this process that others have not handled; as many are kept of each other
 *     process, to repeat them
 * @param bufferedBytes the most bytes of payloads that have come and were not handled; further messages are asked for later
 * @param patience how long others wait for a process that is silent, or handles nothing, before they go on without it
 */
public record MessageSettings(int window, long unhandledBytes, long bufferedBytes, Duration patience) {

    public static final int SMALLEST_WINDOW = 4;

    public static final int LARGEST_WINDOW = 1 << 20;

    /** The most bytes of one payload. */
    public static final int LARGEST_PAYLOAD = SyncMessage.LARGEST_PAYLOAD;

    /** So many times more may be published by handlers, and kept for a process that stands still. */
    static final int RESERVE = 16;

    private static final MessageSettings DEFAULTS =
            new MessageSettings(1_024, 16 << 20, 16 << 20, Duration.ofSeconds(30));

    public MessageSettings {
        if (window < SMALLEST_WINDOW || window > LARGEST_WINDOW) {
            throw new IllegalArgumentException(
                    "window is from " + SMALLEST_WINDOW + " to " + LARGEST_WINDOW + ", but was " + window + ".");
        }
        requireRoom(unhandledBytes, "unhandledBytes");
        requireRoom(bufferedBytes, "bufferedBytes");
        if (Objects.requireNonNull(patience, "patience").compareTo(Duration.ofSeconds(1)) < 0) {
            throw new IllegalArgumentException("patience is at least 1 s, but was " + patience + ".");
        }
    }

    /** {@return the defaults: 1,024 messages, 16 MiB each, 30 s} */
    public static MessageSettings defaults() {
        return DEFAULTS;
    }

    public MessageSettings withWindow(int value) {
        return new MessageSettings(value, unhandledBytes, bufferedBytes, patience);
    }

    public MessageSettings withUnhandledBytes(long value) {
        return new MessageSettings(window, value, bufferedBytes, patience);
    }

    public MessageSettings withBufferedBytes(long value) {
        return new MessageSettings(window, unhandledBytes, value, patience);
    }

    public MessageSettings withPatience(Duration value) {
        return new MessageSettings(window, unhandledBytes, bufferedBytes, value);
    }

    private static void requireRoom(long bytes, String name) {
        if (bytes < LARGEST_PAYLOAD) {
            throw new IllegalArgumentException(
                    name + " is at least " + LARGEST_PAYLOAD + ", the most of one message, but was " + bytes + ".");
        }
    }
}
