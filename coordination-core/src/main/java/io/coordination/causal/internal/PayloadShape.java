package io.coordination.causal.internal;

import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The classes in one place of a payload, and in its type arguments. Java erases those arguments, so a publisher finds
 * them in the values. Each value is visited once. Not thread-safe.
 */
public final class PayloadShape {

    static final TypeVariable<?> ELEMENT = Collection.class.getTypeParameters()[0];
    static final TypeVariable<?> MAP_VALUE = Map.class.getTypeParameters()[1];

    /** Deeper arguments stay unknown. */
    private static final int MAX_DEPTH = 16;

    private static final ClassValue<List<Field>> GENERIC_FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return TypeNames.namedSupertypes(type).stream()
                    .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
                    .filter(field -> hasTypeVariable(field.getGenericType())
                            && !Modifier.isTransient(field.getModifiers())
                            && field.trySetAccessible())
                    .toList();
        }
    };

    /** Empty if nothing is known. {@code List} stands for all collections and arrays, and {@code Map} for all maps. */
    final Set<Class<?>> classes = new LinkedHashSet<>();

    /** A variable that a class passes on to its supertype shares the shape of that supertype's variable. */
    final Map<TypeVariable<?>, PayloadShape> arguments = new LinkedHashMap<>();

    private PayloadShape() {}

    public static PayloadShape ofValue(Object payload) {
        PayloadShape shape = new PayloadShape();
        shape.add(payload, Collections.newSetFromMap(new IdentityHashMap<>(4)), 0);
        return shape;
    }

    static PayloadShape ofType(Type declared) {
        return new PayloadShape().resolve(declared);
    }

    public static boolean hasTypeVariable(Type type) {
        if (type instanceof ParameterizedType generic) {
            return Stream.of(generic.getActualTypeArguments()).anyMatch(PayloadShape::hasTypeVariable);
        }
        if (type instanceof WildcardType wildcard) {
            return hasTypeVariable(wildcard.getUpperBounds()[0]);
        }
        return type instanceof GenericArrayType array
                ? hasTypeVariable(array.getGenericComponentType())
                : type instanceof TypeVariable;
    }

    private PayloadShape argument(TypeVariable<?> variable) {
        return arguments.computeIfAbsent(variable, unused -> new PayloadShape());
    }

    /** Returns the shape of a type whose variables are the arguments of this shape. */
    private PayloadShape resolve(Type type) {
        if (type instanceof TypeVariable<?> variable) {
            return argument(variable);
        } else if (type instanceof WildcardType wildcard) {
            return resolve(wildcard.getUpperBounds()[0]);
        } else if (type instanceof GenericArrayType array) {
            return resolve(new Generic(List.class, List.of(array.getGenericComponentType())));
        }
        Class<?> raw = TypeNames.rawClass(type);
        Type[] actual = type instanceof ParameterizedType generic ? generic.getActualTypeArguments() : new Type[0];
        if (raw.isArray() && !raw.getComponentType().isPrimitive()) {
            return resolve(new Generic(List.class, List.of(raw.getComponentType())));
        } else if (raw == Optional.class && actual.length > 0) {
            return resolve(actual[0]);
        }
        PayloadShape shape = new PayloadShape();
        Class<?> kind = kindOf(raw);
        shape.classes.add(kind);
        for (int i = 0; i < actual.length; i++) {
            shape.arguments.put(
                    kind == List.class ? ELEMENT : kind == Map.class ? MAP_VALUE : raw.getTypeParameters()[i],
                    resolve(actual[i]));
        }
        return shape;
    }

    private static Class<?> kindOf(Class<?> type) {
        return Collection.class.isAssignableFrom(type)
                ? List.class
                : Map.class.isAssignableFrom(type) ? Map.class : type;
    }

    private void add(@Nullable Object wrapped, Set<Object> visits, int depth) {
        Object value = wrapped instanceof Optional<?> optional
                ? optional.orElse(null)
                : wrapped instanceof Object[] array ? Arrays.asList(array) : wrapped;
        if (value == null || depth > MAX_DEPTH) {
            return;
        }
        classes.add(kindOf(value.getClass()));
        if (!visits.add(value)) {
            return;
        }
        try {
            if (value instanceof Collection<?> elements) {
                elements.forEach(element -> argument(ELEMENT).add(element, visits, depth + 1));
            } else if (value instanceof Map<?, ?> map) {
                map.values().forEach(element -> argument(MAP_VALUE).add(element, visits, depth + 1));
            } else {
                TypeNames.namedSupertypes(value.getClass()).forEach(this::passArgumentsUp);
                for (Field field : GENERIC_FIELDS.get(value.getClass())) {
                    resolve(field.getGenericType()).add(field.get(value), visits, depth + 1);
                }
            }
        } catch (IllegalAccessException | RuntimeException notLoaded) {
            // The codec has not needed these values, so they do not select a listener
        }
    }

    private void passArgumentsUp(Class<?> type) {
        Stream.concat(Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
                .forEach(supertype -> {
                    if (supertype instanceof ParameterizedType generic
                            && !TypeNames.declaredBy(generic).isEmpty()) {
                        resolve(generic).arguments.forEach((variable, passed) -> {
                            PayloadShape known = arguments.putIfAbsent(variable, passed);
                            if (known != null && known != passed) {
                                known.classes.addAll(passed.classes);
                                arguments.replaceAll((other, shape) -> shape == passed ? known : shape);
                            }
                        });
                    }
                });
    }

    /** Returns the named classes and interfaces that all values in this place have, the most specific first. */
    List<Class<?>> commonTypes() {
        if (classes.isEmpty()) {
            return List.of();
        }
        List<Class<?>> common =
                new ArrayList<>(TypeNames.namedSupertypes(classes.iterator().next()));
        classes.forEach(type -> common.removeIf(candidate -> !candidate.isAssignableFrom(type)));
        return common;
    }

    /** Returns the type that a listener would declare, with {@code Object} wherever no named type fits all values. */
    public Type toType() {
        if (classes.equals(Set.of(List.class))) {
            return new Generic(List.class, List.of(argument(ELEMENT).toType()));
        } else if (classes.equals(Set.of(Map.class))) {
            return new Generic(
                    Map.class, List.of(String.class, argument(MAP_VALUE).toType()));
        }
        Class<?> raw = commonTypes().stream()
                .filter(type -> classes.size() == 1 || Modifier.isAbstract(type.getModifiers()))
                .findFirst()
                .orElse(Object.class);
        List<Type> actual = Stream.of(raw.getTypeParameters())
                .map(variable -> argument(variable).toType())
                .toList();
        return actual.stream().allMatch(Object.class::equals) ? raw : new Generic(raw, actual);
    }

    private record Generic(Class<?> getRawType, List<Type> arguments) implements ParameterizedType {

        @Override
        public Type[] getActualTypeArguments() {
            return arguments.toArray(Type[]::new);
        }

        @Override
        public @Nullable Type getOwnerType() {
            return null;
        }

        @Override
        public String toString() {
            return arguments.stream()
                    .map(Type::getTypeName)
                    .collect(Collectors.joining(", ", getRawType.getName() + "<", ">"));
        }
    }
}
