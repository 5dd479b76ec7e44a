package io.coordination.spring.method;

import io.coordination.spring.settings.Quantities;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.core.DefaultParameterNameDiscoverer;

/** Reads the attributes of an annotation on one method. A wrong one is added to the problems, and counts as not given. */
record AnnotationAttributes(ConfigurableBeanFactory beans, Method method, Class<?> targetClass, List<String> problems) {

    private static final int NOT_GIVEN = -1;

    /** A text that is the same for all calls, with its placeholders filled in; empty if it is not given. */
    String text(String attribute, String text) {
        int before = problems.size();
        String resolved = text.isEmpty() ? "" : resolve(attribute, text);
        return problems.size() > before ? "" : resolved;
    }

    /** As {@link #text}, but returns a wrong text too. */
    String resolve(String attribute, String text) {
        if (text.contains("#{")) {
            refuseExpression(attribute, text);
        }
        return fillIn(attribute, text);
    }

    /** Fills in the placeholders {@code ${...}}. */
    String fillIn(String attribute, String text) {
        String resolved;
        try {
            resolved = beans.resolveEmbeddedValue(text);
        } catch (IllegalArgumentException unknown) {
            resolved = text;
        }
        // Also where the application allows unknown placeholders: a lock named by one is a mistake
        if (resolved != null && resolved.contains("${")) {
            problems.add(attribute + " = \"" + text
                    + "\" refers to a property that is not there. Define it, or give a default: ${property:default}.");
        }
        return resolved == null ? "" : resolved;
    }

    /** Refuses a name such as {@code 'order-' + #id}: names are no expressions, and the lock would have this text as its name. */
    void checkName(String name) {
        @Nullable String @Nullable [] parameters = parameterNames();
        boolean refers = !name.contains("#{")
                && IntStream.range(0, Signatures.parameterCount(method))
                        .mapToObj(i -> "[pa]" + i + (parameters == null ? "" : "|" + parameters[i]))
                        .anyMatch(argument -> Pattern.compile("(?<![\\p{L}\\p{N}])#(" + argument + ")\\b")
                                .matcher(name)
                                .find());
        if (refers) {
            refuseExpression("name", name);
        }
    }

    private void refuseExpression(String attribute, String text) {
        problems.add(attribute + " = \"" + text
                + "\" has an expression, but is the same text for all calls. What differs from call to call is"
                + " a key, such as @WithLock(name = \"order\", key = \"#id\"); a property is written as ${...}.");
    }

    @Nullable
    String @Nullable [] parameterNames() {
        return new DefaultParameterNameDiscoverer().getParameterNames(method);
    }

    @Nullable
    Duration duration(String attribute, String text, Consumer<Duration> check) {
        String resolved = text(attribute, text);
        Duration value = resolved.isBlank() ? null : create(attribute + " = ", () -> Quantities.duration(resolved));
        return value == null ? null : valid(attribute, value, check);
    }

    @Nullable
    Integer number(String attribute, int value, Consumer<Integer> check) {
        return value == NOT_GIVEN ? null : valid(attribute, value, check);
    }

    /** @param values the array that has the value, or none */
    @SuppressWarnings("unchecked")
    <T> @Nullable T single(String attribute, Object values) {
        int count = Array.getLength(values);
        if (count > 1) {
            problems.add(attribute + " has " + count + " values. Give one.");
        }
        return count == 0 ? null : (T) Array.get(values, 0);
    }

    /** The value, unless {@code check} refuses it. */
    <T> @Nullable T valid(String attribute, T value, Consumer<T> check) {
        return create(attribute + ": ", () -> {
            check.accept(value);
            return value;
        });
    }

    /** Null if {@code factory} refuses its arguments. Its message is then a problem, after the prefix. */
    <T> @Nullable T create(String prefix, Supplier<T> factory) {
        try {
            return factory.get();
        } catch (IllegalArgumentException invalid) {
            problems.add(prefix + invalid.getMessage());
            return null;
        }
    }
}
