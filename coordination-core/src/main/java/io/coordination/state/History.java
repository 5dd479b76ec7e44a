package io.coordination.state;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;

/**
 * The most recent requests of one state machine, in a ring buffer that grows up to its limit. Only one thread may add
 * at a time; any thread may read without locking.
 */
final class History<S> {

    private final int limit;
    private volatile AtomicReferenceArray<TransitionRecord<S>> ring = new AtomicReferenceArray<>(1);
    private int next;

    History(int limit) {
        this.limit = limit;
    }

    void add(TransitionRecord<S> entry) {
        if (next == limit) {
            next = 0;
        } else if (next == ring.length()) {
            grow();
        }
        ring.setRelease(next++, entry);
    }

    private void grow() {
        AtomicReferenceArray<TransitionRecord<S>> larger = new AtomicReferenceArray<>((int) Math.min(limit, 2L * next));
        for (int i = 0; i < next; i++) {
            larger.setPlain(i, ring.get(i));
        }
        ring = larger;
    }

    /** Returns the entries oldest first, without gaps. */
    List<TransitionRecord<S>> read() {
        AtomicReferenceArray<TransitionRecord<S>> snapshot = ring;
        List<TransitionRecord<S>> entries = IntStream.range(0, snapshot.length())
                .mapToObj(snapshot::get)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparingLong(TransitionRecord::number))
                .toList();
        // Entries after a gap were added during this call
        int end = 0;
        while (end < entries.size()
                && entries.get(end).number() == entries.get(0).number() + end) {
            end++;
        }
        return entries.subList(0, end);
    }
}
