package io.coordination.operation;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The ids of finished operations, retained for later dependents. Bounded in size and age, with the oldest evicted
 * first.
 */
final class FinishedIdCache {

    private record Entry(OperationOutcome outcome, @Nullable String tenant, long endedAt) {}

    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final int maxSize;
    private final long retentionNanos;

    FinishedIdCache(int maxSize, long retentionNanos) {
        this.maxSize = maxSize;
        this.retentionNanos = retentionNanos;
    }

    void add(String id, OperationOutcome outcome, @Nullable String tenant, long now) {
        entries.remove(id);
        entries.put(id, new Entry(outcome, tenant, now));
        evict(now);
    }

    /** Returns the outcome of an operation, or null if it is unknown or no longer retained. */
    @Nullable
    OperationOutcome outcome(String id, long now) {
        Entry found = entries.get(id);
        return found == null || now - found.endedAt() > retentionNanos ? null : found.outcome();
    }

    @Nullable
    String tenant(String id) {
        Entry found = entries.get(id);
        return found == null ? null : found.tenant();
    }

    int size() {
        return entries.size();
    }

    private void evict(long now) {
        Iterator<Entry> iterator = entries.values().iterator();
        while (iterator.hasNext()) {
            if (now - iterator.next().endedAt() <= retentionNanos && entries.size() <= maxSize) {
                return;
            }
            iterator.remove();
        }
    }
}
