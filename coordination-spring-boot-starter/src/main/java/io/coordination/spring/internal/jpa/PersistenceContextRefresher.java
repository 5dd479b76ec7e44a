package io.coordination.spring.internal.jpa;

import io.coordination.jdbc.internal.transaction.EntityManagers;
import io.coordination.lock.Lease;
import io.coordination.lock.LockedWorkListener;
import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Finds the entity managers that open-in-view or a transaction has bound to the thread, and re-reads their entities.
 */
public final class PersistenceContextRefresher implements LockedWorkListener {

    private final StaleReadWarnings warnings;
    private final @Nullable HibernateSessionRefresher hibernateRefresher;

    public PersistenceContextRefresher(
            StaleReadWarnings warnings, TransactionSnapshotChecker snapshots, Consumer<Connection> beforeRead) {
        this.warnings = warnings;
        this.hibernateRefresher =
                ClassUtils.isPresent("org.hibernate.Session", PersistenceContextRefresher.class.getClassLoader())
                        ? new HibernateSessionRefresher(warnings, snapshots, beforeRead)
                        : null;
    }

    @Override
    public void beforeWork(Lease lease) {
        for (Object session : sessions()) {
            if (hibernateRefresher != null && HibernateSessionRefresher.isSession(session)) {
                try {
                    hibernateRefresher.refresh(session, lease);
                } catch (LinkageError incompatibleVersion) {
                    warnings.report(StaleRead.NOT_READABLE, lease, "this version of Hibernate", incompatibleVersion);
                }
            } else {
                warnings.report(
                        StaleRead.UNSUPPORTED_PROVIDER,
                        lease,
                        session.getClass().getName());
            }
        }
    }

    /** Returns a copy, because entity listeners may bind more resources. */
    static List<Object> sessions() {
        Map<Object, Object> resources = TransactionSynchronizationManager.getResourceMap();
        return resources.isEmpty()
                ? List.of()
                : resources.values().stream()
                        .map(EntityManagers::of)
                        .filter(Objects::nonNull)
                        .map(EntityManager::getDelegate)
                        .toList();
    }
}
