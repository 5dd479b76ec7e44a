package io.coordination.channel;

import io.coordination.ProcessId;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The opening message of each end of a link: named fields that describe the sender. All fields are preserved as
 * received, because proofs also cover fields added by later versions.
 *
 * @param fields the fields, sorted by name; names and values must not contain control characters
 */
public record Greeting(SortedMap<String, String> fields) {

    public static final int MOST_FIELDS = 32;

    /** The maximum length of a field name or value. */
    public static final int LONGEST_FIELD = 1_024;

    static final String CLUSTER = "cluster";
    static final String NODE = "node";
    static final String INCARNATION = "incarnation";
    static final String GROUP = "group";
    static final String NONCE = "nonce";
    static final String VERSIONS = "versions";
    static final String CLOCK = "clock";
    static final String TO = "to";
    static final String RANK = "rank";
    static final String RECEIVERS = "receivers";

    public Greeting {
        fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
        if (fields.size() > MOST_FIELDS) {
            throw new IllegalArgumentException(
                    "A greeting must have at most " + MOST_FIELDS + " fields, but had " + fields.size() + ".");
        }
        fields.keySet().forEach(Greeting::requireValid);
        fields.values().forEach(Greeting::requireValid);
    }

    /** {@return a greeting with the given fields, which may be in any order} */
    public static Greeting of(Map<String, String> fields) {
        return new Greeting(new TreeMap<>(fields));
    }

    private static void requireValid(String text) {
        if (text.length() > LONGEST_FIELD || text.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "A greeting field must have at most " + LONGEST_FIELD + " characters and no control characters.");
        }
    }

    ProcessId process() throws LinkRefusedException {
        try {
            return new ProcessId(getRequired(NODE), Long.parseLong(getRequired(INCARNATION)));
        } catch (IllegalArgumentException e) {
            throw new LinkRefusedException(Cause.MALFORMED, "its identity is not valid: " + e.getMessage());
        }
    }

    /**
     * Returns the parsed value of a required field.
     *
     * @param parser throws {@link NumberFormatException} if it cannot parse the field
     */
    <T> T getRequired(String name, Function<String, T> parser) throws LinkRefusedException {
        try {
            return parser.apply(getRequired(name));
        } catch (NumberFormatException e) {
            throw new LinkRefusedException(Cause.MALFORMED, "its " + name + " cannot be read.");
        }
    }

    String getRequired(String name) throws LinkRefusedException {
        String value = fields.get(name);
        if (value == null || value.isEmpty()) {
            throw new LinkRefusedException(Cause.MALFORMED, "its greeting has no \"" + name + "\".");
        }
        return value;
    }
}
