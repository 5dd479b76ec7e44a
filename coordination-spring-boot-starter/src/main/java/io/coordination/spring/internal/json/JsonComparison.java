package io.coordination.spring.internal.json;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares stored JSON with the JSON of the value that was read from it, to find what reading has lost or invented. A
 * field that was only added or only removed is no such change. Not thread-safe.
 */
final class JsonComparison {

    private static final Pattern DATE_AND_TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT");
    private static final Pattern DIGITS = Pattern.compile("\\d{1,1000}");

    private final Set<String> unknownProperties;
    private final Notes notes;
    private final Set<Object> lostNames = new HashSet<>();
    private final Set<Object> addedNames = new HashSet<>();
    private boolean hasOtherFields;

    /**
     * @param unknownProperties the properties that the reader has skipped
     * @param notes values are compared only if the writer has read them back unchanged. Otherwise a constructor may
     *     change them in every version
     */
    JsonComparison(Set<String> unknownProperties, Notes notes) {
        this.unknownProperties = unknownProperties;
        this.notes = notes;
    }

    /** Whether the stored JSON and the type each have a field that the other lacks, even an empty one. */
    boolean hasOtherFields() {
        return hasOtherFields;
    }

    /**
     * Returns the first change and its remedy, or null if there is none.
     *
     * @param path the name of the value followed by a dot, or an empty string
     * @param fields the JSON of the value from a mapper that is {@linkplain Mapper#writingAllFields writing all fields}
     * @param written its ordinary JSON, which also has the properties that getters compute
     */
    @Nullable
    String findChange(String path, @Nullable Object stored, @Nullable Object fields, @Nullable Object written) {
        if (stored instanceof Map<?, ?> object && fields instanceof Map<?, ?> read) {
            return compareObjects(path, object, read, written);
        }
        if (stored instanceof List<?> array && fields instanceof List<?> read) {
            return read.size() < array.size() && notes.isVerified()
                    ? describeChangedValue(path)
                    : compareArrays(path, array, read, written);
        }
        return notes.isVerified() && isChanged(stored, fields) ? describeChangedValue(path) : null;
    }

    private @Nullable String compareObjects(String path, Map<?, ?> stored, Map<?, ?> fields, @Nullable Object written) {
        List<Object> unknown = new ArrayList<>();
        List<@Nullable Object> valuesOfAliases = new ArrayList<>();
        stored.forEach((name, value) -> {
            boolean isKept =
                    fields.containsKey(name) || (written instanceof Map<?, ?> computed && computed.containsKey(name));
            if (!isKept && unknownProperties.contains(name)) {
                unknown.add(name);
            } else if (!isKept) {
                valuesOfAliases.add(value);
            }
        });
        List<?> added = fields.keySet().stream()
                .filter(name ->
                        !stored.containsKey(name) && !notes.omittedNames().contains(PlainJson.hashOf(name)))
                .filter(name -> PlainJson.isDefault(fields.get(name)) || !valuesOfAliases.contains(fields.get(name)))
                .toList();
        hasOtherFields |= !unknown.isEmpty() && !added.isEmpty();
        unknown.removeIf(name -> PlainJson.isDefault(stored.get(name)));
        if (!unknown.isEmpty() && !added.isEmpty()) {
            return "The stored field " + path + unknown.get(0) + " is unknown to this version, and its field " + path
                    + added.get(0)
                    + " has no stored value. If it was renamed, annotate the new field with @JsonAlias(\""
                    + unknown.get(0)
                    + "\"). If it was removed, annotate the class with @JsonIgnoreProperties(\"" + unknown.get(0)
                    + "\").";
        }
        String moved = findMovedField(unknown, added);
        if (moved != null) {
            return moved;
        }
        for (Map.Entry<?, ?> property : stored.entrySet()) {
            Object name = property.getKey();
            String change = fields.containsKey(name)
                    ? findChange(
                            path + name + ".", property.getValue(), fields.get(name), PlainJson.property(written, name))
                    : null;
            if (change != null) {
                return change;
            }
        }
        return null;
    }

    private @Nullable String findMovedField(List<Object> lost, List<?> added) {
        lostNames.addAll(lost);
        addedNames.addAll(added);
        return Stream.concat(
                        lost.stream().filter(addedNames::contains),
                        added.stream().filter(lostNames::contains))
                .findFirst()
                .map(name ->
                        "The stored field " + name + " is in another object than in this version. Add a setter for its"
                                + " former place, or annotate that class with @JsonIgnoreProperties(\"" + name + "\").")
                .orElse(null);
    }

    /** A set may be read in another order, so an element that differs at its index may match any other. */
    private @Nullable String compareArrays(String path, List<?> stored, List<?> fields, @Nullable Object written) {
        Set<?> exactMatches = new HashSet<>(fields);
        for (int i = 0; i < stored.size(); i++) {
            Object element = stored.get(i);
            String change = exactMatches.contains(element)
                    ? null
                    : findChange(path, element, PlainJson.element(fields, i), PlainJson.element(written, i));
            if (change != null
                    && IntStream.range(0, fields.size())
                            .allMatch(other ->
                                    findChange(path, element, fields.get(other), PlainJson.element(written, other))
                                            != null)) {
                return change;
            }
        }
        return null;
    }

    /** Other differences of text are no loss: Jackson 2 and 3 spell times and enum constants differently. */
    private static boolean isChanged(@Nullable Object stored, @Nullable Object read) {
        if (stored == null) {
            return read instanceof Number || read instanceof Boolean;
        }
        if (read == null) {
            return !PlainJson.isDefault(stored);
        }
        if (stored instanceof Number number && read instanceof Number other) {
            return PlainJson.toDecimal(number).compareTo(PlainJson.toDecimal(other)) != 0;
        }
        String before = stored.toString();
        String after = read.toString();
        if (read instanceof Boolean
                || (read instanceof Number && DIGITS.matcher(before).matches())) {
            return !before.equals(after);
        }
        return before.startsWith(after)
                && DATE_AND_TIME.matcher(before).lookingAt()
                && before.chars().skip(after.length()).anyMatch(digit -> digit >= '1' && digit <= '9');
    }

    private static String describeChangedValue(String path) {
        return (path.isEmpty() ? "The stored value" : "The stored field " + path.substring(0, path.length() - 1))
                + " would get another value in this version, whose type cannot hold it. Widen the type, or start"
                + " a version that has the former one.";
    }
}
