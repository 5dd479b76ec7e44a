package io.coordination.spring.internal.jpa;

import io.coordination.jdbc.internal.transaction.HibernateTransaction;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.spring.internal.jpa.UnverifiedEntities.Mark;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Predicate;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.CollectionEntry;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.AbstractCollectionEvent;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.LoadEvent;
import org.hibernate.event.spi.LoadEventListener;
import org.hibernate.event.spi.PersistContext;
import org.hibernate.event.spi.PersistEvent;
import org.hibernate.event.spi.PersistEventListener;
import org.hibernate.event.spi.PreCollectionRemoveEvent;
import org.hibernate.event.spi.PreCollectionRemoveEventListener;
import org.hibernate.event.spi.PreCollectionUpdateEvent;
import org.hibernate.event.spi.PreCollectionUpdateEventListener;
import org.hibernate.event.spi.PreDeleteEvent;
import org.hibernate.event.spi.PreDeleteEventListener;
import org.hibernate.event.spi.PreUpdateEvent;
import org.hibernate.event.spi.PreUpdateEventListener;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;
import org.springframework.orm.ObjectOptimisticLockingFailureException;

/**
 * Handles the {@link UnverifiedEntities} when they are next used. A {@code find} reads such an entity again. A write
 * compares it with its row first, and fails if that row has changed since the entity was loaded.
 */
