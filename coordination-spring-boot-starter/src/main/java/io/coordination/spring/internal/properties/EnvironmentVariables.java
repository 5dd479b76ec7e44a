package io.coordination.spring.internal.properties;

import io.coordination.spring.settings.VariableNames;
import io.coordination.spring.settings.VariableNames.Variable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Binds environment variables to named locks, topics, groups and members. Without this class, Spring Boot would read
 * {@code SEND_INVOICES_LEASE} as the property {@code invoices.lease} of the lock {@code send}. The application's
 * environment is not modified.
 */
public final class EnvironmentVariables {

    private final List<ConfigurationPropertySource> sources = new ArrayList<>();

    /** The error messages for variables that match no entry, by property name. */
    final Map<ConfigurationPropertyName, String> problems = new LinkedHashMap<>();

    private final Map<NamedSection, Map<String, Variable>> variableOnlyEntries = new EnumMap<>(NamedSection.class);

    /** The properties under {@code coordination} that have explicit, dotted names, as in a configuration file. */
    private final List<ConfigurationProperty> explicitProperties = new ArrayList<>();

    /**
     * An environment variable, split into the words of the entry's name and the property of that entry (null if the
     * entry is a plain value).
     */
    private record ParsedVariable(
            ConfigurationProperty variable,
            List<String> words,
            @Nullable String property) {}

    EnvironmentVariables(Iterable<ConfigurationPropertySource> originalSources) {
        for (ConfigurationPropertySource source : originalSources) {
            findPropertiesUnder(PropertyNames.ROOT, source)
                    .filter(property -> !isEnvironmentSource(source) || isExplicit(property))
                    .forEach(explicitProperties::add);
        }
        for (ConfigurationPropertySource source : originalSources) {
            sources.add(
                    isEnvironmentSource(source) && source instanceof IterableConfigurationPropertySource variables
                            ? translate(variables)
                            : source);
        }
    }

    public static EnvironmentVariables of(Environment environment) {
        return new EnvironmentVariables(ConfigurationPropertySources.get(environment));
    }

    /** Returns all sources in order, with the variables under the names that a configuration file would use. */
    public List<ConfigurationPropertySource> sources() {
        return sources;
    }

    /** Returns the entries of all sources, such as {@code coordination.locks.names.seat}. */
    public List<ConfigurationPropertyName> entries(NamedSection section) {
        return sources.stream()
                .flatMap(source -> findPropertiesUnder(section.prefix(), source))
                .map(property -> property.getName().chop(section.prefix().getNumberOfElements() + 1))
                .toList();
    }

    public VariableNames names(NamedSection section) {
        return new VariableNames(variableOnlyEntries.getOrDefault(section, Map.of()));
    }

    private VariableSource translate(IterableConfigurationPropertySource variables) {
        List<ConfigurationPropertyName> hidden = new ArrayList<>(findKubernetesVariables(variables));
        VariableSource filtered = new VariableSource(variables, List.copyOf(hidden), Map.of());
        Map<ConfigurationPropertyName, ConfigurationProperty> added = new LinkedHashMap<>();
        for (NamedSection section : NamedSection.values()) {
            hidden.add(section.prefix());
            findPropertiesUnder(section.prefix(), filtered)
                    .filter(EnvironmentVariables::isExplicit)
                    .forEach(variable -> add(variable, added));
            findPropertiesUnder(section.prefix(), filtered)
                    .filter(variable -> !isExplicit(variable))
                    .map(variable -> parse(section, variable))
                    .filter(Objects::nonNull)
                    // Sort short names first: the first variable of an entry determines its key, and releases 0.1 and
                    // 0.2 read only single-word names
                    .sorted(Comparator.comparing(
                                    (ParsedVariable parsed) -> parsed.words().size())
                            .thenComparing(parsed -> nameOf(parsed.variable())))
                    .forEach(parsed -> add(section, parsed, added));
        }
        return new VariableSource(variables, hidden, added);
    }

    /**
     * Returns the variables that Kubernetes injects. For a service {@code x}, these include {@code X_PORT=tcp://...},
     * {@code X_PORT_80_TCP} and {@code X_SERVICE_HOST}.
     */
    private static List<ConfigurationPropertyName> findKubernetesVariables(ConfigurationPropertySource variables) {
        return findPropertiesUnder(PropertyNames.ROOT, variables)
                .filter(variable ->
                        variable.getName().getLastElement(Form.UNIFORM).equals("port")
                                && variable.getValue().toString().matches("(tcp|udp|sctp)://.*"))
                .map(ConfigurationProperty::getName)
                .flatMap(port -> Stream.of(port, port.getParent().append("service")))
                .toList();
    }

