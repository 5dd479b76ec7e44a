package io.coordination.spring.internal.jpa;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.hibernate.Hibernate;
import org.hibernate.LockMode;
import org.hibernate.bytecode.spi.BytecodeEnhancementMetadata;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SelfDirtinessTracker;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.engine.spi.Status;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.CollectionType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/** An entity that a session loaded before the lock was acquired, together with its loaded collections. */
final class LoadedEntity {

    private enum RowStatus {
        SAME,
        DIFFERENT,
        MISSING,
        NOT_READABLE
    }

    private final SessionImplementor session;
    private final PersistenceContext context;
    private final Object instance;
    private final EntityEntry entry;
    private final Type[] types;
    private final Object[] values;
    private final List<LoadedCollection> collections = new ArrayList<>();

    private RowStatus rowStatus = RowStatus.SAME;
    private boolean hasSkippedCollections;
    private @Nullable String conflictingAttribute;
    private @Nullable Exception readFailure;

    /** Returns false for entities that are new or removed. */
    static boolean isLoadedFromRow(EntityEntry entry) {
        return (entry.getStatus() == Status.MANAGED || entry.getStatus() == Status.READ_ONLY)
                && entry.isExistsInDatabase();
    }

    /**
     * Returns false for entities that are new, removed, locked, not yet loaded, known to be deleted, shared between
     * sessions, or represented as maps, as in Envers.
     */
    static boolean canBeStale(SessionImplementor session, Object instance, EntityEntry entry) {
        EntityPersister persister = entry.getPersister();
        return isLoadedFromRow(entry)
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
    static boolean hasDatabaseLock(EntityEntry entry) {
        return entry.getLockMode().greaterThan(LockMode.OPTIMISTIC_FORCE_INCREMENT);
    }

    LoadedEntity(SessionImplementor session, Object instance, EntityEntry entry) {
        this.session = session;
        this.context = session.getPersistenceContextInternal();
        this.instance = instance;
        this.entry = entry;
        this.types = persister().getPropertyTypes();
        this.values = persister().getValues(instance);
        Set<Object> inUse = Collections.newSetFromMap(new IdentityHashMap<>());
        EntityAttributes.forEachCollection(types, values, (type, collection) -> {
            if (inUse.add(collection) && LoadedCollection.canBeStale(context, collection, instance)) {
                collections.add(new LoadedCollection(session, type, collection, false));
            }
        });
        EntityAttributes.forEachCollection(types, loadedState(entry, values), (type, collection) -> {
            if (inUse.add(collection) && LoadedCollection.canBeStale(context, collection, instance)) {
                collections.add(new LoadedCollection(session, type, collection, true));
            }
        });
    }

    /**
     * Returns false for the inverse side of a one-to-one association and for columns that are not updatable. A flush
     * does not change their loaded state.
     */
    static boolean isUpdatable(EntityPersister persister, int attribute) {
        Type type = persister.getPropertyTypes()[attribute];
        return persister.getPropertyUpdateability()[attribute] || type.isCollectionType() || type.isComponentType();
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

    Object instance() {
        return instance;
    }

    List<LoadedCollection> collections() {
        return collections;
    }

    /** Excludes collections from re-reading. */
    void skipCollections(Predicate<LoadedCollection> filter) {
        hasSkippedCollections = collections.removeIf(filter);
    }

    void compareWith(EntityEntry copyEntry, Object copy) {
        Object[] current = loadedState(copyEntry, copyEntry.getPersister().getValues(copy));
        if (copyEntry.getPersister() != persister()) {
            rowStatus = RowStatus.MISSING;
        } else if (!EntityAttributes.areSameExceptCollections(
                types, loadedState(entry, values), current, session.getFactory())) {
            rowStatus = RowStatus.DIFFERENT;
        }
    }

    /** The row was deleted, or a restriction or a policy of the database hides it. */
    void markMissing() {
        rowStatus = RowStatus.MISSING;
    }

    void markNotReadable(@Nullable Exception failure) {
        rowStatus = RowStatus.NOT_READABLE;
        readFailure = failure;
    }

    @Nullable
    Exception readFailure() {
        return readFailure;
    }

    /** Returns why the entity is not current after it has been re-read, or null if it is. */
    @Nullable
    Staleness staleness() {
        if (rowStatus == RowStatus.NOT_READABLE) {
            return Staleness.NOT_READABLE;
        }
        if (rowStatus == RowStatus.MISSING) {
            // A snapshot does not show a row that the transaction has locked if that row is newer
            return hasDatabaseLock(entry) ? Staleness.SNAPSHOT : Staleness.MISSING;
        }
        if (conflictingAttribute != null || collections.stream().anyMatch(LoadedCollection::hasConflict)) {
            return Staleness.CHANGED_BY_BOTH;
        }
        boolean hasArrays = Arrays.stream(types)
                .anyMatch(type -> type instanceof CollectionType collection && collection.isArrayType());
        return hasSkippedCollections || hasArrays ? Staleness.TOO_MANY_ENTITIES : null;
    }

    String describeConflict() {
        return collections.stream()
                .filter(LoadedCollection::hasConflict)
                .findFirst()
                .map(collection -> "The collection " + collection.role())
                .orElse("The attribute " + conflictingAttribute + " of " + entry.getEntityName());
    }

    /** Gives the entity the values of its row, except for the attributes that the application has changed. */
    void update() {
        // An optimistic lock must still fail on commit
        if (rowStatus != RowStatus.DIFFERENT || entry.getLockMode().greaterThan(LockMode.READ)) {
            return;
        }
        int[] changedAttributes = IntStream.range(0, types.length)
                .filter(this::isDifferentFromLoaded)
                .toArray();
        boolean willBeWritten = Arrays.stream(changedAttributes).anyMatch(i -> isUpdatable(persister(), i))
                || collections.stream().anyMatch(LoadedCollection::isChangedOnOwningSide);
        if (!reload()) {
            markMissing();
            return;
        }
        for (int attribute : changedAttributes) {
            persister().setValue(instance, attribute, values[attribute]);
            if (instance instanceof SelfDirtinessTracker tracker) {
                tracker.$$_hibernate_trackChange(persister().getPropertyNames()[attribute]);
            }
            keepIfConflicting(attribute);
        }
        if (willBeWritten && persister().isVersioned()) {
            // With a version, the application has asked for a conflict on any attribute
            keepIfConflicting(
                    persister().getVersionMapping().getVersionAttribute().getStateArrayPosition());
        }
        keepEqualValues();
    }

    /**
     * If another transaction has changed the attribute too, keeps its old loaded value. The entity then stays dirty, and
     * the check of its write finds the difference.
     */
    private void keepIfConflicting(int attribute) {
        Object[] previous = entry.getLoadedState();
        Object[] reloaded = context.getEntry(instance).getLoadedState();
        if (previous != null
                && reloaded != null
                && isUpdatable(persister(), attribute)
                && EntityAttributes.isLoaded(reloaded[attribute])
                && !EntityAttributes.isStillStored(
                        types[attribute], previous[attribute], reloaded[attribute], session.getFactory())) {
            reloaded[attribute] = previous[attribute];
            conflictingAttribute = persister().getPropertyNames()[attribute];
        }
    }

    void updateCollections() {
        if (rowStatus == RowStatus.SAME || rowStatus == RowStatus.DIFFERENT) {
            collections.forEach(LoadedCollection::update);
        }
    }

    /**
     * Reloads the row into the same object, and returns whether it was found. The collections are preserved, because
     * the session still tracks them.
     */
    private boolean reload() {
        EntityKey key = entry.getEntityKey();
        Object proxy = context.getProxy(key);
        context.removeEntityHolder(key);
        context.removeEntry(instance);
        boolean isLoaded = false;
        try {
            resetLazyAttributes();
            if (persister().load(id(), instance, LockMode.NONE, session) != null) {
                context.setReadOnly(instance, entry.getStatus() == Status.READ_ONLY);
                isLoaded = true;
            }
        } finally {
            if (!isLoaded) {
                restore();
            }
            if (proxy != null) {
                context.addProxy(key, proxy);
            }
        }
        return isLoaded;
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

    /** Restores the entity if its row was deleted after the comparison, or could not be loaded. */
    private void restore() {
        persister().setValues(instance, values);
        context.removeEntityHolder(entry.getEntityKey());
        context.removeEntry(instance);
        context.addEntity(entry.getEntityKey(), instance);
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
