package io.coordination.spring.internal.json;

import io.coordination.causal.internal.PayloadShape;
import io.coordination.spring.internal.context.DefaultLocale;
import io.coordination.work.internal.IncompatibleValueException;
import io.coordination.work.internal.TypeProblems;
import io.coordination.work.internal.Verification;
import java.lang.reflect.Field;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** The rules by which payloads, arguments and results arrive unchanged, or not at all. Thread-safe. */
public final class JsonValues {

    /** The space for notes in the headers of one message or operation. */
    public static final int MAX_NOTES_LENGTH = 2_400;

    private static final int MAX_OMITTED_NAMES = 64;

    /** Such a field may hold a password, so the advice is never to write it. */
    private static final String HIDDEN_FIELD_ADVICE = "The application hides that field from JSON. Annotate it with"
            + " @Droppable if readers can do without it, or else pass an id with which they can look it up.";

    private final Mapper mapper;
    private final Supplier<Mapper> allFieldsMapper;
    final ClassModel model;
    private final ScalarClasses scalarClasses;

    public JsonValues(Mapper mapper) {
        this.mapper = mapper;
        this.allFieldsMapper = SingletonSupplier.of(mapper::writingAllFields)::obtain;
        this.model = new ClassModel(mapper);
        this.scalarClasses = new ScalarClasses(mapper);
    }

    // ---- types

    public TypeProblems findProblems(Type type) {
        return new TypeProblems(
                findUnreadable(type, type, "", UnaryOperator.identity(), new HashSet<>()),
                Stream.concat(
                                describeFields(type, model::unwrittenFieldsOf, "written to"),
                                describeFields(type, model::unreadFieldsOf, "read from"))
                        .toList());
    }

    /** Jackson notices that it cannot create a class only when it meets one, so this offers it an object in each place. */
    private @Nullable String findUnreadable(
            Type root, Type declared, String path, UnaryOperator<String> embed, Set<Field> seen) {
        Mapper.ResolvedType type = mapper.resolve(declared);
        Class<?> raw = type.rawClass();
        if (type.content() != null) {
            String format = Map.class.isAssignableFrom(raw) ? "{\"0\":%s}" : raw == Optional.class ? "%s" : "[%s]";
            return findUnreadable(root, type.content(), path, json -> embed.apply(format.formatted(json)), seen);
        }
        Exception failure = mapper.findDefinitionFailure(root, embed.apply("{}"));
        if (failure != null) {
            return "Jackson cannot create a " + type.name()
                    + (path.isEmpty() ? "" : " for the field " + path.substring(1) + " of " + root.getTypeName())
                    + ". Declare a record, a class with a creator, or a type with @JsonTypeInfo and named subtypes. It reports: "
                    + String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
        }
        return model.propertiesByField(raw).entrySet().stream()
                .filter(property -> seen.add(property.getKey()))
                .flatMap(property -> Stream.ofNullable(findUnreadable(
                        root,
                        type.memberType().apply(property.getKey().getGenericType()),
                        path + "." + property.getKey().getName(),
                        json -> embed.apply("{\"" + property.getValue() + "\":" + json + "}"),
                        seen)))
                .findFirst()
                .orElse(null);
    }

    private Stream<String> describeFields(Type type, Function<Class<?>, List<Field>> finder, String direction) {
        return model.classesIn(type).stream()
                .flatMap(found -> finder.apply(found).stream()
                        .map(field -> "The field " + field.getName() + " of "
                                + field.getDeclaringClass().getName() + " is not " + direction
                                + " JSON, so its value is lost. "
                                + (model.hasRole(field, found, MemberRole.HIDDEN)
                                        ? HIDDEN_FIELD_ADVICE
                                        : "Let Jackson write and read it, or annotate it with @Droppable.")))
                .distinct();
    }

    // ---- writing

    /**
     * Reads a value back as its declared type, and compares the objects. Throws an exception if it cannot be read.
     *
     * @param name the name of the value in a problem
     */
    public Verification verify(String name, Object value, Type type, byte[] json, int maxNotesLength) {
        // The method that gets the value would cast it, so an object must not become a map
        return new RoundTrip(value, json, part -> false).verify(name, type, maxNotesLength);
    }

