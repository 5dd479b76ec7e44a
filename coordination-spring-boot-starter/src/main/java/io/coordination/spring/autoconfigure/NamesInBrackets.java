package io.coordination.spring.autoconfigure;

import java.util.Map;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Finds names that require bracket notation but do not use it. Spring Boot would look for a property {@code seat} in
 * {@code my.seat}, and would read {@code order:ship} as {@code ordership}.
 */
final class NamesInBrackets {

    private NamesInBrackets() {}

    static void check(Iterable<ConfigurationPropertySource> sources, Map<ConfigurationPropertyName, String> problems) {
        for (ConfigurationPropertySource source : sources) {
            // Environment variables use underscores for dots and dashes, so EnvironmentVariables resolves their entries
            if (source.getUnderlyingSource() instanceof EnumerablePropertySource<?> all
                    && !(all instanceof SystemEnvironmentPropertySource)) {
                for (String written : all.getPropertyNames()) {
                    ConfigurationPropertyName read = ConfigurationPropertyName.adapt(written, '.');
                    for (NamedSection section : NamedSection.values()) {
                        if (section.prefix().isAncestorOf(read)) {
                            check(section, written, read, problems);
                        }
                    }
                }
            }
        }
    }

    private static void check(
            NamedSection section,
            String written,
            ConfigurationPropertyName read,
            Map<ConfigurationPropertyName, String> problems) {
        ConfigurationPropertyName prefix = section.prefix();
        int position = prefix.getNumberOfElements();
        int following = section.hasProperties() ? 1 : 0;
        // The first name in a file may begin with a byte order mark
        String last = prefix.getLastElement(ConfigurationPropertyName.Form.DASHED);
        String name = written.replaceFirst("(?i)^.*?" + last + "]?\\.?\\[?", "");
        String key = read.getElement(position, ConfigurationPropertyName.Form.ORIGINAL);
        boolean isWhole = read.getNumberOfElements() <= position + 1 + following
                && ((name + ".").startsWith(key + ".") || name.startsWith(key + "]"));
        if (!isWhole) {
            int end = following > 0 && name.contains(".") ? name.lastIndexOf('.') : name.length();
            problems.put(
                    read,
                    "This property is not bound to any setting. " + section.keyDescription() + " with characters other than letters, digits, - and _ must be written in brackets," + " and quoted in YAML: " + prefix + ".\"[" + name.substring(0, end) + "]\"" + name.substring(end) + ".");
        }
    }
}
