package io.coordination.state;

import io.coordination.state.internal.Stamps;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The names by which stores and other instances identify the states of a definition.
 *
 * <p>A value's name is its name in source code. Its {@code toString} may return a label, which can depend on the
 * language and be shared by two states. The released table has no column for names. The label is therefore
 * stored, and the id of each write ends with a digest of the state's name. Ids written by release 0.1 have no digest,
 * so the label is used instead.
 */
final class StateNames<S> {

    private static final int DIGEST_CHARACTERS = 12;

    /** The length of the database column that stores the label. */
    private static final int MAX_LABEL_LENGTH = 255;

    private final Map<S, String> digests = new LinkedHashMap<>();
    private final List<String> problems = new ArrayList<>();

    StateNames(Collection<S> states) {
        Map<String, S> byName = new HashMap<>();
        for (S state : states) {
            String name = nameOf(state);
            if (name == null) {
                problems.add(state + " has no name by which other instances can identify it."
                        + " Use an enum or records, or override toString in its class.");
            } else if (byName.putIfAbsent(name, state) != null) {
                problems.add("two states are called " + name + ". Give them different names.");
            }
            String digest = toNameBasedUuid(String.valueOf(name));
            digests.put(state, digest.substring(digest.length() - DIGEST_CHARACTERS));
        }
    }

    static String toNameBasedUuid(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Returns the reasons why the states cannot be distinguished, or an empty list if they can. */
    List<String> problems() {
        return problems;
    }

    String label(S state) {
        String label = hasCustomToString(state) ? state.toString() : String.valueOf(nameOf(state));
        return label.length() <= MAX_LABEL_LENGTH ? label : label.substring(0, MAX_LABEL_LENGTH);
    }

    String id(String random, S state) {
        return random + digests.get(state);
    }

    /** Returns the id for another write of the same state. */
    static String idForSameState(String random, String id) {
        return random + id.substring(Math.min(id.length(), Stamps.RANDOM_CHARACTERS));
    }

    /** Returns the state that a write refers to, or null if it is not in the definition. */
    @Nullable
    S find(String label, String id) {
        S byDigest = findFirst(state -> id.endsWith(String.valueOf(digests.get(state))));
        S byLabel = byDigest != null ? byDigest : findFirst(state -> label.equals(label(state)));
        return byLabel != null ? byLabel : findFirst(state -> label.equals(nameOf(state)));
    }

    private @Nullable S findFirst(Predicate<S> predicate) {
        return digests.keySet().stream().filter(predicate).findFirst().orElse(null);
    }

    // ---- names of values

    /** Returns a name that is the same on every instance, or null if the value has no name. */
    static @Nullable String nameOf(Object value) {
        try {
            if (value instanceof Enum<?> constant) {
                return constant.name();
            }
            if (value instanceof Record) {
                return nameOfRecord(value);
            }
            return hasCustomToString(value) ? value.toString() : nameOfConstant(value);
        } catch (ReflectiveOperationException | RuntimeException inaccessible) {
            return hasCustomToString(value) ? value.toString() : null;
        }
    }

    /** Whether the value's {@code toString} returns more than its class name and identity hash code. */
    private static boolean hasCustomToString(Object value) {
        String identityString = value.getClass().getName() + "@" + Integer.toHexString(System.identityHashCode(value));
        return !identityString.equals(value.toString());
    }

    /** Formats the record like the default {@code toString} of a record. */
    private static @Nullable String nameOfRecord(Object value) throws ReflectiveOperationException {
        StringJoiner name = new StringJoiner(", ", value.getClass().getSimpleName() + "[", "]");
        for (RecordComponent component : value.getClass().getRecordComponents()) {
            component.getAccessor().setAccessible(true);
            Object part = component.getAccessor().invoke(value);
            String text = part == null ? "null" : nameOf(part);
            if (text == null) {
                return null;
            }
            name.add(component.getName() + "=" + text);
        }
        return name.toString();
    }

    /** Returns the name of the constant if the value's own class declares it. */
    private static @Nullable String nameOfConstant(Object value) throws ReflectiveOperationException {
        for (Field field : value.getClass().getDeclaredFields()) {
            if (Modifier.isStatic(field.getModifiers()) && field.getType().isInstance(value)) {
                field.setAccessible(true);
                if (field.get(null) == value) {
                    return field.getName();
                }
            }
        }
        return null;
    }
}
