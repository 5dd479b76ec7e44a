package io.coordination.spring.fresh;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.Hibernate;
import org.hibernate.LockMode;
import org.hibernate.bytecode.spi.BytecodeEnhancementMetadata;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.engine.spi.Status;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.Type;

/** An entity that a session loaded before the lock was acquired, together with its loaded collections. */
final class LoadedEntity {

    private enum RowStatus {
        SAME,
        DIFFERENT,
        DELETED
    }

    private final SessionImplementor session;
    private final PersistenceContext context;
    private final Object instance;
    private final EntityEntry entry;
    private final Type[] types;
    private final Object[] values;
    private final List<LoadedCollection> collections = new ArrayList<>();
    private final boolean isChanged;
    private RowStatus rowStatus = RowStatus.SAME;

    /**
     * Returns false for entities that are new, removed, locked, not yet loaded, known to be deleted, shared between
     * sessions, or represented as maps, as in Envers.
     */
    static boolean canBeStale(SessionImplementor session, Object instance, EntityEntry entry) {
        EntityPersister persister = entry.getPersister();
        return (entry.getStatus() == Status.MANAGED || entry.getStatus() == Status.READ_ONLY)
                && entry.isExistsInDatabase()
                && (!hasDatabaseLock(entry) || persister.hasCollections())
                && !persister.canUseReferenceCacheEntries()
                && persister.getMappedClass() != Map.class
                && Hibernate.isInitialized(instance)
                && session.getPersistenceContextInternal().getEntity(entry.getEntityKey()) == instance;
    }

    /**
     * Whether the transaction has written or locked the row, in which case the entity may even be newer than the
     * transaction's snapshot.
     */
    private static boolean hasDatabaseLock(EntityEntry entry) {
        return entry.getLockMode().greaterThan(LockMode.OPTIMISTIC_FORCE_INCREMENT);
    }

    LoadedEntity(SessionImplementor session, Object instance, EntityEntry entry) {
        this.session = session;
        this.context = session.getPersistenceContextInternal();
        this.instance = instance;
        this.entry = entry;
        this.types = persister().getPropertyTypes();
        this.values = persister().getValues(instance);
        EntityAttributes.forEachCollection(types, values, (type, collection) -> {
            if (LoadedCollection.canBeStale(context, collection, instance)) {
                collections.add(new LoadedCollection(session, type, collection));
            }
        });
        // The version also protects the collections that the entity owns, so reloading it would hide a conflict on them
        this.isChanged = IntStream.range(0, types.length).anyMatch(i -> isUpdatable(i) && isDifferentFromLoaded(i))
                || (persister().isVersioned()
                        && collections.stream().anyMatch(LoadedCollection::isChangedOnOwningSide));
    }

    /**
     * Returns false for the inverse side of a one-to-one association and for columns that are not updatable. A flush
     * does not change their loaded state.
     */
    private boolean isUpdatable(int attribute) {
        return persister().getPropertyUpdateability()[attribute]
                || types[attribute].isCollectionType()
                || types[attribute].isComponentType();
    }

    private boolean isDifferentFromLoaded(int attribute) {
        return !EntityAttributes.isSame(
                types[attribute], values[attribute], loadedState(entry, values)[attribute], session.getFactory());
    }

    /**
     * Returns the loaded state, or the given values for a read-only entity, for which Hibernate keeps no loaded state.
     */
    private static Object[] loadedState(EntityEntry entry, Object[] values) {
        Object[] loaded = entry.getLoadedState();
        return loaded == null ? values : loaded;
    }

    boolean needsReload() {
        return !hasDatabaseLock(entry) || !collections.isEmpty();
    }

    EntityPersister persister() {
        return entry.getPersister();
    }

    Object id() {
        return entry.getId();
    }

    /** Returns the mutable list, so that the caller can remove collections that should not be re-read. */
    List<LoadedCollection> collections() {
        return collections;
    }

