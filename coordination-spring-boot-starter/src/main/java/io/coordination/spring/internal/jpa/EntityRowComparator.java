package io.coordination.spring.internal.jpa;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.hibernate.CacheMode;
import org.hibernate.Filter;
import org.hibernate.FlushMode;
import org.hibernate.Hibernate;
import org.hibernate.LockMode;
import org.hibernate.SessionFactory;
import org.hibernate.bytecode.enhance.spi.LazyPropertyInitializer;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.CollectionEntry;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.BasicType;
import org.jspecify.annotations.Nullable;

/**
 * Loads copies of a session's entities into a temporary session on the same connection, using one statement per type
 * and per collection attribute.
 */
final class EntityRowComparator implements AutoCloseable {

    private final SessionImplementor session;
    private final Connection connection;
    private final int batchSize;
    private SessionImplementor copySession;

    EntityRowComparator(SessionImplementor session, Connection connection, int batchSize) {
        this.session = session;
        this.connection = connection;
        this.batchSize = batchSize;
        this.copySession = openCopySession(session, connection, batchSize);
    }

    /** Discards the copies, because a session must not be used after a failure. */
    void reset() {
        copySession.close();
        copySession = openCopySession(session, connection, batchSize);
    }

    private static SessionImplementor openCopySession(
            SessionImplementor session, Connection connection, int batchSize) {
        // Use the public types, because the return types of their SPI counterparts differ between versions
        SessionFactory factory = session.getFactory();
        SessionImplementor copySession = (SessionImplementor) factory.withOptions()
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
                .forEach(name -> copyFilter(session.getEnabledFilter(name), copySession));
        return copySession;
    }

    private static void copyFilter(Filter original, SessionImplementor copySession) {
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
                entity.markMissing();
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

    /**
     * Whether an update or delete of the entity would overwrite a change that it has not seen. Returns false if the row
     * is missing, because Hibernate reports that itself.
     */
    boolean hasRowChanged(EntityEntry entry, Object entity) {
        EntityPersister persister = entry.getPersister();
        Object[] loaded = entry.getLoadedState();
        if (loaded == null) {
            return false;
        }
        Object copy = loadLatest(entry);
        if (copy == null) {
            return hasHiddenRowChanged(entry, entity);
        }
        Object[] stored = persister.getValues(copy);
        EntityEntry copyEntry = copySession.getPersistenceContextInternal().getEntry(copy);
        return IntStream.range(0, loaded.length)
                .filter(i -> LoadedEntity.isUpdatable(persister, i) && EntityAttributes.isLoaded(loaded[i]))
                .anyMatch(i -> !isStillStored(persister, i, loaded[i], storedValue(copyEntry, copy, stored, i)));
    }

    /** Ignores what the copy's own listeners have changed, and fetches a lazy attribute. */
    private @Nullable Object storedValue(EntityEntry copyEntry, Object copy, Object[] values, int attribute) {
        Object value = copyEntry.getLoadedState() == null
                ? values[attribute]
                : copyEntry.getLoadedState()[attribute];
        EntityPersister persister = copyEntry.getPersister();
        return value == LazyPropertyInitializer.UNFETCHED_PROPERTY
                        && !persister.getPropertyTypes()[attribute].isCollectionType()
                ? ((LazyPropertyInitializer) persister)
                        .initializeLazyProperty(persister.getPropertyNames()[attribute], copy, copySession)
                : value;
    }

    /** A restriction such as {@code @SQLRestriction} hides a row from a load, but not from a snapshot or an update. */
    private boolean hasHiddenRowChanged(EntityEntry entry, Object entity) {
        EntityPersister persister = entry.getPersister();
        Object[] stored = persister.getDatabaseSnapshot(entry.getId(), copySession);
        int[] modified =
                stored == null ? null : persister.findModified(stored, entry.getLoadedState(), entity, session);
        return modified != null
                && Arrays.stream(modified)
                        .anyMatch(i -> !(persister.getPropertyTypes()[i] instanceof BasicType<?>)
                                || !isStillStored(
                                        persister, i, entry.getLoadedState()[i], Objects.requireNonNull(stored)[i]));
    }

    private boolean isStillStored(
            EntityPersister persister, int attribute, @Nullable Object known, @Nullable Object stored) {
        return EntityAttributes.isStillStored(
                persister.getPropertyTypes()[attribute], known, stored, session.getFactory());
    }

    /** Whether the collection's table differs from what the session has last loaded or written. */
    @SuppressWarnings("removal") // The mapping model that will replace the type cannot create a collection
    boolean hasCollectionChanged(EntityEntry owner, PersistentCollection<?> collection, CollectionEntry entry) {
        Object ownerCopy = loadLatest(owner);
        if (ownerCopy == null) {
            return false;
        }
        CollectionPersister persister = Objects.requireNonNull(entry.getLoadedPersister());
        Object value = persister.getCollectionType().getCollection(entry.getLoadedKey(), copySession, ownerCopy, false);
        PersistentCollection<?> copy = value instanceof PersistentCollection<?> wrapper
                ? wrapper
                : copySession.getPersistenceContextInternal().getCollectionHolder(value);
        copy.forceInitialization();
        return !CollectionElements.of(copy, persister)
                .hasSameRows(CollectionElements.ofSnapshot(collection, persister));
    }

    /**
     * On MariaDB and MySQL, only a locking read sees past the transaction's snapshot. PostgreSQL itself refuses to
     * write a row that is newer than the snapshot.
     */
    private @Nullable Object loadLatest(EntityEntry entry) {
        EntityPersister persister = entry.getPersister();
        LockMode lockMode = SessionConnections.isMySql(session) ? LockMode.PESSIMISTIC_WRITE : LockMode.NONE;
        // Copy the id, because it may contain entities and becomes the id of the loaded entity
        Object id =
                persister.getIdentifierType().replace(entry.getId(), null, copySession, null, new IdentityHashMap<>());
        return Hibernate.unproxy(persister.load(id, null, lockMode, copySession));
    }

    @Override
    public void close() {
        copySession.close();
    }
}
