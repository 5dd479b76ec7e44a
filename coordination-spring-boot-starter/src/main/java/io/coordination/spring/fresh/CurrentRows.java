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
final class CurrentRows implements AutoCloseable {

    private final SessionImplementor copies;

    CurrentRows(SessionImplementor session, Connection connection, int batchSize) {
        // Use the public types, because the return types of their SPI counterparts differ between versions
        SessionFactory factory = session.getFactory();
        copies = (SessionImplementor) factory.withOptions()
                .connection(connection)
                .autoJoinTransactions(false)
                .flushMode(FlushMode.MANUAL)
                .tenantIdentifier(session.getTenantIdentifierValue())
                .openSession();
        copies.setCacheMode(CacheMode.IGNORE);
        copies.setFetchBatchSize(batchSize);
        List.copyOf(copies.getLoadQueryInfluencers().getEnabledFilterNames()).forEach(copies::disableFilter);
        session.getLoadQueryInfluencers()
                .getEnabledFilterNames()
                .forEach(name -> enable(session.getEnabledFilter(name)));
    }

    private void enable(Filter original) {
        Filter filter = copies.enableFilter(original.getName());
        for (String name :
                copies.getFactory().getFilterDefinition(original.getName()).getParameterNames()) {
            Object value = HibernateVersions.parameter(original, name);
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
    void compare(List<LoadedEntity> ofOneType) {
        List<?> found = HibernateVersions.load(
                copies,
                ofOneType.get(0).persister().getMappedClass(),
                ofOneType.stream().map(LoadedEntity::id).toList());
        Map<String, List<Pair>> byRole = new LinkedHashMap<>();
        for (int i = 0; i < found.size(); i++) {
            Object copy = Hibernate.unproxy(found.get(i));
            LoadedEntity entity = ofOneType.get(i);
            if (copy == null) {
                entity.foundNoRow();
                continue;
            }
            entity.compareWith(copies.getPersistenceContextInternal().getEntry(copy), copy);
            for (LoadedCollection collection : entity.collections()) {
                byRole.computeIfAbsent(collection.role(), role -> new ArrayList<>())
                        .add(new Pair(collection, collection.counterpartIn(copies, copy)));
            }
        }
        byRole.values().forEach(this::compareCollections);
    }

    private record Pair(LoadedCollection original, PersistentCollection<?> copy) {}

    private void compareCollections(List<Pair> ofOneRole) {
        // The batch must not include collections that the application has not loaded
        PersistenceContext context = copies.getPersistenceContextInternal();
        context.getBatchFetchQueue().clear();
        for (Pair pair : ofOneRole) {
            if (!pair.copy().wasInitialized()) {
                context.getBatchFetchQueue()
                        .addBatchLoadableCollection(pair.copy(), context.getCollectionEntry(pair.copy()));
            }
        }
        for (Pair pair : ofOneRole) {
            pair.copy().forceInitialization();
            pair.original().compareWith(pair.copy());
        }
    }

    @Override
    public void close() {
        copies.close();
    }
}