    void compareWith(EntityEntry copyEntry, Object copy) {
        Object[] current = loadedState(copyEntry, copyEntry.getPersister().getValues(copy));
        if (copyEntry.getPersister() != persister()) {
            rowStatus = RowStatus.DELETED;
        } else if (!EntityAttributes.areSameExceptCollections(
                types, loadedState(entry, values), current, session.getFactory())) {
            rowStatus = RowStatus.DIFFERENT;
        }
    }

    void markDeleted() {
        rowStatus = RowStatus.DELETED;
    }

    /** Describes the entity and its collections, if they have unflushed changes. */
    Stream<String> describePendingChanges() {
        Stream<String> changedCollections = collections.stream()
                .filter(LoadedCollection::isChanged)
                .map(collection -> "The collection " + collection.role());
        return isChanged && !hasDatabaseLock(entry)
                ? Stream.concat(Stream.of("An entity of type " + entry.getEntityName()), changedCollections)
                : changedCollections;
    }

    /** Same as {@link #describePendingChanges}, but only if the row has changed too. */
    Stream<String> describeConflictingChanges() {
        return rowStatus == RowStatus.SAME ? Stream.empty() : describePendingChanges();
    }

    void update() {
        // An optimistic lock must still fail on commit
        if (isChanged || entry.getLockMode().greaterThan(LockMode.READ)) {
            return;
        }
        if (rowStatus == RowStatus.DELETED) {
            // Without the holder, find() queries the database. The entry is kept so that the flush fails as usual if
            // the application modifies the entity; changes to a detached entity would be lost silently.
            context.removeEntityHolder(entry.getEntityKey());
        } else if (rowStatus == RowStatus.DIFFERENT) {
            int[] attributesSetByApplication = IntStream.range(0, types.length)
                    .filter(this::isDifferentFromLoaded)
                    .toArray();
            reload();
            Arrays.stream(attributesSetByApplication).forEach(i -> persister().setValue(instance, i, values[i]));
            keepEqualValues();
        }
    }

    /** Reloads the row into the same object. Its collections are preserved, because the session still tracks them. */
    private void reload() {
        EntityKey key = entry.getEntityKey();
        Object proxy = context.getProxy(key);
        context.removeEntityHolder(key);
        context.removeEntry(instance);
        try {
            resetLazyAttributes();
            if (persister().load(id(), instance, LockMode.NONE, session) == null) {
                return;
            }
            context.setReadOnly(instance, entry.getStatus() == Status.READ_ONLY);
            if (proxy != null) {
                context.addProxy(key, proxy);
            }
        } finally {
            if (!context.isEntryFor(instance)) {
                restoreEntry();
            }
        }
    }

    private void resetLazyAttributes() {
        BytecodeEnhancementMetadata enhancement = persister().getBytecodeEnhancementMetadata();
        if (enhancement.isEnhancedForLazyLoading()) {
            var interceptor = enhancement.extractInterceptor(instance);
            if (interceptor != null) {
                interceptor.clearInitializedLazyFields();
            }
        }
    }

    /** Restores the entry if the row was deleted after the comparison. */
    private void restoreEntry() {
        context.addEntry(
                instance,
                entry.getStatus(),
                entry.getLoadedState(),
                entry.getRowId(),
                id(),
                entry.getVersion(),
                entry.getLockMode(),
                true,
                persister(),
                false);
    }

    /**
     * Keeps the original embeddables and other mutable values if they are unchanged, because the application may still
     * reference them and use them to modify the entity.
     */
    private void keepEqualValues() {
        Object[] reloaded = persister().getValues(instance);
        for (int i = 0; i < types.length; i++) {
            if (values[i] != reloaded[i]
                    && EntityAttributes.isLoaded(values[i])
                    && (types[i].isComponentType() || types[i].isMutable())
                    && EntityAttributes.isSame(types[i], values[i], reloaded[i], session.getFactory())) {
                persister().setValue(instance, i, values[i]);
            }
        }
    }
}
