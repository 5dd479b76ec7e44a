package io.coordination.spring.fresh;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionImplementor;

/**
 * The entities and collections of a session that are re-read for one lock. If they exceed the limit, entities whose id
 * equals the lock key take priority, followed by the most recently loaded.
 */
final class RefreshSelection {

    private final SessionImplementor session;
    private final int limit;
    private final List<LoadedEntity> entities = new ArrayList<>();
    private int rowCount;
    private boolean isComplete = true;

    RefreshSelection(SessionImplementor session, String key, int limit) {
        this.session = session;
        this.limit = limit;
        Map.Entry<Object, EntityEntry>[] entries =
                session.getPersistenceContextInternal().reentrantSafeEntityEntries();
        List<Map.Entry<Object, EntityEntry>> remainingEntries = new ArrayList<>();
        for (int i = entries.length - 1; i >= 0; i--) {
            if (matchesLockKey(entries[i].getValue().getId(), key)) {
                add(entries[i].getKey(), entries[i].getValue());
            } else {
                remainingEntries.add(entries[i]);
            }
        }
        for (int i = 0; i < remainingEntries.size() && (isComplete || rowCount < limit); i++) {
            add(remainingEntries.get(i).getKey(), remainingEntries.get(i).getValue());
        }
    }

    /**
     * Compares only simple ids, because {@code toString} of a composite id is application code and might load entities.
     */
    private static boolean matchesLockKey(Object id, String key) {
        return (id instanceof Number || id instanceof String || id instanceof UUID)
                && id.toString().equals(key);
    }

    private void add(Object instance, EntityEntry entry) {
        if (!LoadedEntity.canBeStale(session, instance, entry)) {
            return;
        }
        LoadedEntity entity = new LoadedEntity(session, instance, entry);
        if (entity.needsReload() && tryReserveRows(1)) {
            entity.collections().removeIf(collection -> !tryReserveRows(Math.max(1, collection.size())));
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

    List<LoadedEntity> entities() {
        return entities;
    }

    Collection<List<LoadedEntity>> groupByType() {
        return entities.stream()
                .collect(Collectors.groupingBy(LoadedEntity::persister, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    int rowCount() {
        return rowCount;
    }

    boolean isComplete() {
        return isComplete;
    }
}
