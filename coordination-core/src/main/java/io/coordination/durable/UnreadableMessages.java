package io.coordination.durable;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides how long one listener on one instance leaves a message that it cannot read to other instances. A pure state
 * machine. Thread-safe.
 *
 * <p>A message times out together with all that were in the log when it was first tried. Otherwise, each of several
 * messages that wait behind each other would take a whole timeout.
 */
final class UnreadableMessages {

    private static final Duration MIN_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    /** A message that has not been tried for this long was handled by another instance. */
    private static final long FORGET_AFTER_NANOS = Duration.ofMinutes(5).toNanos();

    /** The time within which an instance learns of the messages that are in the log. */
    private static final long HEAD_DELAY_NANOS = Duration.ofSeconds(5).toNanos();

    /** Further messages begin to wait once there is room, or time out together with an earlier one. */
    private static final int MAX_MESSAGES = 10_000;

    /**
     * The decision to wait.
     *
     * @param pause the time until this instance tries again
     * @param isNew whether this is the first try
     */
    record Wait(Duration pause, boolean isNew) {}

    /** @param head the last position of the log at the first try */
    private record Tries(long firstAt, long lastAt, long head) {}

    private final long timeoutNanos;

    /** Ordered by the time of the last try. */
    private final Map<Long, Tries> triesByPosition = new LinkedHashMap<>();

    private long head;
    private long timedOutUpTo;

    UnreadableMessages(Duration timeout) {
        this.timeoutNanos = TimeUnit.NANOSECONDS.convert(timeout);
    }

    void onHead(long position) {
        synchronized (triesByPosition) {
            head = Math.max(head, position);
        }
    }

    /** Records that a message could not be read. Returns null if it has timed out, and must become a dead letter. */
    @Nullable
    Wait onFailure(long position, long now) {
        synchronized (triesByPosition) {
            forgetHandled(now);
            Tries previous = triesByPosition.remove(position);
            long firstAt = previous == null ? now : previous.firstAt();
            long waited = now - firstAt;
            long knownHead = previous == null || waited < HEAD_DELAY_NANOS ? Math.max(head, position) : previous.head();
            if (waited >= timeoutNanos) {
                timedOutUpTo = Math.max(timedOutUpTo, knownHead);
            }
            if (position <= timedOutUpTo) {
                return null;
            }
            if (triesByPosition.size() == MAX_MESSAGES) {
                return new Wait(MAX_PAUSE, false);
            }
            triesByPosition.put(position, new Tries(firstAt, now, knownHead));
            long pause = Math.clamp(waited / 2, MIN_PAUSE.toNanos(), MAX_PAUSE.toNanos());
            return new Wait(Duration.ofNanos(pause), previous == null);
        }
    }

    private void forgetHandled(long now) {
        Iterator<Tries> oldestFirst = triesByPosition.values().iterator();
        while (oldestFirst.hasNext() && now - oldestFirst.next().lastAt() > FORGET_AFTER_NANOS) {
            oldestFirst.remove();
        }
    }
}
