package io.coordination.operation;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The ids of finished operations, retained for later dependents. Bounded in size and age, with the oldest evicted
 * first.
 */
final class EndedIds {

    private record Ended(OperationOutcome outcome, long endedAt) {}

    private final Map<String, Ended> ended = new LinkedHashMap<>();
    private final int maxSize;
    private final long retentionNanos;

    EndedIds(int maxSize, long retentionNanos) {
        this.maxSize = maxSize;
        this.retentionNanos = retentionNanos;
    }

    void add(String id, OperationOutcome outcome, long now) {
        ended.remove(id);
        ended.put(id, new Ended(outcome, now));
        evict(now);
    }

    /** Returns the outcome of an operation, or null if it is unknown or no longer retained. */
    @Nullable
    OperationOutcome outcome(String id, long now) {
        Ended found = ended.get(id);
        return found == null || now - found.endedAt() > retentionNanos ? null : found.outcome();
    }

    int size() {
        return ended.size();
    }

    private void evict(long now) {
        Iterator<Ended> oldest = ended.values().iterator();
        while (oldest.hasNext()) {
            if (now - oldest.next().endedAt() <= retentionNanos && ended.size() <= maxSize) {
                return;
            }
            oldest.remove();
        }
    }
}
