package io.coordination.spring.internal.jpa;

import io.coordination.lock.Lease;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.WeakHashMap;
import org.hibernate.SessionEventListener;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionImplementor;
import org.jspecify.annotations.Nullable;

/**
 * The entities of one session that were loaded before its latest lock, and have not been made current since. Used only
 * by the session's thread.
 *
 * <p>It is a listener only so that the session keeps it alive. The entities refer to the session, so a global map must
 * not.
 */
final class UnverifiedEntities implements SessionEventListener {

    private static final long serialVersionUID = 1L;

    /**
     * The limits count entities and collection elements. The budget keeps the cost linear when locks are acquired in a
     * loop within one growing session.
     */
    private static final int MAX_ROWS_PER_LOCK = 1_000;

    private static final int ROW_BUDGET_PER_SESSION = 20_000;
    private static final int MAX_ROWS_PER_LOCK_OVER_BUDGET = 50;

    private static final Map<Object, WeakReference<UnverifiedEntities>> BY_SESSION =
            Collections.synchronizedMap(new WeakHashMap<>());

    /** @param isRowChecked whether the row has been compared for a write, which leaves only the collections to check */
    record Mark(Staleness staleness, boolean mayReadAgain, boolean isRowChecked) {}

    private final transient IdentityHashMap<Object, Mark> marks = new IdentityHashMap<>();
    private String lockName = "";
    private int remainingRowBudget = ROW_BUDGET_PER_SESSION;
    private boolean isReading;

    static UnverifiedEntities of(SessionImplementor session) {
        UnverifiedEntities known = find(session);
        if (known != null) {
            return known;
        }
        UnverifiedEntities created = new UnverifiedEntities();
        session.addEventListeners(created);
        BY_SESSION.put(session, new WeakReference<>(created));

        return created;
    }

    static @Nullable UnverifiedEntities find(Object session) {
        WeakReference<UnverifiedEntities> reference = BY_SESSION.get(session);
        return reference == null ? null : reference.get();
    }

    void markAll(Map.Entry<Object, EntityEntry>[] entries, Lease lease, Staleness staleness) {
        lockName = lease.resource().name();
        marks.clear();
        Mark mark = new Mark(staleness, true, false);
        for (Map.Entry<Object, EntityEntry> entry : entries) {
            if (LoadedEntity.isLoadedFromRow(entry.getValue())) {
                marks.put(entry.getKey(), mark);
            }
        }
    }

    /** @param staleness null if the entity is current */
    void update(Object entity, @Nullable Staleness staleness) {
        if (staleness == null) {
            remove(entity);
        } else {
            put(entity, new Mark(staleness, staleness.isWorthAnotherRead(), false));
        }
    }

    void put(Object entity, Mark mark) {
        marks.put(entity, mark);
    }

    void remove(Object entity) {
        marks.remove(entity);
    }

    @Nullable
    Mark get(@Nullable Object entity) {
        return marks.get(entity);
    }

    boolean isEmpty() {
        return marks.isEmpty();
    }

    String lockName() {
        return lockName;
    }

    int rowLimit() {
        return Math.max(MAX_ROWS_PER_LOCK_OVER_BUDGET, Math.min(MAX_ROWS_PER_LOCK, remainingRowBudget));
    }

    void spendRows(int rows) {
        remainingRowBudget = Math.max(0, remainingRowBudget - rows);
    }

    /** Whether the starter is reading entities, in which case their listeners must not cause further reads. */
    boolean isReading() {
        return isReading;
    }

    void whileReading(Runnable read) {
        boolean wasReading = isReading;
        isReading = true;
        try {
            read.run();
        } finally {
            isReading = wasReading;
        }
    }
}
