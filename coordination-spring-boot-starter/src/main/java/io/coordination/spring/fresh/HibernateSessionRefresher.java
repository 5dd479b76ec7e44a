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
 * Brings the entities of a Hibernate session up to date. Entities are first compared with their rows, and only those
 * that differ are modified.
 *
 * <p>{@code Session.refresh} is not suitable: it runs one statement per entity, cascades to modified entities, and
 * detaches collections that the application still references.
 */
final class HibernateSessionRefresher {

    /**
     * The limits count entities and collection elements. The budget keeps the cost linear when locks are acquired in a
     * loop within one growing session.
     */
    private static final int MAX_ROWS_PER_LOCK = 1_000;

    private static final int ROW_BUDGET_PER_SESSION = 20_000;
    private static final int MAX_ROWS_PER_LOCK_OVER_BUDGET = 50;

    /** PostgreSQL's SQL state for a statement in an aborted transaction. */
    private static final String TRANSACTION_ABORTED = "25P02";

    private final StaleReadWarnings warnings;
    private final TransactionSnapshotChecker snapshots;
    private final SessionConnections connections = new SessionConnections();
    private final Map<SessionImplementor, SessionState> sessionStates =
            Collections.synchronizedMap(new WeakHashMap<>());

    /** Accessed only by the session's thread. */
    private static final class SessionState {
        int remainingRowBudget = ROW_BUDGET_PER_SESSION;
        boolean isRefreshing;

        /** A weak reference, because the listeners of a lease may reference the session. */
        WeakReference<@Nullable Lease> outermostLease = new WeakReference<>(null);
    }

    HibernateSessionRefresher(StaleReadWarnings warnings, TransactionSnapshotChecker snapshots) {
        this.warnings = warnings;
        this.snapshots = snapshots;
    }

    static boolean isSession(Object delegate) {
        return delegate instanceof SessionImplementor;
    }

    void refresh(Object delegate, Lease lease) {
        SessionImplementor session = (SessionImplementor) delegate;
        PersistenceContext context = session.getPersistenceContextInternal();
        SessionState state = sessionStates.computeIfAbsent(session, unused -> new SessionState());
        if (state.isRefreshing || context.isFlushing() || context.getCascadeLevel() > 0 || !context.isLoadFinished()) {
            // An entity listener is acquiring the lock, and Hibernate must not be re-entered
            return;
        }
        Lease outermostLease = state.outermostLease.get();
        if (outermostLease == null || !StaleReadWarnings.isHeld(outermostLease)) {
            state.outermostLease = new WeakReference<>(lease);
        }
        state.isRefreshing = true;
        try {
            checkSnapshot(session, lease);
            if (context.getNumberOfManagedEntities() > 0) {
                refresh(session, state, lease);
            }
        } catch (JDBCException failure) {
            // An aborted transaction cannot save stale data, and the code under the lock may begin a new transaction
            if (!TRANSACTION_ABORTED.equals(failure.getSQLState())) {
                throw session.getExceptionConverter().convert(failure);
            }
        } finally {
            state.isRefreshing = false;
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

    private void refresh(SessionImplementor session, SessionState state, Lease lease) {
        int limit = Math.max(MAX_ROWS_PER_LOCK_OVER_BUDGET, Math.min(MAX_ROWS_PER_LOCK, state.remainingRowBudget));
        RefreshSelection selection =
                new RefreshSelection(session, lease.resource().key(), limit);
        state.remainingRowBudget = Math.max(0, state.remainingRowBudget - selection.rowCount());
        if (!selection.isComplete()) {
            warnings.report(StaleRead.TOO_MANY_ENTITIES, lease, limit);
        }
        List<LoadedEntity> entities = selection.entities();
        if (entities.isEmpty()) {
            return;
        }
        connections.withConnection(session, connection -> {
            try (EntityRowComparator comparator = new EntityRowComparator(session, connection, entities.size())) {
                selection.groupByType().forEach(sameTypeEntities -> compare(comparator, sameTypeEntities, lease));
            }
            entities.forEach(LoadedEntity::update);
            // Update collections last, because sets depend on the hash codes of their elements
            entities.forEach(entity -> entity.collections().forEach(LoadedCollection::update));
        });
        // Changes made under an outer lock are normal, and harmful only if the row has changed too
        boolean isOutermost = state.outermostLease.get() == lease;
        entities.stream()
                .flatMap(entity -> isOutermost ? entity.describePendingChanges() : entity.describeConflictingChanges())
                .findFirst()
                .ifPresent(description -> warnings.report(StaleRead.CHANGED, lease, description));
    }

    private void compare(EntityRowComparator comparator, List<LoadedEntity> sameTypeEntities, Lease lease) {
        try {
            comparator.compare(sameTypeEntities);
        } catch (JDBCException failure) {
            throw failure;
        } catch (RuntimeException mappingFailure) {
            // The session is unmodified, so the application behaves as it would without the comparison
            warnings.report(
                    StaleRead.NOT_READABLE,
                    lease,
                    sameTypeEntities.get(0).persister().getEntityName(),
                    mappingFailure);
        }
    }
}
