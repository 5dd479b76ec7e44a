package io.coordination.durable.internal;

import io.coordination.durable.LogEntry;
import org.jspecify.annotations.Nullable;

/**
 * The messages after one position of a log, up to another, of which a listener wants none.
 *
 * @param lastKey the key of the message at {@code to}, which shows whether a failover has replaced it; null if the gap is
 *     empty and that message was not read
 */
public record Gap(long from, long to, @Nullable String lastKey) {

    /** Returns the empty gap after a message. */
    public static Gap after(LogEntry entry) {
        return new Gap(entry.position(), entry.position(), entry.key());
    }

    public long length() {
        return to - from;
    }

    /** Whether a cursor at this position may move to the end of the gap. */
    public boolean includes(long position) {
        return from <= position && position <= to;
    }

    /** A key that is unknown matches any other. */
    public boolean endsAt(long position, @Nullable String key) {
        return position == to && (lastKey == null || key == null || lastKey.equals(key));
    }
}
