package io.coordination.spring.internal.properties;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.core.env.Environment;

/**
 * A test of a property that decides which beans exist. It is a value, so that an application that was processed ahead
 * of time can repeat it at startup.
 *
 * @param name a property; {@code a[*]} for the elements of a list, {@code a.*} for the keys of a {@link NamedSection},
 *     or {@code a.*.b} for a property of its entries
 * @param values the values that match. If there are none, any element or key matches, and any single value but false.
 */
public record Setting(String name, boolean matchIfMissing, List<String> values) {

    public static final Setting ENABLED = new Setting("coordination.enabled", true, List.of());

    static final Set<String> FALSE_VALUES = Set.of("false", "no", "off", "0");
    private static final String ELEMENTS = "[*]";

    /** Returns a setting that does not match if the property is missing. */
    public static Setting of(String name, String... values) {
        return new Setting(name, false, List.of(values));
    }

    public boolean matches(Environment environment) {
        return matches(read(environment));
    }

    boolean matches(List<String> found) {
        if (found.isEmpty()) {
            return matchIfMissing;
        }
        return values.isEmpty()
                ? name.contains("*") || !FALSE_VALUES.contains(found.get(0))
                : found.stream().anyMatch(values::contains);
    }

    /** Returns the name as a user would write it. */
    String property() {
        return name.replaceFirst("(\\[\\*]|\\.\\*)$", "");
    }

    static String describeValue(List<String> found) {
        return found.isEmpty() ? "not set" : String.join(", ", found);
    }

    List<String> read(Environment environment) {
        Stream<String> found;
        if (name.endsWith(ELEMENTS)) {
            found =
                    Binder.get(environment)
                            .bind(property(), Bindable.listOf(String.class))
                            .orElseGet(List::of)
                            .stream();
        } else if (name.contains("*")) {
            found = readEntries(environment);
        } else {
            found = Stream.of(
                    normalize(Binder.get(environment).bind(name, String.class).orElseGet(() -> "")));
        }
        return found.filter(value -> !value.isBlank()).distinct().toList();
    }

    /** Reads only text: {@link StrictBindHandlerAdvisor} accepts more formats than a binder, and reports invalid values. */
    private Stream<String> readEntries(Environment environment) {
        EnvironmentVariables variables = EnvironmentVariables.of(environment);
        Binder binder = new Binder(variables.sources(), new PropertySourcesPlaceholdersResolver(environment));
        String property = name.substring(name.lastIndexOf('.') + 1);
        return Stream.of(NamedSection.values())
                .filter(section -> name.startsWith(section.prefix() + ".*"))
                .flatMap(section -> variables.entries(section).stream())
                .map(entry -> property.equals("*")
                        ? entry.getLastElement(Form.ORIGINAL)
                        : normalize(binder.bind(entry.append(property), Bindable.of(String.class))
                                .orElseGet(() -> "")));
    }

    private static String normalize(String value) {
        return value.strip().toLowerCase(Locale.ROOT);
    }
}
