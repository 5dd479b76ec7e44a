package io.coordination.spring.internal.json;

import io.coordination.annotation.Droppable;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ReflectionUtils;

/** The fields of the application's classes, and what Jackson writes of them. Thread-safe. */
final class ClassModel {

    private static final List<String> PLATFORM_PACKAGES = List.of("java.", "javax.", "jdk.", "sun.", "kotlin.");

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = new ArrayList<>();
            for (Class<?> current = type; current != null && !isPlatform(current); current = current.getSuperclass()) {
                Stream.of(current.getDeclaredFields())
                        .filter(ClassModel::holdsData)
                        .forEach(fields::add);
            }
            fields.sort(Comparator.comparing(Field::getName));
            return List.copyOf(fields);
        }
    };

    private final Mapper mapper;
    private final Map<Class<?>, JacksonView> views = new ConcurrentHashMap<>();
    private final Map<Class<?>, Optional<Map<String, String>>> writtenProperties = new ConcurrentHashMap<>();
    private final Map<Class<?>, Map<Field, String>> propertiesByField = new ConcurrentHashMap<>();
    private final Map<Class<?>, List<Field>> unwrittenFields = new ConcurrentHashMap<>();
    private final Map<Type, Boolean> hasUntypedValues = new ConcurrentReferenceHashMap<>();

    ClassModel(Mapper mapper) {
        this.mapper = mapper;
    }

    static boolean isPlatform(Class<?> type) {
        return type.isPrimitive() || PLATFORM_PACKAGES.stream().anyMatch(type.getName()::startsWith);
    }

    /** Returns the accessible fields whose values must not be lost. */
    static List<Field> fieldsOf(Class<?> type) {
        return FIELDS.get(type);
    }

    /** Compilers and bytecode enhancers give their own fields names with a dollar sign. */
    private static boolean holdsData(Field field) {
        return !Modifier.isStatic(field.getModifiers())
                && !Modifier.isTransient(field.getModifiers())
                && !field.getName().contains("$")
                && !field.isAnnotationPresent(Droppable.class)
                && field.trySetAccessible();
    }

    /** Whether Jackson writes the class property by property, and not with a serializer of its own. */
    boolean isBean(Class<?> type) {
        return writtenProperties.computeIfAbsent(type, this::readProperties).isPresent();
    }

    /** Returns the name in JSON of each field that a getter of its name, or Jackson itself, writes. */
    Map<Field, String> propertiesByField(Class<?> type) {
        return propertiesByField.computeIfAbsent(type, key -> {
            Map<Field, String> names = new LinkedHashMap<>();
            propertiesOf(type)
                    .forEach((name, member) -> fieldsOf(type).stream()
                            .filter(field -> isAccessor(member, field))
                            .forEach(field -> names.put(field, name)));
            return names;
        });
    }

    private Map<String, String> propertiesOf(Class<?> type) {
        return writtenProperties.computeIfAbsent(type, this::readProperties).orElse(Map.of());
    }

    private Optional<Map<String, String>> readProperties(Class<?> type) {
        try {
            return isPlatform(type) ? Optional.empty() : Optional.ofNullable(mapper.writtenProperties(type));
        } catch (RuntimeException notWritable) {
            // Writing a value fails too, with a better message
            return Optional.empty();
        }
    }

    /** Returns the classes that a value of the type may consist of, in an order that does not depend on the JVM. */
    Set<Class<?>> classesIn(Type type) {
        Set<Class<?>> classes = new LinkedHashSet<>();
        collect(type, classes);
        return classes;
    }

    private void collect(Type type, Set<Class<?>> classes) {
        switch (type) {
            case ParameterizedType generic -> {
                collectClass((Class<?>) generic.getRawType(), classes);
                Stream.of(generic.getActualTypeArguments()).forEach(argument -> collect(argument, classes));
            }
            case GenericArrayType array -> collect(array.getGenericComponentType(), classes);
            case WildcardType wildcard -> collect(wildcard.getUpperBounds()[0], classes);
            case Class<?> plain -> {
                collectClass(plain, classes);
                if (plain.getTypeParameters().length > 0) {
                    classes.add(Object.class);
                }
            }
            default -> {}
        }
    }

    private void collectClass(Class<?> type, Set<Class<?>> classes) {
        if (type.isArray()) {
            collect(type.getComponentType(), classes);
        } else if (classes.add(type) && !isPlatform(type) && !type.isEnum()) {
            if (type.getGenericSuperclass() instanceof ParameterizedType supertype) {
                Stream.of(supertype.getActualTypeArguments()).forEach(argument -> collect(argument, classes));
            }
            subtypesOf(type).forEach(subtype -> collectClass(subtype, classes));
            List<Field> unwritten = unwrittenFieldsOf(type);
            fieldsOf(type).stream()
                    .filter(field -> isBean(type) && !unwritten.contains(field))
                    .forEach(field -> collect(field.getGenericType(), classes));
        }
    }

    private Stream<Class<?>> subtypesOf(Class<?> type) {
        return Stream.concat(
                viewOf(type).subtypes().stream(),
                type.isSealed() ? Stream.of(type.getPermittedSubclasses()) : Stream.empty());
    }

    private JacksonView viewOf(Class<?> type) {
        return views.computeIfAbsent(type, key -> {
            try {
                return mapper.inspect(type);
            } catch (RuntimeException notWritable) {
                // Writing a value fails too, with a better message
                return JacksonView.EMPTY;
            }
        });
    }

    /** Whether the type leaves the class of some value to Jackson, as {@code Map<String, Object>} does. */
    boolean hasUntypedValues(Type type) {
        return hasUntypedValues.computeIfAbsent(
                type,
                key -> !Collections.disjoint(classesIn(type), List.of(Object.class, Number.class, Serializable.class)));
    }

    /** Returns the names of all properties that a value of the type may have. */
    Stream<String> propertyNamesIn(Type type) {
        return classesIn(type).stream().flatMap(found -> propertiesOf(found).keySet().stream());
    }

    /**
     * Returns the fields that are certainly not written. If a getter has no field of its name, it may return any field,
     * so only the annotations count then.
     */
    List<Field> unwrittenFieldsOf(Class<?> type) {
        return isBean(type) ? unwrittenFields.computeIfAbsent(type, this::findUnwrittenFields) : List.of();
    }

    private List<Field> findUnwrittenFields(Class<?> type) {
        Collection<String> members = propertiesOf(type).values();
        boolean isEachMemberKnown = members.stream().allMatch(member -> isBackedByField(member, type))
                && membersWith(MemberRole.ANY_GETTER, type).noneMatch(Method.class::isInstance);
        return fieldsOf(type).stream()
                .filter(field -> !propertiesByField(type).containsKey(field))
                .filter(field -> membersWith(MemberRole.HIDDEN, type).anyMatch(field::equals)
                        || (isEachMemberKnown && !hasRole(field, type, MemberRole.RESTORED)))
                .toList();
    }

    /** Returns the fields that are written, but that Jackson is told not to read. */
    List<Field> unreadFieldsOf(Class<?> type) {
        return !isBean(type)
                ? List.of()
                : fieldsOf(type).stream()
                        .filter(field -> membersWith(MemberRole.READ_ONLY, type).anyMatch(field::equals))
                        .toList();
    }

    /** Whether the field or its getter has the role. */
    boolean hasRole(Field field, Class<?> type, MemberRole role) {
        return membersWith(role, type).anyMatch(member -> isAccessor(member.getName(), field));
    }

    private Stream<Member> membersWith(MemberRole role, Class<?> type) {
        return viewOf(type).roles().entrySet().stream()
                .filter(member -> member.getValue().contains(role))
                .map(Map.Entry::getKey);
    }

    private static boolean isBackedByField(String member, Class<?> type) {
        AtomicBoolean isFound = new AtomicBoolean();
        ReflectionUtils.doWithFields(type, field -> isFound.set(true), field -> isAccessor(member, field));
        return isFound.get();
    }

    private static boolean isAccessor(String member, Field field) {
        // Kotlin appends a suffix to the getter of a value class
        String name = normalize(member.split("-", -1)[0]);
        String fieldName = normalize(field.getName());
        return name.equals(fieldName) || name.equals("get" + fieldName) || name.equals("is" + fieldName);
    }

    /** Returns a name in the same spelling for all of Jackson's naming strategies. */
    static String normalize(String name) {
        return name.toLowerCase(Locale.ROOT).replace("_", "").replace("-", "").replace(".", "");
    }
}
