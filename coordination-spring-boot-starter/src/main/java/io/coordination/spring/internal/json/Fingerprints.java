package io.coordination.spring.internal.json;

import io.coordination.journal.internal.Fingerprint;
import io.coordination.journal.internal.Parameter;
import io.coordination.runtime.internal.Digests;
import io.coordination.spring.internal.context.DefaultLocale;
import java.nio.charset.StandardCharsets;
import java.time.Year;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Computes the fingerprints by which a repeated call is recognized; see {@link Fingerprint}. Thread-safe. */
public final class Fingerprints {

    /** With more properties, a field with an initial value cannot be recognized as new. */
    private static final int MAX_NAMES = 128;

    private final Mapper mapper;
    private final JsonValues values;

    /** Produces the same output in every process, regardless of set iteration order and Jackson version. */
    private final Mapper fingerprintMapper;

    @SuppressWarnings("JavaUtilDate")
    public Fingerprints(Mapper mapper, JsonValues values) {
        this.mapper = mapper;
        this.values = values;
        Map<Class<?>, Function<Object, String>> converters = Map.of(
                Set.class,
                set -> sortedElements((Set<?>) set),
                Enum.class,
                constant -> ((Enum<?>) constant).name(),
                Locale.class,
                Object::toString,
                Year.class,
                Object::toString,
                Date.class,
                date -> Long.toString(((Date) date).getTime()),
                Calendar.class,
                calendar -> Long.toString(((Calendar) calendar).getTimeInMillis()));
        this.fingerprintMapper = mapper.forFingerprints(converters).convertingValues(converters);
    }

    /** Null properties are ignored, so that a new version can add a property. */
    public String exact(List<? extends @Nullable Object> arguments) {
        return digest(canonicalForm(toPlainJson(arguments), Objects::isNull));
    }

    /**
     * Returns a function that computes both fingerprints. The portable one consists of a digest of the declared types,
     * a digest of the arguments by name without their default values, and the hashes of the types' property names. It
     * is compared only if the types differ, because it does not tell null from zero.
     */
    public Function<List<? extends @Nullable Object>, Fingerprint> forParameters(List<Parameter> parameters) {
        String types = digest(describeTypes(parameters)).substring(0, 8);
        Set<String> names = parameters.stream()
                .flatMap(parameter -> values.model.propertyNamesIn(parameter.type()))
                .map(PlainJson::hashOf)
                .collect(Collectors.toCollection(TreeSet::new));
        String storedNames = names.size() > MAX_NAMES ? "" : String.join("", names);
        return arguments -> {
            Object json = toPlainJson(arguments);
            String byName = digestByName(json, parameters);
            String exact = digest(canonicalForm(json, Objects::isNull));
            // The stored fingerprint is in the language of the request, so the portable one adds a neutral one
            String neutral = DefaultLocale.isOverridden() ? DefaultLocale.call(() -> exact(arguments)) : exact;
            return new Fingerprint(
                    exact,
                    types + ":" + byName + ":" + storedNames + (neutral.equals(exact) ? "" : ":" + neutral),
                    stored -> {
                        String[] parts = stored.split(":", -1);
                        if (parts.length < 3 || parts[0].equals(types)) {
                            return parts[parts.length - 1].equals(neutral);
                        }
                        Set<String> newNames = new HashSet<>(names);
                        newNames.removeAll(PlainJson.splitHashes(parts[2]));
                        Predicate<String> isNew = name -> newNames.contains(PlainJson.hashOf(name));
                        return parts[1].equals(byName)
                                || (parts[1].equals(digestByName(PlainJson.without(json, isNew), parameters))
                                        && haveInitialValues(isNew, arguments, parameters));
                    });
        };
    }

    private String describeTypes(List<Parameter> parameters) {
        StringJoiner description = new StringJoiner(" ");
        for (Parameter parameter : parameters) {
            description.add(parameter.name());
            for (Class<?> type : values.model.classesIn(parameter.type())) {
                description.add(type.getName());
                ClassModel.fieldsOf(type)
                        .forEach(field -> description
                                .add(field.getName())
                                .add(field.getType().getName()));
            }
        }
        return description.toString();
    }

    private static String digestByName(@Nullable Object json, List<Parameter> parameters) {
        Map<String, @Nullable Object> byName = new HashMap<>();
        for (int i = 0; i < parameters.size(); i++) {
            String name = parameters.get(i).name();
            byName.put(name.isEmpty() ? Integer.toString(i) : name, PlainJson.element(json, i));
        }
        return digest(canonicalForm(byName, PlainJson::isDefault));
    }

    /** Whether the matching properties have the values that they get if a client does not send them. */
    private boolean haveInitialValues(
            Predicate<String> isNew, List<? extends @Nullable Object> arguments, List<Parameter> parameters) {
        try {
            List<@Nullable Object> copies = new ArrayList<>();
            Object pruned = PlainJson.without(mapper.readPlain(mapper.write(arguments)), isNew);
            for (int i = 0; i < parameters.size(); i++) {
                Object element = PlainJson.element(pruned, i);
                byte[] json = element == null ? "null".getBytes(StandardCharsets.US_ASCII) : mapper.write(element);
                copies.add(mapper.read(json, 0, json.length, parameters.get(i).type()));
            }
            return exact(copies).equals(exact(arguments));
        } catch (RuntimeException required) {
            return false;
        }
    }

    private @Nullable Object toPlainJson(List<? extends @Nullable Object> arguments) {
        return mapper.readPlain(fingerprintMapper.write(arguments));
    }

    private String sortedElements(Set<?> set) {
        return set.stream()
                .map(element -> canonicalForm(toPlainJson(Collections.singletonList(element)), Objects::isNull))
                .sorted()
                .collect(Collectors.joining());
    }

    private static String canonicalForm(@Nullable Object json, Predicate<@Nullable Object> isIgnored) {
        return switch (json) {
            case Map<?, ?> object ->
                object.entrySet().stream()
                        .filter(property -> !isIgnored.test(property.getValue()))
                        .map(property -> canonicalForm(property.getKey(), isIgnored)
                                + canonicalForm(property.getValue(), isIgnored))
                        .sorted()
                        .collect(Collectors.joining(",", "{", "}"));
            case List<?> array ->
                array.stream()
                        .map(element -> canonicalForm(element, isIgnored))
                        .collect(Collectors.joining(",", "[", "]"));
            case Number number ->
                PlainJson.toDecimal(number).stripTrailingZeros().toString();
            case String text -> text.length() + ":" + text;
            case null, default -> String.valueOf(json);
        };
    }

    private static String digest(String text) {
        return HexFormat.of().formatHex(Digests.of("SHA-256", text.getBytes(StandardCharsets.UTF_8)), 0, 16);
    }
}
