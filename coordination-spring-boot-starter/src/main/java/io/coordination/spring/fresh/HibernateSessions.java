package io.coordination.spring.fresh;

import io.coordination.lock.Lease;
import java.lang.ref.WeakReference;
import java.sql.Connection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import org.hibernate.JDBCException;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.jspecify.annotations.Nullable;

/**
 * Brings the entities of a Hibernate session up to date. It compares them with their rows first, and touches only those that differ.
 *
 * <p>{@code Session.refresh} would not do: it costs a statement for each entity, cascades to changed entities, and detaches collections that the
 * application still refers to.
 */
final class HibernateSessions {

    /** The limits count entities and collection elements. The budget keeps a loop of locks in one growing session linear. */
    private static final int ROWS_PER_LOCK = 1_000;

    private static final int BUDGET_PER_SESSION = 20_000;
    private static final int ROWS_PER_LOCK_BEYOND_BUDGET = 50;

    /** PostgreSQL's code for a statement in a transaction that has failed. */
    private static final String TRANSACTION_ABORTED = "25P02";

    private final StaleReadWarnings warnings;
    private final TransactionSnapshots snapshots;
    private final SessionConnections connections = new SessionConnections();
    private final Map<SessionImplementor, History> histories = Collections.synchronizedMap(new WeakHashMap<>());

    /** Used only by the thread of its session. */
    private static final class History {
        int budget = BUDGET_PER_SESSION;
        boolean isRefreshing;

        /** Weak, as the listeners of a lease may refer to the session. */
        WeakReference<@Nullable Lease> outermost = new WeakReference<>(null);
    }

    HibernateSessions(StaleReadWarnings warnings, TransactionSnapshots snapshots) {
        this.warnings = warnings;
        this.snapshots = snapshots;
    }

    static boolean isSession(Object delegate) {
        return delegate instanceof SessionImplementor;
    }

    void refresh(Object delegate, Lease lease) {
        SessionImplementor session = (SessionImplementor) delegate;
        PersistenceContext context = session.getPersistenceContextInternal();
        History history = histories.computeIfAbsent(session, unused -> new History());
        if (history.isRefreshing
                || context.isFlushing()
                || context.getCascadeLevel() > 0
                || !context.isLoadFinished()) {
            // An entity listener asks for the lock, and Hibernate must not be re-entered
            return;
        }
        Lease outermost = history.outermost.get();
        if (outermost == null || !StaleReadWarnings.isHeld(outermost)) {
            history.outermost = new WeakReference<>(lease);
        }
        history.isRefreshing = true;
        try {
            checkSnapshot(session, lease);
            if (context.getNumberOfManagedEntities() > 0) {
                refresh(session, history, lease);
            }
        } catch (JDBCException failed) {
            // A failed transaction can save nothing, and the locked work may begin a new one
            if (!TRANSACTION_ABORTED.equals(failed.getSQLState())) {
                throw session.getExceptionConverter().convert(failed);
            }
        } finally {
            history.isRefreshing = false;
        }
    }

    private void checkSnapshot(SessionImplementor session, Lease lease) {
        if (!session.getJdbcCoordinator().getLogicalConnection().isPhysicallyConnected()) {
            return;
        }
        if (session.isTransactionInProgress()) {
            Connection connection =
                    session.getJdbcCoordinator().getLogicalConnection().getPhysicalConnection();
            snapshots.check(session.getFactory(), connection, lease);
        } else {
            SessionConnections.endImplicitTransaction(session);
        }
    }

    private void refresh(SessionImplementor session, History history, Lease lease) {
        int limit = Math.max(ROWS_PER_LOCK_BEYOND_BUDGET, Math.min(ROWS_PER_LOCK, history.budget));
        Selection selection = new Selection(session, lease.resource().key(), limit);
        history.budget = Math.max(0, history.budget - selection.rows());
        if (!selection.isComplete()) {
            warnings.report(StaleRead.TOO_MANY, lease, limit);
        }
        List<LoadedEntity> entities = selection.entities();
        if (entities.isEmpty()) {
            return;
        }
        connections.use(session, connection -> {
            try (CurrentRows rows = new CurrentRows(session, connection, entities.size())) {
                selection.byType().forEach(ofOneType -> compare(rows, ofOneType, lease));
            }
            entities.forEach(LoadedEntity::update);
            // Afterwards, as sets ask their elements for hash codes
            entities.forEach(entity -> entity.collections().forEach(LoadedCollection::update));
        });
        // A change under an outer lock is usual, and does harm only if the row has changed too
        boolean isOutermost = history.outermost.get() == lease;
        entities.stream()
                .flatMap(entity -> isOutermost ? entity.pendingChanges() : entity.conflictingChanges())
                .findFirst()
                .ifPresent(changed -> warnings.report(StaleRead.CHANGED, lease, changed));
    }

    private void compare(CurrentRows rows, List<LoadedEntity> ofOneType, Lease lease) {
        try {
            rows.compare(ofOneType);
        } catch (JDBCException failed) {
            throw failed;
        } catch (RuntimeException unusualMapping) {
            // The session is untouched, so the application works as it would without the comparison
            warnings.report(
                    StaleRead.NOT_READABLE, lease, ofOneType.get(0).persister().getEntityName(), unusualMapping);
        }
    }
}