    /** Like {@link #verify}, for a value whose readers declare their own types. */
    public Verification verifyPayload(Object payload, byte[] json) {
        Type type = PayloadShape.ofValue(payload).toType();
        String name = payload.getClass().getSimpleName();
        RoundTrip roundTrip = new RoundTrip(payload, json, part -> true);
        try {
            return roundTrip.verify(name, type, MAX_NOTES_LENGTH);
        } catch (RuntimeException unreadable) {
            // Its listeners may declare a type that can read it
            return new Verification(
                    new Notes(false, "", roundTrip.omitted).toText(), findUnwrittenValue(payload), false);
        }
    }

    /** Returns a field with a value that is left out of the JSON and the remedy, or null if there is none. */
    public @Nullable String findUnwrittenValue(Object value) {
        ObjectComparison comparison = new ObjectComparison(mapper, model, name -> true, name -> false, part -> true);
        return describeLoss(
                value.getClass().getSimpleName(), comparison.findLoss(value, ObjectComparison.NO_COPY, ""), comparison);
    }

    private static @Nullable String describeLoss(String name, @Nullable String path, ObjectComparison comparison) {
        String advice = comparison.isLossHidden
                ? HIDDEN_FIELD_ADVICE
                : "Give it a declared type that Jackson writes and reads completely, or annotate its field with @Droppable.";
        return path == null
                ? null
                : "The value of " + name + path + " does not come back unchanged from JSON. " + advice;
    }

    /** A reader could not tell a property that was left out from one that the writer does not have. */
    private Set<String> findOmittedNames(Object value, byte[] json) {
        byte[] allFields = writeAllFields(value);
        if (allFields == null || Arrays.equals(allFields, json)) {
            return Set.of();
        }
        Set<String> omitted = new HashSet<>();
        collectOmitted(mapper.readPlain(allFields), mapper.readPlain(json), omitted);
        return omitted;
    }

    private static void collectOmitted(@Nullable Object allFields, @Nullable Object json, Set<String> omitted) {
        if (allFields instanceof Map<?, ?> fields && json instanceof Map<?, ?> written) {
            fields.forEach((name, value) -> {
                if (!written.containsKey(name) && omitted.size() < MAX_OMITTED_NAMES) {
                    omitted.add(PlainJson.hashOf(name));
                }
                collectOmitted(value, written.get(name), omitted);
            });
        } else if (allFields instanceof List<?> elements) {
            for (int i = 0; i < elements.size(); i++) {
                collectOmitted(elements.get(i), PlainJson.element(json, i), omitted);
            }
        }
    }

    /** Returns null if the value cannot be written, which a type that is only meant for reading may not allow. */
    private byte @Nullable [] writeAllFields(Object value) {
        return tryWrite(allFieldsMapper.get(), value);
    }

    private static byte @Nullable [] tryWrite(Mapper writer, Object value) {
        try {
            return writer.write(value);
        } catch (RuntimeException notWritable) {
            return null;
        }
    }

    /** The comparison of a value with its copy. If scalars have lost their classes, it is repeated with those. */
    private final class RoundTrip {

        private final Object value;
        private final byte[] json;
        private final Predicate<Object> mayBecomeMap;
        private final Set<String> omitted;

        RoundTrip(Object value, byte[] json, Predicate<Object> mayBecomeMap) {
            this.value = value;
            this.json = json;
            this.mayBecomeMap = mayBecomeMap;
            this.omitted = findOmittedNames(value, json);
        }

        Verification verify(String name, Type type, int maxNotesLength) {
            Object copy = mapper.read(json, 0, json.length, type);
            ObjectComparison comparison = compareWith(copy);
            String loss = comparison.findLoss(value, copy, "");
            String letters =
                    loss != null || comparison.hasUntypedScalars ? scalarClasses.describe(json, value, copy) : "";
            if (!letters.isEmpty()) {
                copy = readWithClasses(json, type, letters, new HashSet<>());
                comparison = compareWith(copy);
                loss = comparison.findLoss(value, copy, "");
            }
            String notes = new Notes(loss == null, letters, omitted).toText();
            if (notes.length() > maxNotesLength && !letters.isEmpty()) {
                return new Verification(
                        "",
                        "The value " + name
                                + " has too many numbers, ids and times of the declared type Object to keep their classes. Use records instead of maps.",
                        true);
            }
            // Readers would take a field that changes in this version too for a change of its type
            if (loss == null
                    && copy != null
                    && !Arrays.equals(json, tryWrite(mapper, copy))
                    && read("", json, type, notes).change() != null) {
                notes = new Notes(false, letters, omitted).toText();
            }
            return new Verification(
                    notes.length() > maxNotesLength ? "" : notes, describeLoss(name, loss, comparison), true);
        }

