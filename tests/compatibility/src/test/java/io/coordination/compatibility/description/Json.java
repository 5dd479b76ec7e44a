package io.coordination.compatibility.description;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Describes the fields of a response and the types of their values. If a value is a single word, the word itself is
 * recorded, because programs compare it.
 */
final class Json {

    private static final Pattern WORD = Pattern.compile("[A-Za-z]+(-[a-z]+)*");
    private static final Pattern DURATION = Pattern.compile("-?PT.+");
    private static final Pattern INSTANT = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT.+");

    private Json() {}

    static Stream<Fact> fields(String subject, JsonNode response) {
        return response.propertyStream().flatMap(field -> facts(subject, field.getKey(), field.getValue()));
    }

    private static Stream<Fact> facts(String subject, String path, JsonNode value) {
        if (value.isNull()) {
            return Stream.empty();
        }
        if (path.endsWith("[].details")) {
            // The keys are human-readable captions
            return Stream.of(new Fact(subject, "field " + path, describeType(value)));
        }
        Stream<Fact> nestedFacts = value.isArray()
                ? value.valueStream().flatMap(row -> facts(subject, path + "[]", row))
                : value.propertyStream()
                        .flatMap(field -> facts(subject, path + "." + normalizeKey(field.getKey()), field.getValue()));
        return Stream.concat(
                Stream.of(new Fact(subject, "field " + path, path.endsWith(".thread") ? "text" : describeType(value))),
                nestedFacts);
    }

    /** Replaces a key that is a process id with a wildcard, because process ids differ on every run. */
    private static String normalizeKey(String key) {
        return key.contains("/") ? "*" : key;
    }

    private static String describeType(JsonNode value) {
        if (!value.isString()) {
            return value.isArray() ? "list" : value.isObject() ? "object" : value.isBoolean() ? "boolean" : "number";
        }
        String text = value.asString();
        if (WORD.matcher(text).matches()) {
            return text;
        } else if (DURATION.matcher(text).matches()) {
            return "duration";
        }
        return INSTANT.matcher(text).matches() ? "time" : "text";
    }
}