    private @Nullable ParsedVariable parse(NamedSection section, ConfigurationProperty variable) {
        List<String> allWords = List.of(nameOf(variable).split("_+", -1));
        int count = variable.getName().getNumberOfElements() - section.prefix().getNumberOfElements();
        List<String> words = allWords.subList(Math.max(0, allWords.size() - count), allWords.size());
        if (!section.hasProperties()) {
            return new ParsedVariable(variable, words, null);
        }
        List<String> properties = PropertyNames.entryProperties(section);
        for (int end = 1; end < words.size(); end++) {
            String suffix = VariableNames.letters(String.join("", words.subList(end, words.size())));
            for (String property : properties) {
                if (VariableNames.letters(property).equals(suffix)) {
                    return new ParsedVariable(variable, words.subList(0, end), property);
                }
            }
        }
        reject(
                variable,
                "must end with a name and one of "
                        + String.join(", ", properties).replace('-', '_').toUpperCase(Locale.ROOT) + ".");
        return null;
    }

    private void add(
            NamedSection section, ParsedVariable parsed, Map<ConfigurationPropertyName, ConfigurationProperty> added) {
        ConfigurationProperty variable = parsed.variable();
        ConfigurationPropertyName entryName = entryName(section, parsed);
        if (entryName != null) {
            ConfigurationPropertyName name =
                    parsed.property() == null ? entryName : entryName.append(parsed.property());
            add(new ConfigurationProperty(name, variable.getValue(), variable.getOrigin()), added);
        }
    }

    private void add(ConfigurationProperty variable, Map<ConfigurationPropertyName, ConfigurationProperty> added) {
        ConfigurationProperty other = added.putIfAbsent(variable.getName(), variable);
        if (other != null && !other.getValue().equals(variable.getValue())) {
            reject(variable, "conflicts with the value of " + nameOf(other) + ". Remove one of them.");
        }
    }

    /**
     * Returns the explicitly configured entry that the variable matches, or else a new entry. Returns null if the
     * variable matches several entries.
     */
    private @Nullable ConfigurationPropertyName entryName(NamedSection section, ParsedVariable parsed) {
        String key = String.join(section.separator, parsed.words()).toLowerCase(Locale.ROOT);
        Variable variable = new Variable(nameOf(parsed.variable()), key);
        Map<String, ConfigurationPropertyName> entries = explicitEntries(section);
        List<String> matching = variable.findMatches(entries.keySet());
        if (matching.isEmpty()) {
            Variable first = variableOnlyEntries
                    .computeIfAbsent(section, ignored -> new HashMap<>())
                    .computeIfAbsent(normalizeKey(section, key), ignored -> variable);
            return section.prefix().append("[" + first.entry() + "]");
        } else if (matching.size() == 1) {
            return entries.get(matching.get(0));
        } else if (matching.contains(key) && (parsed.words().size() == 1 || !section.hasProperties())) {
            return entries.get(key);
        }
        reject(
                parsed.variable(),
                "matches several names: " + matching
                        + ". Reference a variable from the intended entry instead, such as ${MY_VARIABLE}.");
        return null;
    }

    /**
     * Normalizes a key for comparison. Member keys keep their separators, because 10.0.1.11 and 10.0.11.1 have the same
     * digits.
     */
    private static String normalizeKey(NamedSection section, String key) {
        return section.hasProperties() ? VariableNames.letters(key) : key;
    }

    /** Returns the explicitly configured entries, by key. */
    private Map<String, ConfigurationPropertyName> explicitEntries(NamedSection section) {
        ConfigurationPropertyName prefix = section.prefix();
        int position = prefix.getNumberOfElements();
        Map<String, ConfigurationPropertyName> entries = new TreeMap<>();
        explicitProperties.stream()
                .map(ConfigurationProperty::getName)
                .filter(prefix::isAncestorOf)
                .forEach(
                        name -> entries.putIfAbsent(name.getElement(position, Form.ORIGINAL), name.chop(position + 1)));
        return entries;
    }

    /** Records a problem, unless a placeholder references the variable, in which case it may have any name. */
    private void reject(ConfigurationProperty variable, String reason) {
        String name = nameOf(variable);
        if (explicitProperties.stream()
                .noneMatch(property -> property.getValue().toString().contains("${" + name))) {
            problems.put(variable.getName(), "The environment variable " + name + " " + reason);
        }
    }

    private static boolean isEnvironmentSource(ConfigurationPropertySource source) {
        return source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource;
    }

    /**
     * Returns whether the variable has a dotted name. Containers allow names such as
     * {@code coordination.locks.names.send-invoices.lease}.
     */
    private static boolean isExplicit(ConfigurationProperty variable) {
        return nameOf(variable).contains(".");
    }

    private static String nameOf(ConfigurationProperty variable) {
        return variable.getOrigin() instanceof PropertySourceOrigin origin
                ? origin.getPropertyName()
                : variable.getName().toString();
    }

    private static Stream<ConfigurationProperty> findPropertiesUnder(
            ConfigurationPropertyName prefix, ConfigurationPropertySource source) {
        return source instanceof IterableConfigurationPropertySource names
                ? names.stream()
                        .filter(prefix::isAncestorOf)
                        .map(source::getConfigurationProperty)
                        .filter(Objects::nonNull)
                : Stream.empty();
    }
}
