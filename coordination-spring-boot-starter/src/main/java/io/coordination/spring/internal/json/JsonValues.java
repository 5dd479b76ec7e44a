package io.coordination.spring.internal.json;

import io.coordination.work.internal.IncompatibleValueException;
import io.coordination.work.internal.Verification;
import java.lang.reflect.Field;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** The rules by which payloads, arguments and results arrive unchanged, or not at all. Thread-safe. */
public final class JsonValues {

    /** The space for notes in the headers of one message or operation. */
    public static final int MAX_NOTES_LENGTH = 2_400;

    private static final int MAX_OMITTED_NAMES = 64;

    private final Mapper mapper;
    private final Supplier<Mapper> allFieldsMapper;
    private final ClassModel model;
    private final ScalarClasses scalarClasses;
    private final Map<Class<?>, Boolean> isReadable = new ConcurrentHashMap<>();

    public JsonValues(Mapper mapper) {
        this.mapper = mapper;
        this.allFieldsMapper = SingletonSupplier.of(mapper::writingAllFields)::obtain;
        this.model = new ClassModel(mapper);
        this.scalarClasses = new ScalarClasses(mapper);
    }

    ClassModel model() {
        return model;
    }

    // ---- types

    /** Returns the fields of a type that are not written, each with its remedy. */
    public List<String> findUnwrittenFields(Type type) {
        return describeFields(type, model::unwrittenFieldsOf, "written to").toList();
    }

    /** Returns the fields of a type that are not written or not read, each with its remedy. */
    public List<String> findLostFields(Type type) {
        return Stream.concat(
                        findUnwrittenFields(type).stream(), describeFields(type, model::unreadFieldsOf, "read from"))
                .toList();
    }

    private Stream<String> describeFields(Type type, Function<Class<?>, List<Field>> finder, String direction) {
        return model.classesIn(type).stream()
                .flatMap(found -> finder.apply(found).stream())
                .distinct()
                .map(field -> "The field " + field.getName() + " of "
                        + field.getDeclaringClass().getName() + " is not " + direction
                        + " JSON, so its value is lost. Let Jackson write and read it,"
                        + " or annotate it with @Droppable.");
    }

    // ---- writing

    /**
     * Reads a value back as its declared type, and compares the objects. Throws an exception if it cannot be read.
     *
     * @param name the name of the value in a problem
     */
    public Verification verify(String name, Object value, Type type, byte[] json, int maxNotesLength) {
        return toVerification(name, new RoundTrip(value, type, json, false), maxNotesLength);
    }

    /**
     * Like {@link #verify}, for a value whose readers declare their own types. If it cannot be read as its own class,
     * only its fields are checked.
     */
    public Verification verifyPayload(Object payload, byte[] json) {
        RoundTrip roundTrip = roundTripAlone(payload, json);
        if (roundTrip == null) {
            String loss =
                    findUnwrittenFields(payload.getClass()).stream().findFirst().orElse(null);
            return new Verification(new Notes(false, "", findOmittedNames(payload, json)).toText(), loss);
        }
        return toVerification(payload.getClass().getSimpleName(), roundTrip, MAX_NOTES_LENGTH);
    }

    private Verification toVerification(String name, RoundTrip roundTrip, int maxNotesLength) {
        Set<String> omitted = findOmittedNames(roundTrip.value, roundTrip.json);
        String notes = new Notes(roundTrip.difference == null, roundTrip.letters, omitted).toText();
        if (notes.length() > maxNotesLength && !roundTrip.letters.isEmpty()) {
            return new Verification(
                    "",
                    "The value " + name
                            + " has too many numbers, ids and times of the declared type Object to keep their classes."
                            + " Use records instead of maps.");
        }
        String loss = roundTrip.difference == null
                ? null
                : "The value of " + name + roundTrip.difference + " does not come back unchanged from JSON. Give it a"
                        + " declared type that Jackson writes and reads completely,"
                        + " or annotate its field with @Droppable.";
        return new Verification(notes.length() > maxNotesLength ? "" : notes, loss);
    }

    /** Returns null if the value cannot be read as its own class. */
    private @Nullable RoundTrip roundTripAlone(Object value, byte[] json) {
        boolean isContainer =
                value instanceof Collection<?> || value instanceof Map<?, ?> || value instanceof Optional<?>;
        Class<?> type = isContainer
                ? Object.class
                : value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
        if (!isReadable.computeIfAbsent(type, key -> mapper.findDefinitionFailure(type) == null)) {
            return null;
        }
        try {
            return new RoundTrip(value, type, json, isContainer || type.isArray());
        } catch (RuntimeException unreadable) {
            // Its listeners may declare a type that can read it. Otherwise they report it
            return null;
        }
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

    /** The comparison of a value with its copy. If they differ, it is repeated with the classes of the scalars. */
    private final class RoundTrip {

        final Object value;
        final byte[] json;
        String letters = "";

        @Nullable
        String difference;

        private boolean hasPartWithLetters;

        RoundTrip(Object value, Type type, byte[] json, boolean isErased) {
            this.value = value;
            this.json = json;
            Object copy = mapper.read(json, 0, json.length, type);
            difference = compare(copy, isErased);
            if (difference != null || hasPartWithLetters) {
                letters = scalarClasses.describe(json, value, copy);
            }
            if (difference != null && !letters.isEmpty()) {
                difference = compare(readWithClasses(json, type, letters, new HashSet<>()), isErased);
            }
        }

        private @Nullable String compare(@Nullable Object copy, boolean isErased) {
            return new ObjectComparison(model, this::compareAlone).findDifference(value, copy, isErased);
        }

        private @Nullable String compareAlone(Object part) {
            RoundTrip alone = roundTripAlone(part, mapper.write(part));
            hasPartWithLetters |= alone != null && !alone.letters.isEmpty();
            return alone == null ? null : alone.difference;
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
