package io.coordination.spring.internal.jpa;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hibernate.collection.spi.AbstractPersistentCollection;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.CollectionEntry;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.type.CollectionType;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/** A collection that a session loaded before the lock was acquired. */
final class LoadedCollection {

    private final SessionImplementor session;
    private final CollectionType type;
    private final PersistentCollection<?> collection;
    private final CollectionEntry entry;
    private final CollectionPersister persister;
    private final boolean isChanged;

    /** The elements in the database, or null if they do not differ from the loaded elements. */
    private @Nullable CollectionElements currentElements;

    /** Whether another transaction has changed the collection too, so that it cannot be made current. */
    private boolean hasConflict;

    static boolean canBeStale(PersistenceContext context, PersistentCollection<?> collection, Object owner) {
        CollectionEntry entry = context.getCollectionEntry(collection);
        return collection.wasInitialized()
                && collection.getOwner() == owner
                && entry != null
                && entry.getLoadedPersister() != null;
    }

    /** @param isReplaced whether the application has given the attribute another collection */
    LoadedCollection(
            SessionImplementor session, CollectionType type, PersistentCollection<?> collection, boolean isReplaced) {
        this.session = session;
        this.type = type;
        this.collection = collection;
        this.entry = session.getPersistenceContextInternal().getCollectionEntry(collection);
        this.persister = Objects.requireNonNull(entry.getLoadedPersister());
        this.isChanged = isReplaced
                || collection.isDirty()
                || (entry.getSnapshot() != null && !collection.equalsSnapshot(persister));
    }

    String role() {
        return persister.getRole();
    }

    int size() {
        return collection instanceof Map<?, ?> map ? map.size() : ((Collection<?>) collection).size();
    }

    boolean hasConflict() {
        return hasConflict;
    }

    boolean isChangedOnOwningSide() {
        return isChanged && !persister.isInverse();
    }

    /** Returns the corresponding collection in another session, which may be uninitialized. */
    PersistentCollection<?> findCounterpart(SessionImplementor otherSession, Object ownerCopy) {
        return (PersistentCollection<?>) type.getCollection(entry.getLoadedKey(), otherSession, ownerCopy, false);
    }

    void compareWith(PersistentCollection<?> copy) {
        CollectionElements current = CollectionElements.of(copy, persister);
        if (isChanged) {
            hasConflict = !current.hasSameRows(CollectionElements.ofSnapshot(collection, persister));
        } else if (!current.hasSameContent(CollectionElements.of(collection, persister))) {
            currentElements = current;
        }
    }

    /**
     * Replaces the backing collection but keeps the wrapper, so that an iteration over the old elements can continue.
     */
    void update() {
        if (currentElements == null) {
            return;
        }
        List<?> state = currentElements.copyTo(session, collection.getOwner());
        if (collection.getClass().desiredAssertionStatus()) {
            clearBackingCollection();
        }
        collection.beginRead();
        collection.injectLoadedState(persister.getAttributeMapping(), state);
        collection.endRead();
        entry.postInitialize(collection, session);
    }

    /**
     * Clears the backing collection, because Hibernate's collections assert that they are filled only once, and
     * application tests run with assertions enabled.
     */
    private void clearBackingCollection() {
        ReflectionUtils.doWithFields(
                collection.getClass(),
                field -> {
                    ReflectionUtils.makeAccessible(field);
                    field.set(collection, null);
                },
                field -> field.getDeclaringClass() != AbstractPersistentCollection.class
                        && field.getDeclaringClass().getPackage() == PersistentCollection.class.getPackage()
                        && !Modifier.isStatic(field.getModifiers())
                        && (Collection.class.isAssignableFrom(field.getType()) || field.getType() == Map.class));
    }
}
