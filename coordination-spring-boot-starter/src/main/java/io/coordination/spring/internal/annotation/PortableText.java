package io.coordination.spring.internal.annotation;

import io.coordination.spring.method.NumberText;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.InetAddress;
import java.time.OffsetDateTime;
import java.time.chrono.ChronoZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.StringJoiner;
import java.util.TimeZone;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/** Provides stable string forms for values whose {@code toString} differs between machines or between equal numbers. */
record PortableText(Function<Number, @Nullable String> numberFormatter) {

    private static final ClassValue<List<Field>> COMPONENTS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = Arrays.stream(type.getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .toList();
            fields.forEach(ReflectionUtils::makeAccessible);
            return fields;
        }
    };

    private static final PortableText WITH_NUMBERS = new PortableText(NumberText::of);
    private static final PortableText WITHOUT_NUMBERS = new PortableText(number -> null);

    /**
     * Returns null if {@code toString} is already stable. Points in time are formatted in UTC, and numbers as defined
     * by {@link NumberText}.
     */
    static @Nullable String of(@Nullable Object value) {
        return WITH_NUMBERS.format(value);
    }

    static boolean isMachineDependent(Object value) {
        return WITHOUT_NUMBERS.format(value) != null;
    }

    private @Nullable String format(@Nullable Object value) {
        return switch (value) {
            case Number number when !(value instanceof Record) -> numberFormatter.apply(number);
            // java.sql.Date and java.sql.Time have no time zone
            case Date date ->
                date instanceof java.sql.Date || date instanceof java.sql.Time
                        ? null
                        : date.toInstant().toString();
            case Calendar calendar -> calendar.toInstant().toString();
            case OffsetDateTime time -> time.toInstant().toString();
            case ChronoZonedDateTime<?> time -> time.toInstant().toString();
            case TimeZone zone -> zone.getID();
            case InetAddress address -> address.getHostAddress();
            case Record _ -> formatRecord(value);
            case null, default -> null;
        };
    }

    /** Returns null if all components are already stable, or if the record overrides {@code toString}. */
    private @Nullable String formatRecord(Object value) {
        String name = value.getClass().getSimpleName();
        StringJoiner generated = new StringJoiner(", ", name + "[", "]");
        StringJoiner portable = new StringJoiner(", ", name + "[", "]");
        for (Field component : COMPONENTS.get(value.getClass())) {
            Object componentValue = ReflectionUtils.getField(component, value);
            generated.add(component.getName() + "=" + componentValue);
            portable.add(component.getName() + "=" + formatComponent(componentValue));
        }
        return generated.toString().equals(value.toString())
                        && !portable.toString().equals(generated.toString())
                ? portable.toString()
                : null;
    }

    /** Formats a record component like {@code toString}, but uses the stable form for the values it contains. */
    private String formatComponent(@Nullable Object componentValue) {
        if (componentValue instanceof Set<?> set && !(componentValue instanceof SortedSet)) {
            // The iteration order of Set.of(...) differs between JVMs
            return set.stream().map(this::formatComponent).sorted().toList().toString();
        }
        String plain = String.valueOf(componentValue);
        if (componentValue instanceof Collection<?> elements && plain.equals(new ArrayList<>(elements).toString())) {
            return elements.stream().map(this::formatComponent).toList().toString();
        }
        if (componentValue instanceof Map<?, ?> map && plain.equals(new LinkedHashMap<>(map).toString())) {
            return map.entrySet().stream()
                    .map(entry -> formatComponent(entry.getKey()) + "=" + formatComponent(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (componentValue instanceof Optional<?> optional) {
            return optional.map(this::formatComponent).toString();
        }
        return Objects.requireNonNullElse(format(componentValue), plain);
    }
}
