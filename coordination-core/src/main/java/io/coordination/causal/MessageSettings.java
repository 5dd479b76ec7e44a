package io.coordination.causal;

import io.coordination.runtime.LogText;
import io.coordination.runtime.internal.Bounds;
import java.time.Duration;
import java.util.Objects;

/**
 * Limits for messages, across all topics.
 *
 * @param window the maximum number of a process's messages that other processes have not yet handled
 * @param unhandledBytes the maximum payload bytes from this process that other processes have not yet handled; the same
 *     amount is retained for each other process, for retransmission
 * @param bufferedBytes the maximum payload bytes that were received but not yet handled; further messages are requested
 *     later
 * @param patience how long to wait for a process that is unreachable or makes no progress before continuing without it
 */
public record MessageSettings(int window, long unhandledBytes, long bufferedBytes, Duration patience) {

    public static final int SMALLEST_WINDOW = 4;

    public static final int LARGEST_WINDOW = 1 << 20;

    /** The maximum size of a payload, in bytes. */
    public static final int LARGEST_PAYLOAD = SyncMessage.MAX_PAYLOAD_BYTES;

    /**
     * The factor by which the limits may be exceeded for messages published by handlers and messages retained for a
     * stalled process.
     */
    static final int RESERVE_FACTOR = 16;

    private static final MessageSettings DEFAULTS =
            new MessageSettings(1_024, 16 << 20, 16 << 20, Duration.ofSeconds(30));

    public MessageSettings {
        Bounds.requireBetween("window", window, SMALLEST_WINDOW, LARGEST_WINDOW);
        requireAtLeastOnePayload(unhandledBytes, "unhandledBytes");
        requireAtLeastOnePayload(bufferedBytes, "bufferedBytes");
        if (Objects.requireNonNull(patience, "patience").compareTo(Duration.ofSeconds(1)) < 0) {
            throw new IllegalArgumentException("patience must be at least 1 s, but was " + LogText.of(patience) + ".");
        }
    }

    /** {@return the defaults: a window of 1,024 messages, 16 MiB for each byte limit, and a timeout of 30 s} */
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

    private static void requireAtLeastOnePayload(long bytes, String name) {
        if (bytes < LARGEST_PAYLOAD) {
            throw new IllegalArgumentException(name + " must be at least " + LARGEST_PAYLOAD
                    + ", the maximum size of a message, but was " + bytes + ".");
        }
    }
}
