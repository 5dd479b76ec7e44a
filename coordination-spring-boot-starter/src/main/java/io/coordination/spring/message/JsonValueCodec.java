package io.coordination.spring.message;

import io.coordination.journal.ValueCodec;
import io.coordination.journal.internal.Fingerprint;
import io.coordination.journal.internal.Parameter;
import io.coordination.spring.internal.context.DefaultLocale;
import io.coordination.spring.internal.json.Fingerprints;
import io.coordination.spring.internal.json.JsonValues;
import io.coordination.spring.internal.json.Mapper;
import io.coordination.spring.internal.json.Mapper.ResolvedType;
import io.coordination.spring.internal.json.StoredResponses;
import io.coordination.work.internal.IncompatibleValueException;
import io.coordination.work.internal.TypeProblems;
import io.coordination.work.internal.Verification;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Writes the arguments and results of durable operations as a JSON array, following the rules of
 * {@link JsonPayloadCodec}. Thread-safe.
 */
final class JsonValueCodec implements ValueCodec {

    /** The notes of the journal leave out this mark, because the JSON of all its values was verified. */
    private static final char VERIFIED = 'v';

    /** Cancels that mark, for a value with a droppable field that comes back changed. */
    private static final String CHANGING = "-";

    private final Mapper mapper;

    private final JsonValues values;
    private final Fingerprints fingerprints;
    private final StoredResponses responses;

    JsonValueCodec(Mapper applicationMapper) {
        this.mapper = applicationMapper.forJournal();
        this.values = new JsonValues(mapper);
        this.fingerprints = new Fingerprints(mapper, values);
        this.responses = new StoredResponses(mapper);
    }

    @Override
    public void requireReadable(Type type) {
        ResolvedType declared = mapper.resolve(type);
        if (declared.rawClass() == Object.class) {
            throw unreadableTypeException(declared, null);
        }
        requireInstantiable(responses.toStoredType(type), new HashSet<>());
    }

    /**
     * Checks the type by reading an empty object, because Jackson reports that it cannot instantiate a type only when
     * it tries to read a value.
     */
    private void requireInstantiable(Type declared, Set<String> seen) {
        ResolvedType type = mapper.resolve(declared);
        if (type.content() != null) {
            requireInstantiable(type.content(), seen);
            return;
        }
        Exception failure = mapper.findDefinitionFailure(declared, "{}");
        if (failure != null) {
            throw unreadableTypeException(type, failure);
        }
        if (type.rawClass().isRecord() && type.rawClass().getAnnotations().length == 0 && seen.add(type.name())) {
            // Skip annotated components, because an annotation may customize how Jackson reads them
            Arrays.stream(type.rawClass().getRecordComponents())
                    .filter(component -> component.getAccessor().getAnnotations().length == 0)
                    .map(component -> type.memberType().apply(component.getGenericType()))
                    .forEach(component -> requireInstantiable(component, seen));
        }
    }

    private static IllegalArgumentException unreadableTypeException(ResolvedType type, @Nullable Throwable cause) {
        return new IllegalArgumentException(
                "The journal must be able to read " + type.name()
                        + " from JSON, without a stored class name. Declare a record, a plain value"
                        + " such as an id, or a type with @JsonTypeInfo and named subtypes.",
                cause);
    }

    @Override
    public TypeProblems findProblems(Type type) {
        return values.findProblems(responses.toStoredType(type));
    }

    @Override
    public @Nullable String findUnwrittenValue(List<? extends @Nullable Object> elements) {
        return elements.stream()
                .filter(Objects::nonNull)
                .flatMap(element -> Stream.ofNullable(values.findUnwrittenValue(element)))
                .findFirst()
                .orElse(null);
    }

    @Override
    public String write(List<? extends @Nullable Object> elements, List<Type> types) {
        return Objects.requireNonNull(writeAtMost(elements, types, Integer.MAX_VALUE));
    }

    @Override
    public @Nullable String writeAtMost(List<? extends @Nullable Object> elements, List<Type> types, int maxLength) {
        byte[] json = DefaultLocale.call(() -> mapper.writeAtMost(toStored(elements, types), maxLength));
        return json == null ? null : new String(json, StandardCharsets.UTF_8);
    }

    /** @param types may be empty if no element needs a conversion */
    private List<@Nullable Object> toStored(List<? extends @Nullable Object> elements, List<Type> types) {
        List<@Nullable Object> stored = new ArrayList<>(elements);
        for (int i = 0; i < Math.min(stored.size(), types.size()); i++) {
            stored.set(i, responses.toStored(stored.get(i), types.get(i)));
        }
        return stored;
    }

