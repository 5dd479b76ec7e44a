package io.coordination.durable.internal;

import io.coordination.durable.LogEntry;
import org.jspecify.annotations.Nullable;

/**
 * The messages after one position of a log, up to another, that need no more work of a listener.
 *
 * @param lastKey the key of the message at {@code to}, which shows whether a failover has replaced it; null if the gap
 *     is empty and that message was not read
 */
public record Gap(long from, long to, @Nullable String lastKey) {

    /** Returns the empty gap after a message. */
    public static Gap after(LogEntry entry) {
        return new Gap(entry.position(), entry.position(), entry.key());
    }

    /** Returns the empty gap with which this one ends. */
    public Gap end() {
        return new Gap(to, to, lastKey);
    }

    /** Whether a cursor at this position may move to the end of the gap. */
    public boolean includes(long position) {
        return from <= position && position <= to;
    }

    /** Whether the entry lies before the end of the gap, or is the message with which the gap ends. */
    public boolean covers(LogEntry entry) {
        return entry.position() < to || entry.position() == to && (lastKey == null || lastKey.equals(entry.key()));
    }
}
