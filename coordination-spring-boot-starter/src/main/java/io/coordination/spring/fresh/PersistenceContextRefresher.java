package io.coordination.spring.fresh;

import io.coordination.lock.Lease;
import io.coordination.lock.LockedWorkListener;
import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Finds the entity managers that open-in-view or a transaction has bound to the thread, and re-reads their entities.
 */
final class PersistenceContextRefresher implements LockedWorkListener {

    private final StaleReadWarnings warnings;
    private final @Nullable HibernateSessionRefresher hibernateRefresher;

    PersistenceContextRefresher(StaleReadWarnings warnings, TransactionSnapshotChecker snapshots) {
        this.warnings = warnings;
        this.hibernateRefresher =
                ClassUtils.isPresent("org.hibernate.Session", PersistenceContextRefresher.class.getClassLoader())
                        ? new HibernateSessionRefresher(warnings, snapshots)
                        : null;
    }

    @Override
    public void beforeWork(Lease lease) {
        Map<Object, Object> resources = TransactionSynchronizationManager.getResourceMap();
        if (resources.isEmpty()) {
            return;
        }
        // Iterate over a copy, because entity listeners may bind more resources
        for (Object resource : List.copyOf(resources.values())) {
            EntityManager entityManager = resource instanceof EntityManagerHolder holder ? entityManager(holder) : null;
            if (entityManager == null || !entityManager.isOpen()) {
                continue;
            }
            Object session = entityManager.getDelegate();
            if (hibernateRefresher != null && HibernateSessionRefresher.isSession(session)) {
                refresh(hibernateRefresher, session, lease);
            } else {
                warnings.report(
                        StaleRead.UNSUPPORTED_PROVIDER,
                        lease,
                        session.getClass().getName());
            }
        }
    }

    private void refresh(HibernateSessionRefresher refresher, Object session, Lease lease) {
        try {
            refresher.refresh(session, lease);
        } catch (LinkageError incompatibleVersion) {
            warnings.report(StaleRead.NOT_READABLE, lease, "this version of Hibernate", incompatibleVersion);
        }
    }

    /** Returns null for the holder of a stateless session, which caches nothing. */
    private static @Nullable EntityManager entityManager(EntityManagerHolder holder) {
        try {
            return holder.getEntityManager();
        } catch (IllegalStateException stateless) {
            return null;
        }
    }
}
