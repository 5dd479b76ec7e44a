package io.coordination.spring.internal.hint;

import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.aot.hint.RuntimeHints;

/**
 * Registers native image hints for a declared type of values, and for the types within them. Spring's hints for binding
 * lack inherited fields, {@code equals} and the subtypes of a sealed type.
 */
public final class ValueHints {

    private ValueHints() {}

    /** For a value that is named or hashed by its fields, such as a key or a state. */
    public static void registerFields(Type type, ReflectionHints hints) {
        visit(type, new HashSet<>(), hints, found -> {});
    }

    /** For a value that is written as JSON, and compared with its copy. */
    public static void registerJson(Type type, ReflectionHints hints) {
        BindingReflectionHintsRegistrar binding = new BindingReflectionHintsRegistrar();
        binding.registerReflectionHints(hints, type);
        visit(type, new HashSet<>(), hints, found -> binding.registerReflectionHints(hints, found));
    }

    /** A listener also looks for class files of the same name, to tell another class from one that has moved. */
    public static void registerPayload(Type type, RuntimeHints hints) {
        registerJson(type, hints.reflection());
        classesIn(type)
                .forEach(declared -> hints.resources()
                        .registerPattern("**/" + declared.getSimpleName() + ".class")
                        .registerPattern("**/*$" + declared.getSimpleName() + ".class"));
    }

    private static void visit(
            @Nullable Type type, Set<Class<?>> visited, ReflectionHints hints, Consumer<Class<?>> action) {
        for (Class<?> found : classesIn(type).filter(visited::add).toList()) {
            try {
                hints.registerType(found);
                if (!found.isInterface()) {
                    hints.registerType(found, MemberCategory.INVOKE_PUBLIC_METHODS);
                }
                for (Field field : found.getDeclaredFields()) {
                    hints.registerField(field);
                    if (!Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers())) {
                        visit(field.getGenericType(), visited, hints, action);
                    }
                }
                visit(found.getGenericSuperclass(), visited, hints, action);
                if (found.isSealed()) {
                    Stream.of(found.getPermittedSubclasses())
                            .forEach(subtype -> visit(subtype, visited, hints, action));
                }
                action.accept(found);
            } catch (LinkageError | TypeNotPresentException missingLibrary) {
                LoggerFactory.getLogger(ValueHints.class)
                        .debug("The hints for {} are incomplete", found.getName(), missingLibrary);
            }
        }
    }

    /** Returns the class and its type arguments, except those of the platform. */
    private static Stream<Class<?>> classesIn(@Nullable Type type) {
        return switch (type) {
            case ParameterizedType generic ->
                Stream.concat(Stream.of(generic.getRawType()), Stream.of(generic.getActualTypeArguments()))
                        .flatMap(ValueHints::classesIn);
            case WildcardType wildcard -> classesIn(wildcard.getUpperBounds()[0]);
            case GenericArrayType array -> classesIn(array.getGenericComponentType());
            case Class<?> plain when plain.isArray() -> classesIn(plain.getComponentType());
            case Class<?> plain
            when !plain.isPrimitive() && !plain.getName().matches("(javax?|jdk|sun|kotlin)\\..*") -> Stream.of(plain);
            case null, default -> Stream.empty();
        };
    }
}
