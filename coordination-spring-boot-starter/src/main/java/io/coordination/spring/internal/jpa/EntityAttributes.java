package io.coordination.spring.internal.jpa;

import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.hibernate.bytecode.enhance.spi.LazyPropertyInitializer;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.property.access.internal.PropertyAccessStrategyBackRefImpl;
import org.hibernate.type.BasicType;
import org.hibernate.type.CollectionType;
import org.hibernate.type.ComponentType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * Compares and searches entity attributes, including those of embeddables. Unlike Hibernate's dirty check, this runs no
 * statements.
 */
final class EntityAttributes {

    private enum Comparison {
        /** Of two values in the same session. Collections must be the same objects. */
        IN_SESSION,
        /** With a copy from another session. Collections are ignored. */
        WITH_COPY,
        /** Like {@link #WITH_COPY}, but the copy may have been rounded by its column. */
        WITH_STORED_COPY
    }

    private EntityAttributes() {}

    /** Compares a value with an earlier value of the same attribute. */
    static boolean isSame(
            Type type, @Nullable Object first, @Nullable Object second, SessionFactoryImplementor factory) {
        return isSame(type, first, second, factory, Comparison.IN_SESSION);
    }

    /** Compares the state of an entity with that of its copy in another session. */
    static boolean areSameExceptCollections(
            Type[] types, Object[] original, Object[] copy, SessionFactoryImplementor factory) {
        return areSame(types, original, copy, factory, Comparison.WITH_COPY);
    }

    /** Whether a value that the session has loaded or written is still the value in the database. */
    static boolean isStillStored(
            Type type, @Nullable Object known, @Nullable Object stored, SessionFactoryImplementor factory) {
        return isSame(type, known, stored, factory, Comparison.WITH_STORED_COPY);
    }

    private static boolean areSame(
            Type[] types, Object[] first, Object[] second, SessionFactoryImplementor factory, Comparison comparison) {
        for (int i = 0; i < types.length; i++) {
            if (!isSame(types[i], first[i], second[i], factory, comparison)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isSame(
            Type type,
            @Nullable Object first,
            @Nullable Object second,
            SessionFactoryImplementor factory,
            Comparison comparison) {
        if (first == second || !isLoaded(first) || isVirtual(type)) {
            return true;
        }
        if (type.isCollectionType()) {
            return comparison != Comparison.IN_SESSION || isFlushedReplacement(first, second);
        }
        if (first == null || second == null || !isLoaded(second) || type.isAnyType()) {
            return false;
        }
        if (type instanceof ComponentType embeddable) {
            return first.getClass() == second.getClass()
                    && areSame(
                            embeddable.getSubtypes(),
                            embeddable.getPropertyValues(first),
                            embeddable.getPropertyValues(second),
                            factory,
                            comparison);
        }
        return type.isEqual(first, second, factory)
                || (comparison == Comparison.WITH_STORED_COPY
                        && type instanceof BasicType<?> column
                        && StoredValues.mayBeStoredAs(toStoredValue(column, first), toStoredValue(column, second)))
                || (type instanceof BasicType<?> basic
                        && Objects.deepEquals(toStoredValue(basic, first), toStoredValue(basic, second)));
    }

    /**
     * Whether the earlier value is a collection that was replaced and flushed. After a flush, such a collection remains
     * in the loaded state but no longer has a role.
     */
    private static boolean isFlushedReplacement(@Nullable Object current, @Nullable Object earlier) {
        return (current == null || hasRole(current)) && !hasRole(earlier);
    }

    private static boolean hasRole(@Nullable Object value) {
        return value instanceof PersistentCollection<?> collection && collection.getRole() != null;
    }

    /** A virtual embeddable only groups other attributes of its entity, for example those of an {@code IdClass}. */
    private static boolean isVirtual(Type type) {
        return type instanceof ComponentType embeddable && embeddable.isEmbedded();
    }

    /**
     * Returns the value as stored in the database, because converted types and JSON types often do not implement
     * {@code equals}.
     */
    @SuppressWarnings("unchecked")
    private static <T> Object toStoredValue(BasicType<T> type, Object value) {
        return type.getValueConverter() == null && HibernateCompatibility.isJson(type.getJdbcType())
                ? type.getJavaTypeDescriptor().toString((T) value)
                : type.convertToRelationalValue(value);
    }

    /**
     * Returns false for an unfetched lazy attribute of an enhanced entity, and for the synthetic back reference to the
     * owner of a unidirectional collection.
     */
    static boolean isLoaded(@Nullable Object value) {
        return value != LazyPropertyInitializer.UNFETCHED_PROPERTY
                && value != PropertyAccessStrategyBackRefImpl.UNKNOWN;
    }

    static void forEachCollection(
            Type[] types, Object[] values, BiConsumer<CollectionType, PersistentCollection<?>> action) {
        for (int i = 0; i < types.length; i++) {
            if (types[i] instanceof CollectionType type && values[i] instanceof PersistentCollection<?> collection) {
                action.accept(type, collection);
            } else if (types[i] instanceof ComponentType embeddable && !isVirtual(embeddable) && isLoaded(values[i])) {
                forEachCollection(embeddable.getSubtypes(), embeddable.getPropertyValues(values[i]), action);
            }
        }
    }

    static boolean hasLargeObjects(SessionFactoryImplementor factory) {
        AtomicBoolean found = new AtomicBoolean();
        factory.getMappingMetamodel().forEachEntityDescriptor(entity -> {
            if (Arrays.stream(entity.getPropertyTypes()).anyMatch(type -> hasLargeObject(type, factory))) {
                found.set(true);
            }
        });
        return found.get();
    }

    private static boolean hasLargeObject(Type type, SessionFactoryImplementor factory) {
        if (type instanceof ComponentType embeddable) {
            return Arrays.stream(embeddable.getSubtypes()).anyMatch(subtype -> hasLargeObject(subtype, factory));
        }
        if (type instanceof CollectionType collection) {
            return hasLargeObject(collection.getElementType(factory), factory);
        }
        return type instanceof BasicType<?> basic && basic.getJdbcType().isLob();
    }
}
