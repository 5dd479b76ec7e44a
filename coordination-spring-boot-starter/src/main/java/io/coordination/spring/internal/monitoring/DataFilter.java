package io.coordination.spring.internal.monitoring;

import io.coordination.runtime.LogText;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * Implements {@code coordination.page.hide-data} for all endpoints. A report passes through {@link #apply}. Data that
 * becomes part of a sentence passes through one of the other methods first.
 */
public enum DataFilter {
    SHOW,
    HIDE;

    public static final String PLACEHOLDER = "(hidden)";

    private static final Pattern CLASS_NAME = Pattern.compile("[\\w$]+\\.[\\w$.]+");

    private static final ClassValue<RecordComponent[]> COMPONENTS = new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
            RecordComponent[] components = type.getRecordComponents();
            Stream.of(components).forEach(component -> ReflectionUtils.makeAccessible(component.getAccessor()));
            return components;
        }
    };

    public static DataFilter of(boolean hideData) {
        return hideData ? HIDE : SHOW;
    }

    /** Filters a key, an id, or a text that may contain one. An empty text stays empty. */
    public String text(String data) {
        return this == SHOW || data.isEmpty() ? data : PLACEHOLDER;
    }

    /** Describes an exception. */
    public String failure(Throwable failure) {
        return this == SHOW ? LogText.describe(failure) : failure.getClass().getName();
    }

    /**
     * Filters an exception that is only known as text. A text that does not start with a class name is hidden
     * entirely, because an overridden {@code toString} may start with application data.
     */
    public String failure(String description) {
        String prefix = description.split(":", 2)[0];
        return this == HIDE && CLASS_NAME.matcher(prefix).matches() ? prefix : text(description);
    }

    /** Filters the {@link ApplicationData} of a record, and of the records and lists within it. */
    @SuppressWarnings("unchecked") // The copy has the class of the original
    public <R extends Record> R apply(R report) {
        return this == SHOW ? report : (R) copy(report);
    }

    private Record copy(Record original) {
        RecordComponent[] components = COMPONENTS.get(original.getClass());
        Class<?>[] types = new Class<?>[components.length];
        List<@Nullable Object> values = new ArrayList<>();
        try {
            for (int i = 0; i < components.length; i++) {
                RecordComponent component = components[i];
                types[i] = component.getType();
                values.add(filter(
                        component.getAccessor().invoke(original), component.getAnnotation(ApplicationData.class)));
            }
            return ReflectionUtils.accessibleConstructor(original.getClass(), types)
                    .newInstance(values.toArray());
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException(
                    "The data in " + original.getClass().getName() + " cannot be hidden.", failure);
        }
    }

    private @Nullable Object filter(@Nullable Object value, @Nullable ApplicationData mark) {
        if (value instanceof Record nested) {
            return copy(nested);
        } else if (value instanceof List<?> list) {
            return list.stream()
                    .flatMap(element -> Stream.ofNullable(filter(element, mark)))
                    .toList();
        } else if (mark != null && value instanceof String data) {
            return switch (mark.value()) {
                case IDENTIFIER -> text(data);
                case CONTENT -> null;
                case FAILURE -> failure(data);
                case EXPLAINED_FAILURE -> explainedFailure(data);
            };
        }
        return value;
    }

    private String explainedFailure(String sentence) {
        String[] parts = sentence.split(": ", 2);
        return parts.length == 1 ? sentence : parts[0] + ": " + failure(parts[1]);
    }
}
