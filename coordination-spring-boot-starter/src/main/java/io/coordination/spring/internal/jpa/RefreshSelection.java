package io.coordination.spring.internal.jpa;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionImplementor;
import org.jspecify.annotations.Nullable;

/**
 * The entities and collections of a session that are re-read for one lock. If they exceed the limit, entities whose id
 * equals the lock key take priority, then those with such an attribute, then the most recently loaded.
 */
final class RefreshSelection {

    private final SessionImplementor session;
    private final int limit;
    final List<LoadedEntity> entities = new ArrayList<>();

    /** The entities that need no read, because their transaction has locked their rows. */
    final List<Object> currentEntities = new ArrayList<>();

    private int rowCount;
    private boolean isComplete = true;

    RefreshSelection(SessionImplementor session, Map.Entry<Object, EntityEntry>[] entries, String key, int limit) {
        this.session = session;
        this.limit = limit;
        List<Map.Entry<Object, EntityEntry>> withKeyAttribute = new ArrayList<>();
        List<Map.Entry<Object, EntityEntry>> others = new ArrayList<>();
        for (int i = entries.length - 1; i >= 0; i--) {
            EntityEntry entry = entries[i].getValue();
            if (isLockKey(entry.getId(), key)) {
                add(entries[i].getKey(), entry);
            } else {
                (hasKeyAttribute(entry, key) ? withKeyAttribute : others).add(entries[i]);
            }
        }
        addUpToLimit(withKeyAttribute);
        addUpToLimit(others);
    }

    /** Compares only simple values, because {@code toString} of others is application code and might load entities. */
    private static boolean isLockKey(@Nullable Object value, String key) {
        return (value instanceof Number || value instanceof String || value instanceof UUID)
                && value.toString().equals(key);
    }

    private static boolean hasKeyAttribute(EntityEntry entry, String key) {
        Object[] values = entry.getLoadedState();
        for (int i = 0; values != null && i < values.length; i++) {
            if (isLockKey(values[i], key)) {
                return true;
            }
        }
        return false;
    }

    private void addUpToLimit(List<Map.Entry<Object, EntityEntry>> candidates) {
        for (int i = 0; i < candidates.size() && (isComplete || rowCount < limit); i++) {
            add(candidates.get(i).getKey(), candidates.get(i).getValue());
        }
    }

    private void add(Object instance, EntityEntry entry) {
        LoadedEntity entity =
                LoadedEntity.canBeStale(session, instance, entry) ? new LoadedEntity(session, instance, entry) : null;
        if (entity == null || !entity.needsReload()) {
            if (LoadedEntity.hasDatabaseLock(entry)) {
                currentEntities.add(instance);
            }
        } else if (tryReserveRows(1)) {
            entity.skipCollections(collection -> !tryReserveRows(Math.max(1, collection.size())));
            entities.add(entity);
        }
    }

    private boolean tryReserveRows(int additionalRows) {
        if (rowCount + additionalRows > limit) {
            isComplete = false;
            return false;
        }
        rowCount += additionalRows;
        return true;
    }

    int rowCount() {
        return rowCount;
    }

    boolean isComplete() {
        return isComplete;
    }
}
