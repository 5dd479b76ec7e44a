package io.coordination.spring.autoconfigure;

import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.ResolvableType;

/** Lists the names of all properties and suggests a correction for a misspelled name. */
final class PropertyNames {

    static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("coordination");

    private PropertyNames() {}

    /**
     * Returns the property that shares the most characters with {@code unknown} in the same order and has the fewest
     * extra characters.
     */
    static String nearest(ConfigurationPropertyName unknown) {
        String text = unknown.toString();
        return all(unknown)
                .map(ConfigurationPropertyName::toString)
                .max(Comparator.comparingInt(name -> 3 * common(text, name) - name.length()))
                .orElse("");
    }

    /** Whether the names differ by one letter, ignoring dots and dashes. */
    static boolean isMisspelt(ConfigurationPropertyName unknown, String nearest) {
        String written = unknown.toString().replaceAll("[-.]", "");
        String right = nearest.replaceAll("[-.]", "");
        int others = written.length() + right.length() - 2 * common(written, right);
        return others == 1 || others == 2;
    }

    /** Returns an example of a property in the given section. */
    static ConfigurationPropertyName firstUnder(ConfigurationPropertyName section) {
        return all(section).filter(section::isAncestorOf).findFirst().orElse(section);
    }

    /** Returns the properties that each entry of the section has, such as {@code wait-at-most}. */
    static List<String> ofEntries(NamedSection section) {
        return all(ROOT)
                .filter(section.prefix()::isAncestorOf)
                .map(name -> name.getLastElement(ConfigurationPropertyName.Form.DASHED))
                .toList();
    }

    private static Stream<ConfigurationPropertyName> all(ConfigurationPropertyName chosen) {
        return under(ROOT, ResolvableType.forClass(CoordinationProperties.class), chosen);
    }

    /** @param keySource the name from which user-defined map keys, such as lock names, are taken */
    private static Stream<ConfigurationPropertyName> under(
            ConfigurationPropertyName name, ResolvableType type, ConfigurationPropertyName chosen) {
        Class<?> raw = type.resolve(Object.class);
        if (raw == Map.class) {
            int position = name.getNumberOfElements();
            ConfigurationPropertyName key = position < chosen.getNumberOfElements()
                    ? chosen.subName(position).chop(1)
                    : ConfigurationPropertyName.of("name");
            return under(name.append(key), type.getGeneric(1), chosen);
        }
        return raw.isRecord()
                ? Stream.of(raw.getDeclaredFields())
                        .filter(field -> !Modifier.isStatic(field.getModifiers()))
                        .flatMap(field -> under(
                                name.append(DataObjectPropertyName.toDashedForm(field.getName())),
                                ResolvableType.forField(field),
                                chosen))
                : Stream.of(name);
    }

    /** The length of the longest common subsequence. */
    private static int common(String one, String other) {
        int[] longest = new int[other.length() + 1];
        for (int i = 0; i < one.length(); i++) {
            int before = 0;
            for (int j = 0; j < other.length(); j++) {
                int above = longest[j + 1];
                longest[j + 1] = one.charAt(i) == other.charAt(j) ? before + 1 : Math.max(above, longest[j]);
                before = above;
            }
        }
        return longest[other.length()];
    }
}