final class StaleWriteGuard
        implements LoadEventListener,
                PersistEventListener,
                PreUpdateEventListener,
                PreDeleteEventListener,
                PreCollectionUpdateEventListener,
                PreCollectionRemoveEventListener {

    private static final Set<Object> GUARDED_FACTORIES = Collections.newSetFromMap(new WeakHashMap<>());

    private StaleWriteGuard() {}

    /** Adds the listeners on first use, so that applications without locks around entities do not pay for them. */
    @SuppressWarnings("unchecked") // generic arrays for varargs
    static void addTo(SessionFactoryImplementor factory) {
        synchronized (GUARDED_FACTORIES) {
            if (GUARDED_FACTORIES.add(factory)) {
                EventListenerRegistry registry =
                        factory.getServiceRegistry().requireService(EventListenerRegistry.class);
                StaleWriteGuard guard = new StaleWriteGuard();
                registry.prependListeners(EventType.LOAD, guard);
                registry.prependListeners(EventType.PERSIST, guard);
                registry.prependListeners(EventType.PRE_UPDATE, guard);
                registry.prependListeners(EventType.PRE_DELETE, guard);
                registry.prependListeners(EventType.PRE_COLLECTION_UPDATE, guard);
                registry.prependListeners(EventType.PRE_COLLECTION_REMOVE, guard);
            }
        }
    }

    /** Returns the session of an event if it has unverified entities, and otherwise null. */
    private static @Nullable SessionImplementor affectedSession(Object event) {
        Object session = HibernateCompatibility.sessionOf(event);
        UnverifiedEntities unverified = UnverifiedEntities.find(session);
        return unverified == null || unverified.isEmpty() || unverified.isReading()
                ? null
                : (SessionImplementor) session;
    }

    // ---- reads

    @Override
    public void onLoad(LoadEvent event, LoadType type) {
        SessionImplementor session = type == GET ? affectedSession(event) : null;
        if (session != null && event.getEntityClassName() != null && !HibernateTransaction.isBusy(session)) {
            readAgain(
                    session,
                    session.getFactory().getMappingMetamodel().findEntityDescriptor(event.getEntityClassName()),
                    event.getEntityId());
        }
    }

    /** A new entity may have the id of one that the previous holder has deleted. */
    @Override
    public void onPersist(PersistEvent event) {
        SessionImplementor session = affectedSession(event);
        Object entity = event.getObject();
        EntityPersister persister =
                session == null || session.getPersistenceContextInternal().isEntryFor(entity)
                        ? null
                        : session.getFactory().getMappingMetamodel().findEntityDescriptor(entity.getClass());
        if (session == null || persister == null) {
            return;
        }
        EntityKey key = toKey(session, persister, persister.getIdentifier(entity, session));
        Mark mark = key == null
                ? null
                : UnverifiedEntities.of(session)
                        .get(session.getPersistenceContextInternal().getEntity(key));
        if (mark != null && mark.staleness() == Staleness.MISSING) {
            session.getPersistenceContextInternal().removeEntityHolder(key);
        }
    }

    @Override
    public void onPersist(PersistEvent event, PersistContext alreadyPersisted) {
        onPersist(event);
    }

    private static @Nullable EntityKey toKey(
            SessionImplementor session, @Nullable EntityPersister type, @Nullable Object id) {
        return type != null && type.getIdentifierType().getReturnedClass().isInstance(id)
                ? session.generateEntityKey(id, type)
                : null;
    }

    /** A row that was hidden when the lock was acquired may be visible now, for example once the tenant is set. */
    private static void readAgain(SessionImplementor session, @Nullable EntityPersister type, Object id) {
        UnverifiedEntities unverified = UnverifiedEntities.of(session);
        EntityKey key = toKey(session, type, id);
        Object instance =
                key == null ? null : session.getPersistenceContextInternal().getEntity(key);
        Mark mark = unverified.get(instance);
        if (instance == null || mark == null || !mark.mayReadAgain()) {
            return;
        }
        EntityEntry entry = session.getPersistenceContextInternal().getEntry(instance);
        if (!LoadedEntity.canBeStale(session, instance, entry)) {
            return;
        }
        LoadedEntity entity = new LoadedEntity(session, instance, entry);
        EntityReader.reread(session, List.of(entity), connection -> {});
        Staleness staleness = entity.staleness();
        if (staleness == null && !SessionConnections.mayReadSnapshot(session)) {
            unverified.remove(instance);
            return;
        }
        unverified.put(
                instance,
                new Mark(Objects.requireNonNullElse(staleness, mark.staleness()), false, mark.isRowChecked()));
        if (staleness == Staleness.MISSING) {
            // Without the holder, find() queries the database. The entry is kept so that a change fails at the flush.
            // A change of a detached entity would be lost silently.
            session.getPersistenceContextInternal().removeEntityHolder(key);
        }
    }

    // ---- writes

    @Override
    public boolean onPreUpdate(PreUpdateEvent event) {
        checkRow(affectedSession(event), event.getEntity());
        return false;
    }

    @Override
    public boolean onPreDelete(PreDeleteEvent event) {
        checkRow(affectedSession(event), event.getEntity());
        return false;
    }

    private static void checkRow(@Nullable SessionImplementor session, @Nullable Object entity) {
        Mark mark = session == null ? null : UnverifiedEntities.of(session).get(entity);
        if (session == null || entity == null || mark == null || mark.isRowChecked()) {
            return;
        }
        EntityEntry entry = session.getPersistenceContextInternal().getEntry(entity);
        check(session, entry, mark, "Its row", comparator -> comparator.hasRowChanged(entry, entity));
        UnverifiedEntities.of(session).put(entity, new Mark(mark.staleness(), false, true));
    }

    @Override
    public void onPreUpdateCollection(PreCollectionUpdateEvent event) {
        checkCollection(event);
    }

    @Override
    public void onPreRemoveCollection(PreCollectionRemoveEvent event) {
        checkCollection(event);
    }

    /** Only collections with a table of their own can overwrite elements. Those of a one-to-many are entities. */
    private static void checkCollection(AbstractCollectionEvent event) {
        SessionImplementor session = affectedSession(event);
        PersistentCollection<?> collection = event.getCollection();
        Object owner = event.getAffectedOwnerOrNull();
        Mark mark = session == null ? null : UnverifiedEntities.of(session).get(owner);
        if (session == null || mark == null || collection == null || !collection.wasInitialized()) {
            return;
        }
        CollectionEntry entry = session.getPersistenceContextInternal().getCollectionEntry(collection);
        if (entry != null
                && entry.getLoadedPersister() != null
                && !entry.getLoadedPersister().isInverse()
                && !entry.getLoadedPersister().isOneToMany()) {
            EntityEntry ownerEntry = session.getPersistenceContextInternal().getEntry(owner);
            check(
                    session,
                    ownerEntry,
                    mark,
                    "Its collection " + entry.getLoadedPersister().getRole(),
                    comparator -> comparator.hasCollectionChanged(ownerEntry, collection, entry));
        }
    }

    private static void check(
            SessionImplementor session,
            EntityEntry entry,
            Mark mark,
            String part,
            Predicate<EntityRowComparator> hasChanged) {
        UnverifiedEntities unverified = UnverifiedEntities.of(session);
        unverified.whileReading(() -> {
            RuntimeException cause = null;
            try (EntityRowComparator comparator =
                    new EntityRowComparator(session, SessionConnections.connectionOf(session), 1)) {
                if (!hasChanged.test(comparator)) {
                    return;
                }
            } catch (RuntimeException failure) {
                cause = failure;
            }
            RuntimeException refusal = new ObjectOptimisticLockingFailureException(
                    entry.getEntityName(),
                    entry.getId(),
                    "An entity of type " + entry.getEntityName() + " is not written. " + part
                            + (cause == null ? " has changed since it was loaded." : " could not be checked.")
                            + " It was loaded before the lock " + unverified.lockName()
                            + " was acquired, and could not be made current because " + mark.staleness().reason + ". "
                            + mark.staleness().remedy + ", or repeat the request.",
                    cause);
            ThreadTransaction transaction = ThreadTransaction.current();
            throw transaction == null ? refusal : transaction.toFlushFailure(refusal);
        });
    }
}
