package io.coordination.durable.internal;

import io.coordination.durable.LogEntry;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A part of the log that the scanner has read for a listener that runs once. Its polls skip the unwanted messages.
 *
 * @param from the position after which the part begins
 * @param wanted the keys of the messages that the listener may want, by position
 * @param tail the gap with which the part ends. It begins after the last wanted message, or after the last save
 */
public record Scan(long from, NavigableMap<Long, String> wanted, Gap tail) {

    public static final Scan NONE = emptyAt(0);

    private static final int MAX_WANTED = 256;

    public static Scan emptyAt(long position) {
        return new Scan(position, Collections.emptyNavigableMap(), new Gap(position, position, null));
    }

    /** Whether the scanner must wait until the listener's cursor has passed some of the wanted messages. */
    public boolean isFull() {
        return wanted.size() == MAX_WANTED;
    }

    /** Returns false for a message that a poll must leave to the scanner, which reads it once for all listeners. */
    public boolean isForPoll(LogEntry entry) {
        return entry.position() <= tail.to() || tail.lastKey() == null || isFull();
    }

    /** Returns the keys of the wanted messages between a cursor and the last message. */
    public List<String> keysAfter(long cursor) {
        return List.copyOf(wanted.subMap(Math.min(cursor, tail.to()), false, tail.to(), false)
                .values());
    }

    /** Adds a page. Returns null if messages were deleted, or replaced in a failover. */
    public @Nullable Scan extend(List<LogEntry> page, Predicate<LogEntry> wants) {
        NavigableMap<Long, String> found = new TreeMap<>(wanted);
        Gap gap = tail;
        for (LogEntry entry : page) {
            if (tail.covers(entry) || found.size() == MAX_WANTED) {
                continue;
            }
            if (entry.position() != gap.to() + 1) {
                return null;
            }
            if (wants.test(entry)) {
                found.put(entry.position(), entry.key());
                gap = Gap.after(entry);
            } else {
                gap = new Gap(gap.from(), entry.position(), entry.key());
            }
        }
        return new Scan(from, found, gap);
    }

    /** Drops the messages up to the stored cursor, or all if that does not fit, as after a failed save or a failover. */
    public Scan startingAt(long cursor, long head) {
        NavigableMap<Long, String> rest = new TreeMap<>(wanted.tailMap(cursor, false));
        boolean fits = rest.isEmpty() ? tail.includes(cursor) : from <= cursor && cursor < head;
        return fits ? new Scan(cursor, rest, tail) : emptyAt(cursor);
    }

    public Scan saved() {
        return new Scan(from, wanted, tail.end());
    }
}
