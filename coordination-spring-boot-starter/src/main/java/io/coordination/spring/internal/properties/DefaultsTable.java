package io.coordination.spring.internal.properties;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/**
 * The property values that {@code coordination.defaults} selects. No other class knows which version applies: a default
 * that differs between the versions is a property with a row in the table.
 *
 * <p>The table is not added to the environment, where it would override sources that are added later, such as a
 * {@code @PropertySource}.
 */
public final class DefaultsTable {

    public static final ConfigurationPropertyName PROPERTY = ConfigurationPropertyName.of("coordination.defaults");

    private static final String V2_RESOURCE = "io/coordination/spring/internal/defaults-v2.properties";

    private DefaultsTable() {}

    /**
     * Returns the table that the application's properties select. The table of v1 is empty, because those defaults are
     * declared with the properties.
     */
    public static ConfigurationPropertySource selectedBy(Binder application) {
        try {
            return new MapConfigurationPropertySource(
                    configuredVersion(application).equals("v2")
                            ? PropertiesLoaderUtils.loadProperties(new ClassPathResource(V2_RESOURCE))
                            : Map.of());
        } catch (IOException e) {
            throw new UncheckedIOException(V2_RESOURCE + " could not be read from the jar of the starter.", e);
        }
    }

    /** Returns the value of the property, or an empty string if it is not set. */
    public static String configuredVersion(Binder application) {
        return normalize(application.bind(PROPERTY.toString(), String.class).orElseGet(() -> ""));
    }

    /** Returns whether the property may have this value. An empty value selects v1. */
    public static boolean isValidVersion(String text) {
        return List.of("", "v1", "v2").contains(normalize(text));
    }

    private static String normalize(String text) {
        return text.strip().toLowerCase(Locale.ROOT);
    }
}
