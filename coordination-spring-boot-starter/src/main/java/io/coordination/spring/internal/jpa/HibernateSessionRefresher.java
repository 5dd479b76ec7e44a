package io.coordination.spring.internal.jpa;

import io.coordination.jdbc.internal.transaction.HibernateTransaction;
import io.coordination.lock.Lease;
import java.sql.Connection;
import java.util.Map;
import java.util.function.Consumer;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionImplementor;

/**
 * Brings the entities of a Hibernate session up to date when a lock is acquired. Each entity first counts as
 * {@linkplain UnverifiedEntities unverified}, and stops to do so when it has been made current. So whatever prevents
 * that, the {@link StaleWriteGuard} checks the entity when it is written.
 *
 * <p>Entities are first compared with their rows, and only those that differ are modified. {@code Session.refresh} is
 * not suitable: it runs one statement per entity, cascades to modified entities, and detaches collections that the
 * application still references.
 */
record HibernateSessionRefresher(
        StaleReadWarnings warnings, TransactionSnapshotChecker snapshots, Consumer<Connection> beforeRead) {

    static boolean isSession(Object delegate) {
        return delegate instanceof SessionImplementor;
    }

    void refresh(Object delegate, Lease lease) {
        SessionImplementor session = (SessionImplementor) delegate;
        if (session.getPersistenceContextInternal().getNumberOfManagedEntities() == 0) {
            checkSnapshot(session, lease);
            return;
        }
        if (UnverifiedEntities.find(session) == null) {
            StaleWriteGuard.addTo(session.getFactory());
        }
        UnverifiedEntities unverified = UnverifiedEntities.of(session);
        if (unverified.isReading()) {
            // The listener of an entity that is being re-read acquires the lock
            return;
        }
        Map.Entry<Object, EntityEntry>[] entries =
                session.getPersistenceContextInternal().reentrantSafeEntityEntries();
        if (HibernateTransaction.isBusy(session)) {
            unverified.markAll(entries, lease, Staleness.LOCKED_BY_LISTENER);
            return;
        }
        unverified.markAll(entries, lease, Staleness.TOO_MANY_ENTITIES);
        boolean hasOldSnapshot = checkSnapshot(session, lease);
        int limit = unverified.rowLimit();
        RefreshSelection selection =
                new RefreshSelection(session, entries, lease.resource().key(), limit);
        unverified.spendRows(selection.rowCount());
        selection.currentEntities.forEach(unverified::remove);
        if (!selection.isComplete()) {
            warnings.report(StaleRead.TOO_MANY_ENTITIES, lease, limit);
        }
        EntityReader.reread(session, selection.entities, beforeRead);
        for (LoadedEntity entity : selection.entities) {
            Staleness staleness = entity.staleness();
            unverified.update(entity.instance(), staleness == null && hasOldSnapshot ? Staleness.SNAPSHOT : staleness);
            if (staleness == Staleness.NOT_READABLE) {
                warnings.report(
                        StaleRead.NOT_READABLE, lease, entity.persister().getEntityName(), entity.readFailure());
            } else if (staleness == Staleness.CHANGED_BY_BOTH) {
                warnings.report(StaleRead.CHANGED, lease, entity.describeConflict());
            }
        }
    }

    /** Returns whether the session's transaction may read from a snapshot that is older than the lock. */
    private boolean checkSnapshot(SessionImplementor session, Lease lease) {
        if (!session.getJdbcCoordinator().getLogicalConnection().isPhysicallyConnected()
                || HibernateTransaction.isBusy(session)) {
            return false;
        }
        if (!session.isTransactionInProgress()) {
            return !SessionConnections.endImplicitTransaction(session);
        }
        return snapshots.check(session.getFactory(), SessionConnections.connectionOf(session), lease);
    }
}
