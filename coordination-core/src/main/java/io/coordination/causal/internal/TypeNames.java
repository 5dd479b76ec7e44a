package io.coordination.causal.internal;

import io.coordination.causal.MessageType;
import io.coordination.runtime.LogText;
import io.coordination.work.internal.Headers;
import io.coordination.work.internal.Utf8;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The logical names of payload types; see {@link MessageType}. Classes of the JDK, maps and JSON trees have no name. A
 * collection or an array has the names of its elements, followed by {@code []}.
 */
public final class TypeNames {

    /** The header with the names of the payload's class and its supertypes. Strings and byte arrays have none. */
    public static final String HEADER = Headers.OWN_PREFIX + "type";

    private static final int MAX_NAME_LENGTH = 128;
    private static final int MAX_HEADER_BYTES = 1_024;
    private static final String ELEMENTS_SUFFIX = "[]";
    private static final List<String> UNNAMED_PACKAGES =
            List.of("java.", "javax.", "jdk.", "sun.", "kotlin.", "com.fasterxml.jackson.", "tools.jackson.");

    private static final ClassValue<List<Class<?>>> NAMED_SUPERTYPES = new ClassValue<>() {
        @Override
        protected List<Class<?>> computeValue(Class<?> type) {
            Set<Class<?>> named = new LinkedHashSet<>();
            if (!Map.class.isAssignableFrom(type)) {
                collect(type, named);
            }
            return List.copyOf(named);
        }
    };

    private static final ClassValue<List<String>> WITH_SUPERTYPES = new ClassValue<>() {
        @Override
        protected List<String> computeValue(Class<?> type) {
            return namedSupertypes(type).stream()
                    .flatMap(named -> ownNames(named).stream())
                    .distinct()
                    .toList();
        }
    };

    private TypeNames() {}

    /** Returns the value of {@link #HEADER}. The names of the most distant supertypes are left out if it is full. */
    public static String headerFor(Object payload) {
        StringJoiner header = new StringJoiner(",");
        int bytes = 0;
        for (String name : of(payload)) {
            bytes += Utf8.length(name) + 1;
            if (bytes <= MAX_HEADER_BYTES) {
                header.add(name);
            }
        }
        return header.toString();
    }

    private static List<String> of(Object payload) {
        Collection<?> elements = payload instanceof Object[] array
                ? Arrays.asList(array)
                : payload instanceof Collection<?> collection ? collection : null;
        if (elements == null) {
            return WITH_SUPERTYPES.get(payload.getClass());
        }
        Set<String> common = null;
        for (Object element : elements) {
            if (element != null && common == null) {
                common = new LinkedHashSet<>(WITH_SUPERTYPES.get(element.getClass()));
            } else if (element != null && common != null) {
                common.retainAll(WITH_SUPERTYPES.get(element.getClass()));
            }
        }
        return common == null ? List.of() : ofElements(common);
    }

    /** Returns the names of a message, which has none if its payload has none or an earlier release has sent it. */
    public static List<String> in(Map<String, String> headers) {
        String header = headers.getOrDefault(HEADER, "");
        return header.isEmpty() ? List.of() : List.of(header.split(","));
    }

    /**
     * Returns the present and former names of the type that a listener declares.
     *
     * @throws IllegalArgumentException if a name is invalid
     */
    public static List<String> declaredBy(Type type) {
        return namesOf(type, declared -> Map.class.isAssignableFrom(declared) ? List.of() : ownNames(declared));
    }

    /** Like {@link #declaredBy}, with the names of the supertypes. */
    static List<String> withSupertypes(Type type) {
        return namesOf(type, WITH_SUPERTYPES::get);
    }

    private static List<String> namesOf(Type type, Function<Class<?>, List<String>> names) {
        Class<?> raw = rawClass(type);
        if (raw.isArray()) {
            return ofElements(names.apply(raw.getComponentType()));
        }
        if (Collection.class.isAssignableFrom(raw)) {
            return type instanceof ParameterizedType generic
                    ? ofElements(names.apply(rawClass(generic.getActualTypeArguments()[0])))
                    : List.of();
        }
        return names.apply(raw);
    }

    public static Class<?> rawClass(Type type) {
        if (type instanceof ParameterizedType generic) {
            return rawClass(generic.getRawType());
        }
        if (type instanceof WildcardType wildcard) {
            return rawClass(wildcard.getUpperBounds()[0]);
        }
        return type instanceof Class<?> raw ? raw : Object.class;
    }

    private static List<String> ofElements(Collection<String> names) {
        return names.stream().map(name -> name + ELEMENTS_SUFFIX).toList();
    }

    /** Includes the class itself, if it has a name. */
    static List<Class<?>> namedSupertypes(Class<?> type) {
        return NAMED_SUPERTYPES.get(type);
    }

    private static void collect(@Nullable Class<?> type, Set<Class<?>> named) {
        if (type != null) {
            if (!ownNames(type).isEmpty()) {
                named.add(type);
            }
            collect(type.getSuperclass(), named);
            for (Class<?> implemented : type.getInterfaces()) {
                collect(implemented, named);
            }
        }
    }

    private static List<String> ownNames(Class<?> type) {
        MessageType annotation = type.getDeclaredAnnotation(MessageType.class);
        String simpleName = type.getSimpleName();
        if (annotation == null) {
            // A generated subclass, such as a proxy, has a dollar sign in its name
            boolean hasName = !simpleName.isEmpty()
                    && simpleName.length() <= MAX_NAME_LENGTH
                    && !simpleName.contains("$")
                    && !type.isPrimitive()
                    && !type.isArray()
                    && UNNAMED_PACKAGES.stream().noneMatch(type.getName()::startsWith);
            return hasName ? List.of(simpleName) : List.of();
        }
        return Stream.concat(
                        Stream.of(annotation.value().isEmpty() ? simpleName : annotation.value()),
                        Stream.of(annotation.formerNames()))
                .map(name -> requireValid(name, type))
                .toList();
    }

    private static String requireValid(String name, Class<?> type) {
        if (name.isBlank()
                || name.length() > MAX_NAME_LENGTH
                || name.chars().anyMatch(unit -> unit == ',' || Character.isISOControl(unit))) {
            throw new IllegalArgumentException("Each name in @MessageType of " + type.getName() + " must have 1 to "
                    + MAX_NAME_LENGTH + " characters and no comma or control character, but one was \""
                    + LogText.of(name) + "\".");
        }
        return name;
    }
}
