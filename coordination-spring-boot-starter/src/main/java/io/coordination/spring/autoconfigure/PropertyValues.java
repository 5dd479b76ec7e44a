package io.coordination.spring.autoconfigure;

import io.coordination.spring.autoconfigure.CoordinationProperties.Store;
import io.coordination.spring.settings.Quantities;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.unit.DataSize;

/** Parses values that Spring Boot cannot convert, or explains what to write instead. */
final class PropertyValues {

    private static final Pattern DATABASE = Pattern.compile(
            "(postgre|pg|psql|mysql|maria|h2|aurora|data.?base|data.?source|db|rdbms|sql|jdbc|r2dbc|jpa).*");
    private static final Pattern REDIS = Pattern.compile("(redis|valkey|elasticache|lettuce|jedis).*");
    private static final Pattern THIS_JVM = Pattern.compile("(in.?)?(memory|jvm|process)|none");

    private PropertyValues() {}

    /**
     * Parses a value that Spring Boot failed to bind.
     *
     * @param bindFailure the exception thrown by Spring Boot
     * @throws IllegalArgumentException if the value is invalid, with the advice as its message
     */
    static Object read(ConfigurationPropertyName name, String text, Class<?> type, Exception bindFailure) {
        if (type == Duration.class) {
            return Quantities.duration(text);
        } else if (type == DataSize.class) {
            return Quantities.size(text);
        } else if (type == Integer.class) {
            return Quantities.number(text);
        }
        throw new IllegalArgumentException(advice(name, text, type, bindFailure));
    }

    private static String advice(ConfigurationPropertyName name, String text, Class<?> type, Exception bindFailure) {
        if (type == Boolean.class) {
            return "The value must be true or false, but was \"" + text + "\".";
        } else if (type == Store.class) {
            return storeHint(text.strip().toLowerCase(Locale.ROOT)) + valuesOf(type);
        } else if (type.isEnum()) {
            return valuesOf(type);
        } else if (isSection(type)) {
            return "This section must not have a value. Set the properties under it, such as "
                    + PropertyNames.firstUnder(name) + ".";
        }
        return "The value cannot be read as " + type.getSimpleName() + ": "
                + NestedExceptionUtils.getMostSpecificCause(bindFailure).getMessage();
    }

    static boolean isSection(Class<?> type) {
        return type.isRecord() || type == Map.class;
    }

    private static String storeHint(String product) {
        if (DATABASE.matcher(product).matches()) {
            return "For a database, use jdbc. ";
        } else if (REDIS.matcher(product).matches()) {
            return "For Redis or Valkey, use redis. ";
        }
        return THIS_JVM.matcher(product).matches() ? "For locks within this JVM, use local. " : "";
    }

    static String valuesOf(Class<?> type) {
        return Arrays.stream(type.getEnumConstants())
                .map(constant ->
                        ((Enum<?>) constant).name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .collect(Collectors.joining(", ", "The value must be one of ", "."));
    }
}
