package io.coordination.spring.message;

import io.coordination.journal.ValueCodec;
import io.coordination.spring.message.Mapper.ResolvedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Year;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collections;
import java.util.Date;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes the arguments and results of durable operations as a JSON array, following the rules of
 * {@link JsonPayloadCodec}. Thread-safe.
 */
final class JsonValueCodec implements ValueCodec {

    private final Mapper mapper;

    /** Produces the same output in every process, regardless of set iteration order and Jackson version. */
    private final Mapper fingerprintMapper;

    @SuppressWarnings("JavaUtilDate")
    JsonValueCodec(Mapper applicationMapper) {
        this.mapper = applicationMapper.forJournal();
        this.fingerprintMapper = mapper.forFingerprints(Map.of(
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
                calendar -> Long.toString(((Calendar) calendar).getTimeInMillis())));
    }

    @Override
    public void requireReadable(Type type) {
        ResolvedType declared = mapper.resolve(type);
        if (declared.rawClass() == Object.class) {
            throw unreadableTypeException(declared, null);
        }
        requireInstantiable(type, new HashSet<>());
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
        Exception failure = mapper.findDefinitionFailure(declared);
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
    public String write(List<? extends @Nullable Object> values, List<Type> types) {
        String text = toJson(values);
        List<@Nullable Object> copies = read(text, types);
        if (!text.equals(toJson(copies)) && !fingerprint(values).equals(fingerprint(copies))) {
            throw new IllegalArgumentException(
                    "The values have different properties after being read back as the types " + types + ".");
        }
        return text;
    }

    private String toJson(List<? extends @Nullable Object> values) {
        return new String(mapper.write(values), StandardCharsets.UTF_8);
    }

    @Override
    public List<@Nullable Object> read(String text, List<Type> types) {
        List<@Nullable Object> values = mapper.readElements(text, index -> {
            if (index == types.size()) {
                throw wrongValueCountException(types);
            }
            return types.get(index);
        });
        if (values.size() < types.size()) {
            throw wrongValueCountException(types);
        }
        return values;
    }

    private static IllegalArgumentException wrongValueCountException(List<Type> types) {
        return new IllegalArgumentException("There must be one value for each of the types " + types + ".");
    }

    /** Null properties are ignored, so that a new version can add a property. */
    @Override
    public String fingerprint(List<? extends @Nullable Object> values) {
        try {
            byte[] canonicalForm = canonicalText(values).getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(canonicalForm), 0, 16);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 must be available on every Java platform.", e);
        }
    }

    private String sortedElements(Set<?> set) {
        return set.stream()
                .map(element -> canonicalText(Collections.singletonList(element)))
                .sorted()
                .collect(Collectors.joining());
    }

    private String canonicalText(List<? extends @Nullable Object> values) {
        return canonicalForm(mapper.readPlain(fingerprintMapper.write(values)));
    }

    private static String canonicalForm(@Nullable Object json) {
        if (json instanceof Map<?, ?> object) {
            return object.entrySet().stream()
                    .filter(property -> property.getValue() != null)
                    .map(property -> canonicalForm(property.getKey()) + canonicalForm(property.getValue()))
                    .sorted()
                    .collect(Collectors.joining(",", "{", "}"));
        }
        if (json instanceof List<?> array) {
            return array.stream().map(JsonValueCodec::canonicalForm).collect(Collectors.joining(",", "[", "]"));
        }
        if (json instanceof Number number) {
            return new BigDecimal(number.toString()).stripTrailingZeros().toString();
        }
        return json instanceof String text ? text.length() + ":" + text : String.valueOf(json);
    }
}
