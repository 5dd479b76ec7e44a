package io.coordination.jdbc.internal.connection;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import org.hibernate.engine.spi.SessionImplementor;
import org.jspecify.annotations.Nullable;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ReflectionUtils;

/**
 * A Hibernate session that keeps its connection between transactions, as with open-in-view. It is cleared after each
 * transaction, and serves no other if a listener has changed its settings or enabled a filter.
 */
public record KeptSession(
        EntityManagerFactory factory, EntityManager entityManager, SessionImplementor session, List<Object> settings)
        implements KeptConnection {

    /** Only this method applies the manager's properties and its initializer. */
    private static final @Nullable Method CREATE_ENTITY_MANAGER =
            ReflectionUtils.findMethod(JpaTransactionManager.class, "createEntityManagerForTransaction");

    /** Returns null unless the manager uses Hibernate, and the calling thread has no entity manager. */
    public static @Nullable KeptConnection open(PlatformTransactionManager manager) {
        EntityManagerFactory factory =
                manager instanceof JpaTransactionManager jpa ? jpa.getEntityManagerFactory() : null;
        if (factory == null
                || CREATE_ENTITY_MANAGER == null
                || TransactionSynchronizationManager.hasResource(factory)) {
            return null;
        }
        ReflectionUtils.makeAccessible(CREATE_ENTITY_MANAGER);
        EntityManager entityManager =
                (EntityManager) Objects.requireNonNull(ReflectionUtils.invokeMethod(CREATE_ENTITY_MANAGER, manager));
        if (entityManager.getDelegate() instanceof SessionImplementor session) {
            return new KeptSession(factory, entityManager, session, settingsOf(session));
        }
        EntityManagerFactoryUtils.closeEntityManager(entityManager);
        return null;
    }

    private static List<Object> settingsOf(SessionImplementor session) {
        return Arrays.asList(
                new HashMap<>(session.getProperties()),
                session.getHibernateFlushMode(),
                session.getCacheMode(),
                session.isDefaultReadOnly(),
                session.getJdbcBatchSize());
    }

    @Override
    public void bind() {
        TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(entityManager));
    }

    @Override
    public boolean unbind() {
        if (TransactionSynchronizationManager.unbindResourceIfPossible(factory) == null || !entityManager.isOpen()) {
            return false;
        }
        entityManager.clear();
        return settings.equals(settingsOf(session))
                && !session.getLoadQueryInfluencers().hasEnabledFilters()
                && !session.getLoadQueryInfluencers().hasEnabledFetchProfiles();
    }

    @Override
    public void close() {
        EntityManagerFactoryUtils.closeEntityManager(entityManager);
    }
}
