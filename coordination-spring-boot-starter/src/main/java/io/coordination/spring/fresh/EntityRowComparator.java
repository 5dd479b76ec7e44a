package io.coordination.spring.fresh;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.hibernate.CacheMode;
import org.hibernate.Filter;
import org.hibernate.FlushMode;
import org.hibernate.Hibernate;
import org.hibernate.SessionFactory;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;

/**
 * Loads copies of a session's entities into a temporary session on the same connection, using one statement per type
 * and per collection attribute.
 */
final class EntityRowComparator implements AutoCloseable {

    private final SessionImplementor copySession;

    EntityRowComparator(SessionImplementor session, Connection connection, int batchSize) {
        // Use the public types, because the return types of their SPI counterparts differ between versions
        SessionFactory factory = session.getFactory();
        copySession = (SessionImplementor) factory.withOptions()
                .connection(connection)
                .autoJoinTransactions(false)
                .flushMode(FlushMode.MANUAL)
                .tenantIdentifier(session.getTenantIdentifierValue())
                .openSession();
        copySession.setCacheMode(CacheMode.IGNORE);
        copySession.setFetchBatchSize(batchSize);
        List.copyOf(copySession.getLoadQueryInfluencers().getEnabledFilterNames())
                .forEach(copySession::disableFilter);
        session.getLoadQueryInfluencers()
                .getEnabledFilterNames()
                .forEach(name -> copyFilter(session.getEnabledFilter(name)));
    }

    private void copyFilter(Filter original) {
        Filter filter = copySession.enableFilter(original.getName());
        for (String name :
                copySession.getFactory().getFilterDefinition(original.getName()).getParameterNames()) {
            Object value = HibernateCompatibility.getFilterParameter(original, name);
            if (value instanceof Collection<?> values) {
                filter.setParameterList(name, values);
            } else if (value != null) {
                filter.setParameter(name, value);
            }
        }
    }

    /**
     * Compares the entities and their collections with the database and records the differences. Does not modify their
     * session.
     */
    void compare(List<LoadedEntity> sameTypeEntities) {
        List<?> copies = HibernateCompatibility.load(
                copySession,
                sameTypeEntities.get(0).persister().getMappedClass(),
                sameTypeEntities.stream().map(LoadedEntity::id).toList());
        Map<String, List<CollectionPair>> byRole = new LinkedHashMap<>();
        for (int i = 0; i < copies.size(); i++) {
            Object copy = Hibernate.unproxy(copies.get(i));
            LoadedEntity entity = sameTypeEntities.get(i);
            if (copy == null) {
                entity.markDeleted();
                continue;
            }
            entity.compareWith(copySession.getPersistenceContextInternal().getEntry(copy), copy);
            for (LoadedCollection collection : entity.collections()) {
                byRole.computeIfAbsent(collection.role(), role -> new ArrayList<>())
                        .add(new CollectionPair(collection, collection.findCounterpart(copySession, copy)));
            }
        }
        byRole.values().forEach(this::compareCollections);
    }

    private record CollectionPair(LoadedCollection original, PersistentCollection<?> copy) {}

    private void compareCollections(List<CollectionPair> sameRolePairs) {
        // The batch must not include collections that the application has not loaded
        PersistenceContext context = copySession.getPersistenceContextInternal();
        context.getBatchFetchQueue().clear();
        for (CollectionPair pair : sameRolePairs) {
            if (!pair.copy().wasInitialized()) {
                context.getBatchFetchQueue()
                        .addBatchLoadableCollection(pair.copy(), context.getCollectionEntry(pair.copy()));
            }
        }
        for (CollectionPair pair : sameRolePairs) {
            pair.copy().forceInitialization();
            pair.original().compareWith(pair.copy());
        }
    }

    @Override
    public void close() {
        copySession.close();
    }
}