        private ObjectComparison compareWith(@Nullable Object copy) {
            Supplier<Map<Object, Long>> written = SingletonSupplier.of(() -> hashByName(json))::obtain;
            Supplier<Map<Object, Long>> ofCopy =
                    SingletonSupplier.of(() -> hashByName(copy == null ? null : tryWrite(mapper, copy)))::obtain;
            Predicate<String> isOmitted = name -> omitted.contains(PlainJson.hashOf(name));
            Predicate<Object> isSame =
                    name -> Objects.equals(written.get().get(name), ofCopy.get().get(name));
            // An unwrapped property may have a prefix
            Predicate<String> isIntact = name -> written.get().containsKey(name) || isOmitted.test(name)
                    ? isSame.test(name)
                    : isSame.test("")
                            && written.get().keySet().stream()
                                    .anyMatch(key -> key.toString().endsWith(name));
            return new ObjectComparison(allFieldsMapper.get(), model, isIntact, isOmitted, mayBecomeMap);
        }

        private Map<Object, Long> hashByName(byte @Nullable [] text) {
            Map<Object, Long> hashes = new HashMap<>();
            hashes.put("", PlainJson.contentHash(text == null ? null : mapper.readPlain(text), hashes));
            return hashes;
        }
    }

    // ---- reading

    /**
     * A value that was read.
     *
     * @param change the field whose value was lost or invented and the remedy, or null if there is none
     * @param hasOtherFields whether the JSON and the type each have a field that the other lacks
     */
    public record Result(@Nullable Object value, @Nullable String change, boolean hasOtherFields) {}

    /**
     * Reads a value, and compares it with the JSON.
     *
     * @param name the name of the value in a problem; may be empty
     * @throws IncompatibleValueException if the JSON cannot be read as the type
     */
    public Result read(String name, byte[] json, Type type, String notesText) {
        // Release 0.4 wrote in the language of the request, which a repeated call has too
        boolean needsLocale = DefaultLocale.isOverridden()
                && !DefaultLocale.call(() -> writesSameJson(json, type))
                && writesSameJson(json, type);
        Supplier<Result> reading = () -> readAndCompare(name, json, type, notesText);
        return needsLocale ? reading.get() : DefaultLocale.call(reading);
    }

    private boolean writesSameJson(byte[] json, Type type) {
        try {
            return Arrays.equals(json, mapper.write(Objects.requireNonNull(mapper.read(json, 0, json.length, type))));
        } catch (RuntimeException unreadable) {
            return false;
        }
    }

    private Result readAndCompare(String name, byte[] json, Type type, String notesText) {
        Notes notes = Notes.parse(notesText, json.length);
        Set<String> unknown = new HashSet<>();
        Object value;
        try {
            value = readWithClasses(json, type, notes.scalarLetters(), unknown);
        } catch (RuntimeException failure) {
            String path = Stream.concat(Stream.of(name), mapper.pathOf(failure).stream())
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining("."));
            throw new IncompatibleValueException(
                    (path.isEmpty() ? "The stored value" : "The stored field " + path) + " does not fit "
                            + type.getTypeName() + " in this version. Start a version that can read it.",
                    failure);
        }
        byte[] written = value == null || (unknown.isEmpty() && !notes.isVerified()) ? null : tryWrite(mapper, value);
        byte[] allFields =
                value == null || written == null || Arrays.equals(written, json) ? null : writeAllFields(value);
        if (written == null || allFields == null) {
            return new Result(value, null, false);
        }
        JsonComparison comparison = new JsonComparison(unknown, notes);
        String change = comparison.findChange(
                name.isEmpty() ? "" : name + ".",
                mapper.readPlain(json),
                mapper.readPlain(allFields),
                mapper.readPlain(written));
        return new Result(value, change, comparison.hasOtherFields());
    }

    private @Nullable Object readWithClasses(byte[] json, Type type, String letters, Set<String> unknown) {
        if (!letters.isEmpty() && model.hasUntypedValues(type)) {
            try {
                return mapper.read(json, type, ScalarClasses.parse(letters), unknown);
            } catch (RuntimeException declaredOtherwise) {
                // This type declares another class for one of these values
                unknown.clear();
            }
        }
        return mapper.read(json, type, List.of(), unknown);
    }
}
