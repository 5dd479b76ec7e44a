package io.coordination.spring.internal.annotation;

import io.coordination.spring.settings.Quantities;
import java.lang.annotation.Annotation;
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
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationConfigurationException;

/**
 * Reads the attributes of an annotation on one method. An invalid attribute is added to the problems and treated as
 * unset.
 */
public record AnnotationAttributes(
        ConfigurableBeanFactory beans, Method method, Class<?> targetClass, List<String> problems) {

    private static final int NOT_SET = -1;

    /** Returns a constant string attribute with its placeholders resolved, or an empty string if it is not set. */
    public String text(String attribute, String text) {
        int initialProblemCount = problems.size();
        String resolved = text.isEmpty() ? "" : resolve(attribute, text);
        return problems.size() > initialProblemCount ? "" : resolved;
    }

    /** Like {@link #text}, but returns the value even if it is invalid. */
    public String resolve(String attribute, String text) {
        if (text.contains("#{")) {
            rejectExpression(attribute, text);
        }
        return resolvePlaceholders(attribute, text);
    }

    /** Resolves {@code ${...}} placeholders. */
    public String resolvePlaceholders(String attribute, String text) {
        String resolved;
        try {
            resolved = beans.resolveEmbeddedValue(text);
        } catch (IllegalArgumentException unresolvable) {
            resolved = text;
        }
        // Checked even if the application allows unresolvable placeholders, because such a lock name is always a
        // mistake
        if (resolved != null && resolved.contains("${")) {
            problems.add(attribute + " = \"" + text
                    + "\" refers to an undefined property. Define it, or specify a default: ${property:default}.");
        }
        return resolved == null ? "" : resolved;
    }

    /**
     * Rejects a name such as {@code 'order-' + #id}. Names are not expressions, so this literal text would become the
     * lock name.
     */
    public void checkName(String name) {
        @Nullable String @Nullable [] parameters = parameterNames();
        boolean refersToArgument = !name.contains("#{")
                && IntStream.range(0, Signatures.parameterCount(method))
                        .mapToObj(i -> "[pa]" + i + (parameters == null ? "" : "|" + parameters[i]))
                        .anyMatch(argument -> Pattern.compile("(?<![\\p{L}\\p{N}])#(" + argument + ")\\b")
                                .matcher(name)
                                .find());
        if (refersToArgument) {
            rejectExpression("name", name);
        }
    }

    private void rejectExpression(String attribute, String text) {
        problems.add(attribute + " = \"" + text + "\" contains an expression, but must be the same for all calls."
                + " Use a key for values that differ between calls, such as @WithLock(name = \"order\", key ="
                + " \"#id\"), and ${...} for properties.");
    }

    public @Nullable String @Nullable [] parameterNames() {
        return new DefaultParameterNameDiscoverer().getParameterNames(method);
    }

    public @Nullable Duration readDuration(String attribute, String text, Consumer<Duration> check) {
        String resolved = text(attribute, text);
        Duration value =
                resolved.isBlank() ? null : tryCreate(attribute + " = ", () -> Quantities.parseDuration(resolved));
        return value == null ? null : validate(attribute, value, check);
    }

    public @Nullable Integer readNumber(String attribute, int value, Consumer<Integer> check) {
        return value == NOT_SET ? null : validate(attribute, value, check);
    }

    /**
     * Reads an optional attribute that is declared as an array. Returns null if it is not set.
     *
     * @param values an array that contains the value, or an empty array
     */
    @SuppressWarnings("unchecked")
    public <T> @Nullable T readSingleValue(String attribute, Object values) {
        int count = Array.getLength(values);
        if (count > 1) {
            problems.add(attribute + " has " + count + " values. Specify only one.");
        }
        return count == 0 ? null : (T) Array.get(values, 0);
    }

    /** Returns the value, or null if {@code check} rejects it. */
    public <T> @Nullable T validate(String attribute, T value, Consumer<T> check) {
        return tryCreate(attribute + ": ", () -> {
            check.accept(value);
            return value;
        });
    }

    /**
     * Returns null if {@code factory} rejects its arguments. The exception message is then added to the problems, with
     * the given prefix.
     */
    public <T> @Nullable T tryCreate(String prefix, Supplier<T> factory) {
        try {
            return factory.get();
        } catch (IllegalArgumentException invalid) {
            problems.add(prefix + invalid.getMessage());
            return null;
        }
    }

    /**
     * Returns the annotation merged with its composed annotations, or null if it is absent or has conflicting
     * attributes.
     */
    public static <A extends Annotation> @Nullable A findAnnotation(
            Method method, Class<A> type, List<String> problems) {
        return findOrReportConflict(() -> AnnotatedElementUtils.findMergedAnnotation(method, type), problems);
    }

    public static <T> @Nullable T findOrReportConflict(Supplier<@Nullable T> search, List<String> problems) {
        try {
            return search.get();
        } catch (AnnotationConfigurationException conflict) {
            problems.add("the annotation has conflicting attributes: " + conflict.getMessage());
            return null;
        }
    }
}
