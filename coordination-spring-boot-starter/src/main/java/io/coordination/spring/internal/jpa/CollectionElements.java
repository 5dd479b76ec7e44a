package io.coordination.spring.internal.jpa;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hibernate.Hibernate;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.EntityType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ObjectUtils;

/** The content of a loaded collection, in a form that can be compared across sessions and moved between them. */
final class CollectionElements {

    private final CollectionPersister persister;
    private final Type elementType;

    /** The type of a map's keys or of an id bag's identifiers. */
    private final @Nullable Type keyType;

    private final boolean isIndexedList;
    private final List<Element> elements = new ArrayList<>();

    private final class Element {
        final @Nullable Object key;
        final @Nullable Object value;

        Element(@Nullable Object key, @Nullable Object value) {
            this.key = key;
            this.value = value;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Element element
                    && (keyType == null || EntityAttributes.isSame(keyType, key, element.key, persister.getFactory()))
                    && EntityAttributes.isSame(elementType, value, element.value, persister.getFactory());
        }

        @Override
        public int hashCode() {
            if (keyType != null) {
                return keyType.getHashCode(key, persister.getFactory());
            }
            return value == null ? 0 : elementType.getHashCode(value, persister.getFactory());
        }
    }

    @SuppressWarnings("removal") // The mapping model that will replace these types cannot compare or copy values
    private CollectionElements(CollectionPersister persister, PersistentCollection<?> collection) {
        this.persister = persister;
        this.elementType = persister.getElementType();
        this.keyType = collection instanceof Map ? persister.getIndexType() : persister.getIdentifierType();
        this.isIndexedList = persister.hasIndex() && collection instanceof List;
    }

    static CollectionElements of(PersistentCollection<?> collection, CollectionPersister persister) {
        CollectionElements content = new CollectionElements(persister, collection);
        for (Iterator<?> entries = collection.entries(persister); entries.hasNext(); ) {
            Object entry = entries.next();
            Object key = null;
            if (content.keyType != null) {
                key = collection instanceof Map
                        ? collection.getIndex(entry, content.elements.size(), persister)
                        : collection.getIdentifier(entry, content.elements.size());
            }
            content.add(key, collection.getElement(entry));
        }
        return content;
    }

    /** Returns the elements that the collection had when it was last loaded or written. */
    static CollectionElements ofSnapshot(PersistentCollection<?> collection, CollectionPersister persister) {
        CollectionElements content = new CollectionElements(persister, collection);
        Object snapshot = collection.getStoredSnapshot();
        if (snapshot instanceof Map<?, ?> entries) {
            entries.forEach(content::add);
        } else if (snapshot instanceof Collection<?> values) {
            values.forEach(value -> content.add(null, value));
        } else if (snapshot != null) {
            Arrays.stream(ObjectUtils.toObjectArray(snapshot)).forEach(value -> content.add(null, value));
        }
        return content;
    }

    private void add(@Nullable Object key, @Nullable Object value) {
        elements.add(new Element(keyType == null ? null : key, value));
    }

    /** Element order matters only if the mapping is ordered. */
    boolean hasSameContent(CollectionElements other) {
        return persister.hasOrdering() || persister.hasManyToManyOrdering()
                ? elements.equals(other.elements)
                : hasSameRows(other);
    }

    /** Element order matters only if it is stored. */
    boolean hasSameRows(CollectionElements other) {
        return isIndexedList ? elements.equals(other.elements) : elementCounts().equals(other.elementCounts());
    }

    private Map<Element, Integer> elementCounts() {
        Map<Element, Integer> elementCounts = new HashMap<>();
        elements.forEach(element -> elementCounts.merge(element, 1, Integer::sum));
        return elementCounts;
    }

    /**
     * Returns the elements with their entities resolved in the given session, in the form expected by
     * {@link PersistentCollection#injectLoadedState}.
     */
    List<@Nullable Object> copyTo(SessionImplementor session, Object owner) {
        if (elementType instanceof EntityType type) {
            loadMissing(
                    session.getFactory().getMappingMetamodel().getEntityDescriptor(type.getAssociatedEntityName()),
                    session);
        }
        IdentityHashMap<Object, Object> copied = new IdentityHashMap<>();
        List<@Nullable Object> state = new ArrayList<>();
        for (Element element : elements) {
            Object value = elementType.replace(element.value, null, session, owner, copied);
            state.add(
                    keyType == null
                            ? value
                            : new Object[] {keyType.replace(element.key, null, session, owner, copied), value});
        }
        return state;
    }

    /**
     * Loads missing entities in one batch. Otherwise, each new element would need its own statement or would be a
     * proxy.
     */
    private void loadMissing(EntityPersister type, SessionImplementor session) {
        List<Object> ids = elements.stream()
                .map(element -> element.value)
                .filter(Objects::nonNull)
                .map(entity -> type.getIdentifier(Hibernate.unproxy(entity), session))
                // Copy the id, because it may contain entities and becomes the id of the loaded entity
                .map(id -> type.getIdentifierType().replace(id, null, session, null, new IdentityHashMap<>()))
                .filter(id ->
                        session.getPersistenceContextInternal().getEntity(session.generateEntityKey(id, type)) == null)
                .toList();
        if (!ids.isEmpty()) {
            HibernateCompatibility.load(session, type.getMappedClass(), ids);
        }
    }
}
