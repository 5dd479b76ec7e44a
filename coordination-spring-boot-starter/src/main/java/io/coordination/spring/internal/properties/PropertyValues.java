package io.coordination.spring.internal.properties;

import io.coordination.operation.OperationOptions;
import io.coordination.spring.autoconfigure.CoordinationProperties.Store;
import io.coordination.spring.settings.Quantities;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.unit.DataSize;

/** Parses values that Spring Boot cannot convert, or explains what to write instead. */
final class PropertyValues {

    private static final Pattern DATABASE_PATTERN = Pattern.compile(
            "(postgre|pg|psql|mysql|maria|h2|aurora|data.?base|data.?source|db|rdbms|sql|jdbc|r2dbc|jpa).*");
    private static final Pattern REDIS_PATTERN = Pattern.compile("(redis|valkey|elasticache|lettuce|jedis).*");
    private static final Pattern LOCAL_STORE_PATTERN = Pattern.compile("(in.?)?(memory|jvm|process)|none");

    private PropertyValues() {}

    /**
     * Parses a value that Spring Boot failed to bind.
     *
     * @param bindFailure the exception thrown by Spring Boot
     * @throws IllegalArgumentException if the value is invalid, with the advice as its message
     */
    static @Nullable Object parse(ConfigurationPropertyName name, String text, Class<?> type, Exception bindFailure) {
        String withoutLimit = text.strip().equalsIgnoreCase("none") ? name.toString() : "";
        if (withoutLimit.equals("coordination.operations.deadline")) {
            return null;
        } else if (withoutLimit.matches("coordination\\.operations\\.(queue-)?timeout")) {
            // Null would select the default
            return OperationOptions.LONGEST;
        } else if (type == Duration.class) {
            return Quantities.parseDuration(text);
        } else if (type == DataSize.class) {
            return Quantities.parseSize(text);
        } else if (type == Integer.class) {
            return Quantities.parseNumber(text);
        }
        throw new IllegalArgumentException(buildAdvice(name, text, type, bindFailure));
    }

    private static String buildAdvice(
            ConfigurationPropertyName name, String text, Class<?> type, Exception bindFailure) {
        if (type == Boolean.class) {
            return "The value must be true or false, but was \"" + text + "\".";
        } else if (type == Store.class) {
            return storeHint(text.strip().toLowerCase(Locale.ROOT)) + describeAllowedValues(type);
        } else if (type.isEnum()) {
            return describeAllowedValues(type);
        } else if (isSection(type)) {
            return "This section must not have a value. Set the properties under it, such as "
                    + PropertyNames.exampleUnder(name) + ".";
        }
        return "The value cannot be read as " + type.getSimpleName() + ": "
                + NestedExceptionUtils.getMostSpecificCause(bindFailure).getMessage();
    }

    static boolean isSection(Class<?> type) {
        return type.isRecord() || type == Map.class;
    }

    private static String storeHint(String product) {
        if (DATABASE_PATTERN.matcher(product).matches()) {
            return "For a database, use jdbc. ";
        } else if (REDIS_PATTERN.matcher(product).matches()) {
            return "For Redis or Valkey, use redis. ";
        }
        return LOCAL_STORE_PATTERN.matcher(product).matches() ? "For locks within this JVM, use local. " : "";
    }

    static String describeAllowedValues(Class<?> type) {
        return Arrays.stream(type.getEnumConstants())
                .map(constant ->
                        ((Enum<?>) constant).name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .collect(Collectors.joining(", ", "The value must be one of ", "."));
    }
}
