package io.coordination.spring.settings;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The entries of a map of properties that only environment variables name. A variable cannot tell {@code send-invoices} from {@code sendInvoices}, so its entry
 * applies to each name with the same letters and digits.
 *
 * @param byLetters by the {@link #letters} of the entry
 */
public record VariableNames(Map<String, Variable> byLetters) {

    public static final VariableNames NONE = new VariableNames(Map.of());

    /**
     * @param name such as {@code COORDINATION_LOCKS_NAMES_SEND_INVOICES_LEASE}
     * @param entry the key in the map, such as {@code send-invoices}
     */
    public record Variable(String name, String entry) {

        /** {@return those of the names to which the entry applies, sorted} */
        public List<String> fitting(Collection<String> names) {
            return names.stream()
                    .filter(each -> letters(each).equals(letters(entry)))
                    .distinct()
                    .sorted()
                    .toList();
        }
    }

    public VariableNames {
        byLetters = Map.copyOf(byLetters);
    }

    /** {@return the letters and digits of a name, in capitals} */
    public static String letters(String name) {
        StringBuilder letters = new StringBuilder(name.length());
        name.toUpperCase(Locale.ROOT)
                .codePoints()
                .filter(Character::isLetterOrDigit)
                .forEach(letters::appendCodePoint);
        return letters.toString();
    }

    /** {@return the key under which the map has the settings for a name, if it has any} */
    public String entryFor(String name) {
        Variable variable = byLetters.isEmpty() ? null : byLetters.get(letters(name));
        return variable == null ? name : variable.entry();
    }

    /** {@return a problem for each variable that fits several of the names} */
    public List<String> ambiguities(Collection<String> names) {
        return byLetters.values().stream()
                .filter(variable -> variable.fitting(names).size() > 1)
                .map(variable -> "The environment variable " + variable.name() + " fits several names: "
                        + variable.fitting(names) + ". Give the one that you mean an entry in a configuration file.")
                .sorted()
                .toList();
    }
}
