package io.coordination.jdbc.internal.transaction;

import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.util.Map;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.hibernate.FlushMode;
import org.hibernate.HibernateException;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.resource.transaction.spi.TransactionObserver;
import org.jspecify.annotations.Nullable;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The Hibernate session that commits a transaction. Its commit flushes first, and so runs application code. */
public final class HibernateTransaction implements TransactionObserver {

    private final SessionImplementor session;
    private @Nullable Runnable afterFlush;

    private HibernateTransaction(SessionImplementor session) {
        this.session = session;
    }

    /** Finds the session whose transaction has just begun. Returns null if there is none, as with JTA. */
    static @Nullable HibernateTransaction find(Predicate<Object> belongsToOuterTransaction) {
        for (Object resource :
                TransactionSynchronizationManager.getResourceMap().values()) {
            EntityManager entityManager = EntityManagers.of(resource);
            if (entityManager != null
                    && entityManager.getDelegate() instanceof SessionImplementor session
                    && !session.getTransactionCoordinator()
                            .getTransactionCoordinatorBuilder()
                            .isJta()
                    && session.isTransactionInProgress()
                    && !belongsToOuterTransaction.test(session)) {
                return new HibernateTransaction(session);
            }
        }
        return null;
    }

    /**
     * Spring treats this type as a failed flush, and reports a rollback. For other types, it reports an unknown status.
     */
    static RuntimeException toRollbackCause(RuntimeException reason) {
        return new HibernateException(reason.getMessage(), reason);
    }

    /** Finds a session that keeps its connection between transactions, as with open-in-view. Returns null if there is none. */
    static @Nullable HibernateTransaction findEnded(DataSource dataSource) {
        for (Map.Entry<Object, Object> resource :
                TransactionSynchronizationManager.getResourceMap().entrySet()) {
            EntityManager entityManager = EntityManagers.of(resource.getValue());
            if (entityManager != null
                    && resource.getKey() instanceof EntityManagerFactoryInfo factory
                    && dataSource.equals(factory.getDataSource())
                    && entityManager.getDelegate() instanceof SessionImplementor session) {
                HibernateTransaction last = new HibernateTransaction(session);
                if (last.isConnected() && !last.isInProgress()) {
                    return last;
                }
            }
        }
        return null;
    }

    Connection connection() {
        return session.getJdbcCoordinator().getLogicalConnection().getPhysicalConnection();
    }

    boolean hasOpenResult() {
        return session.getJdbcCoordinator()
                .getLogicalConnection()
                .getResourceRegistry()
                .hasRegisteredResources();
    }

    boolean hasSession(Object other) {
        return session == other;
    }

    boolean isHeldBy(Object resource) {
        EntityManager entityManager = EntityManagers.of(resource);
        return entityManager != null && hasSession(entityManager.getDelegate());
    }

    boolean isInProgress() {
        return session.isTransactionInProgress();
    }

    boolean isConnected() {
        return session.getJdbcCoordinator().getLogicalConnection().isPhysicallyConnected();
    }

    boolean mayHaveChanges() {
        return isBusy(session) || session.isDirty();
    }

    /** Returns false if the application flushes by hand, or if an entity listener is running. */
    boolean mayFlush() {
        return session.getHibernateFlushMode() != FlushMode.MANUAL && !isBusy(session);
    }

    /** Whether Hibernate is calling an entity listener, and so must not be re-entered. */
    public static boolean isBusy(SessionImplementor session) {
        PersistenceContext context = session.getPersistenceContextInternal();
        return context.isFlushing() || context.getCascadeLevel() > 0 || !context.isLoadFinished();
    }

    /** Runs the action after everything that Hibernate does before it sends the commit. */
    void afterFlush(Runnable action) {
        afterFlush = action;
        session.getTransactionCoordinator().addObserver(this);
    }

    /** The session may outlive the transaction. */
    void stopObserving() {
        if (afterFlush != null) {
            afterFlush = null;
            session.getTransactionCoordinator().removeObserver(this);
        }
    }

    @Override
    public void afterBegin() {}

    @Override
    public void beforeCompletion() {
        if (afterFlush != null) {
            afterFlush.run();
        }
    }

    @Override
    public void afterCompletion(boolean successful, boolean delayed) {
        // In case an earlier listener of the manager throws, and stopObserving is not called
        afterFlush = () -> {};
    }
}
