package io.coordination.spring.internal.properties;

import io.coordination.spring.autoconfigure.CoordinationProperties;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.ResolvableType;

/** Lists the names of all properties and suggests a correction for a misspelled name. */
public final class PropertyNames {

    public static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("coordination");

    private PropertyNames() {}

    /**
     * Returns the property name that is most similar to {@code unknown}, preferring a long common subsequence and few
     * extra characters.
     */
    public static String closestMatch(ConfigurationPropertyName unknown) {
        String text = unknown.toString();
        return listAllNames(unknown)
                .map(ConfigurationPropertyName::toString)
                .max(Comparator.comparingInt(name -> 3 * commonSubsequenceLength(text, name) - name.length()))
                .orElse("");
    }

    /** Whether the names differ by one letter, ignoring dots and dashes. */
    static boolean isMisspelled(ConfigurationPropertyName unknown, String closestMatch) {
        String written = unknown.toString().replaceAll("[-.]", "");
        String correct = closestMatch.replaceAll("[-.]", "");
        int differences = written.length() + correct.length() - 2 * commonSubsequenceLength(written, correct);
        return differences == 1 || differences == 2;
    }

    /** Returns an example of a property in the given section. */
    static String exampleUnder(ConfigurationPropertyName section) {
        return section.equals(NamedSection.MEMBERS.prefix())
                ? section + ".box-a=ws://a:8090 for the instance with coordination.node-id=box-a"
                : listAllNames(section)
                        .filter(section::isAncestorOf)
                        .findFirst()
                        .orElse(section)
                        .toString();
    }

    /** Returns the properties that each entry of the section has, such as {@code wait-at-most}. */
    static List<String> entryProperties(NamedSection section) {
        return listAllNames(ROOT)
                .filter(section.prefix()::isAncestorOf)
                .map(name -> name.getLastElement(ConfigurationPropertyName.Form.DASHED))
                .toList();
    }

    private static Stream<ConfigurationPropertyName> listAllNames(ConfigurationPropertyName keySource) {
        return listNamesUnder(ROOT, ResolvableType.forClass(CoordinationProperties.class), keySource);
    }

    /**
     * Lists the names of all properties under the given name.
     *
     * @param keySource the name from which user-defined map keys, such as lock names, are taken
     */
    private static Stream<ConfigurationPropertyName> listNamesUnder(
            ConfigurationPropertyName name, ResolvableType type, ConfigurationPropertyName keySource) {
        Class<?> raw = type.resolve(Object.class);
        if (raw == Map.class) {
            int position = name.getNumberOfElements();
            ConfigurationPropertyName key = position < keySource.getNumberOfElements()
                    ? keySource.subName(position).chop(1)
                    : ConfigurationPropertyName.of("name");
            return listNamesUnder(name.append(key), type.getGeneric(1), keySource);
        }
        return raw.isRecord()
                ? Stream.of(raw.getDeclaredFields())
                        .filter(field -> !Modifier.isStatic(field.getModifiers()))
                        .flatMap(field -> listNamesUnder(
                                name.append(DataObjectPropertyName.toDashedForm(field.getName())),
                                ResolvableType.forField(field),
                                keySource))
                : Stream.of(name);
    }

    /** The length of the longest common subsequence. */
    private static int commonSubsequenceLength(String first, String second) {
        int[] lengths = new int[second.length() + 1];
        for (int i = 0; i < first.length(); i++) {
            int diagonal = 0;
            for (int j = 0; j < second.length(); j++) {
                int above = lengths[j + 1];
                lengths[j + 1] = first.charAt(i) == second.charAt(j) ? diagonal + 1 : Math.max(above, lengths[j]);
                diagonal = above;
            }
        }
        return lengths[second.length()];
    }
}
