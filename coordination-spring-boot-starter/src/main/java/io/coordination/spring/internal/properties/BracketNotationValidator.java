package io.coordination.spring.internal.properties;

import java.util.Map;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Finds configuration properties whose map key requires bracket notation but does not use it. Without brackets, Spring
 * Boot would read the key {@code my.seat} as a property {@code seat} of {@code my}, and {@code order:ship} as
 * {@code ordership}.
 */
final class BracketNotationValidator {

    private BracketNotationValidator() {}

    static void check(Iterable<ConfigurationPropertySource> sources, Map<ConfigurationPropertyName, String> problems) {
        for (ConfigurationPropertySource source : sources) {
            // Environment variables use underscores for dots and dashes, so EnvironmentVariables resolves their entries
            if (source.getUnderlyingSource() instanceof EnumerablePropertySource<?> enumerable
                    && !(enumerable instanceof SystemEnvironmentPropertySource)) {
                for (String rawName : enumerable.getPropertyNames()) {
                    ConfigurationPropertyName parsedName = ConfigurationPropertyName.adapt(rawName, '.');
                    for (NamedSection section : NamedSection.values()) {
                        if (section.prefix().isAncestorOf(parsedName)) {
                            check(section, rawName, parsedName, problems);
                        }
                    }
                }
            }
        }
    }

    private static void check(
            NamedSection section,
            String rawName,
            ConfigurationPropertyName parsedName,
            Map<ConfigurationPropertyName, String> problems) {
        ConfigurationPropertyName prefix = section.prefix();
        int position = prefix.getNumberOfElements();
        int trailingElements = section.hasProperties() ? 1 : 0;
        // The first name in a file may begin with a byte order mark
        String lastPrefixElement = prefix.getLastElement(ConfigurationPropertyName.Form.DASHED);
        String name = rawName.replaceFirst("(?i)^.*?" + lastPrefixElement + "]?\\.?\\[?", "");
        String key = parsedName.getElement(position, ConfigurationPropertyName.Form.ORIGINAL);
        boolean isKeyIntact = parsedName.getNumberOfElements() <= position + 1 + trailingElements
                && ((name + ".").startsWith(key + ".") || name.startsWith(key + "]"));
        if (!isKeyIntact) {
            int end = trailingElements > 0 && name.contains(".") ? name.lastIndexOf('.') : name.length();
            problems.put(
                    parsedName,
                    "This property is not bound to any setting. " + section.keyDescription
                            + " with characters other than letters, digits, - and _ must be written in brackets,"
                            + " and quoted in YAML: " + prefix + ".\"[" + name.substring(0, end) + "]\""
                            + name.substring(end) + ".");
        }
    }
}