    @Override
    public Verification verify(List<? extends @Nullable Object> elements, List<Parameter> parameters, String text) {
        return DefaultLocale.call(
                () -> verifyEach(toStored(elements, Parameter.typesOf(parameters)), parameters, text));
    }

    private Verification verifyEach(
            List<? extends @Nullable Object> elements, List<Parameter> parameters, String text) {
        List<byte[]> json = splitArray(text, parameters);
        List<String> notes = new ArrayList<>();
        String loss = null;
        for (int i = 0; i < parameters.size(); i++) {
            Object element = elements.get(i);
            Parameter parameter = parameters.get(i);
            Verification verification = element == null
                    ? Verification.NONE
                    : values.verify(
                            parameter.name().isEmpty() ? element.getClass().getSimpleName() : parameter.name(),
                            element,
                            responses.toStoredType(parameter.type()),
                            json.get(i),
                            JsonValues.MAX_NOTES_LENGTH / parameters.size());
            boolean changesWhenRead = element != null
                    && verification.loss() == null
                    && verification.notes().indexOf(VERIFIED) != 0;
            notes.add((changesWhenRead ? CHANGING : "")
                    + StringUtils.trimLeadingCharacter(verification.notes(), VERIFIED));
            loss = loss == null ? verification.loss() : loss;
        }
        String joinedNotes = StringUtils.trimTrailingCharacter(String.join(" ", notes), ' ');
        if (loss != null) {
            requireSameJson(elements, readEach(text, parameters, joinedNotes, change -> {}), text, loss);
        }
        return new Verification(joinedNotes, loss, true);
    }

    /** Every release refuses values whose JSON changes. Readers rely on that when they compare the JSON. */
    private void requireSameJson(
            List<? extends @Nullable Object> elements, List<@Nullable Object> copies, String text, String loss) {
        if (!text.equals(write(copies, List.of())) && !fingerprint(elements).equals(fingerprint(copies))) {
            throw new IllegalArgumentException(loss);
        }
    }

    @Override
    public List<@Nullable Object> read(String text, List<Type> types) {
        return read(text, types.stream().map(Parameter::unnamed).toList(), "");
    }

    @Override
    public List<@Nullable Object> read(String text, List<Parameter> parameters, String notes) {
        List<@Nullable Object> elements = readEach(text, parameters, notes, change -> {
            throw new IncompatibleValueException(change, null);
        });
        for (int i = 0; i < elements.size(); i++) {
            elements.set(i, responses.restore(elements.get(i), parameters.get(i).type()));
        }
        return elements;
    }

    private List<@Nullable Object> readEach(
            String text, List<Parameter> parameters, String notes, Consumer<String> onChange) {
        List<byte[]> json = splitArray(text, parameters);
        String[] notesOfEach = notes.split(" ", -1);
        List<@Nullable Object> elements = new ArrayList<>();
        for (int i = 0; i < parameters.size(); i++) {
            Parameter parameter = parameters.get(i);
            JsonValues.Result result = values.read(
                    parameter.name(),
                    json.get(i),
                    responses.toStoredType(parameter.type()),
                    VERIFIED + (i < notesOfEach.length ? notesOfEach[i] : ""));
            String change = result.change();
            if (change != null) {
                onChange.accept(change);
            }
            elements.add(result.value());
        }
        return elements;
    }

    /** Returns the text of each element, so that it is read exactly as it was written. */
    private static List<byte[]> splitArray(String text, List<Parameter> parameters) {
        List<byte[]> elements = new ArrayList<>();
        int depth = 0;
        int start = 1;
        boolean isInString = false;
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (isInString) {
                i += next == '\\' ? 1 : 0;
                isInString = next != '"';
                continue;
            }
            isInString = next == '"';
            if (depth == 1 && (next == ',' || next == ']') && i > start) {
                elements.add(text.substring(start, i).getBytes(StandardCharsets.UTF_8));
                start = i + 1;
            }
            depth += next == '[' || next == '{' ? 1 : next == ']' || next == '}' ? -1 : 0;
        }
        if (elements.size() != parameters.size()) {
            throw new IncompatibleValueException(
                    "There must be one value for each of the types " + Parameter.typesOf(parameters)
                            + ", but there are " + elements.size() + ". Start a version with the former parameters.",
                    null);
        }
        return elements;
    }

    @Override
    public String fingerprint(List<? extends @Nullable Object> elements) {
        return fingerprints.exact(elements);
    }

    @Override
    public Function<List<? extends @Nullable Object>, Fingerprint> fingerprinter(List<Parameter> parameters) {
        return fingerprints.forParameters(parameters);
    }
}
