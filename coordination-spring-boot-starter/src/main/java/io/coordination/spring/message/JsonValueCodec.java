package io.coordination.spring.message;

import io.coordination.journal.ValueCodec;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.StdSerializer;

/** Writes the arguments and results of durable operations as a JSON array, by the rules of {@link JsonPayloadCodec}. Safe for any thread. */
public final class JsonValueCodec implements ValueCodec {

    private final JsonMapper mapper;

    /** Writes sets in an order that is the same in all processes. */
    private final JsonMapper sortingSets;

    /** @param mapper whose modules and other settings are taken over; it is not changed */
    public JsonValueCodec(JsonMapper mapper) {
        this.mapper = builder(mapper).build();
        this.sortingSets = builder(mapper)
                .addModule(new SimpleModule("coordination-sets").addSerializer(new SortedElements()))
                .build();
    }

    private static JsonMapper.Builder builder(JsonMapper mapper) {
        return JsonPayloadCodec.withoutClassNames(mapper)
                .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
                .disable(SerializationFeature.INDENT_OUTPUT, SerializationFeature.WRAP_ROOT_VALUE)
                .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.UNWRAP_ROOT_VALUE)
                .disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID);
    }

    @Override
    public void requireReadable(Type type) {
        JavaType declared = mapper.constructType(type);
        if (declared.isJavaLangObject()) {
            throw unreadable(declared, null);
        }
        requireCreator(declared, new HashSet<>());
    }

    /** Jackson reports a type that it cannot create only when it reads one. */
    private void requireCreator(JavaType type, Set<JavaType> seen) {
        if (type.getContentType() != null) {
            requireCreator(type.getContentType(), seen);
            return;
        }
        try {
            Object unused = mapper.readValue("{}", type);
        } catch (RuntimeException failure) {
            // Other failures are about the empty object
            if (failure instanceof InvalidDefinitionException) {
                throw unreadable(type, failure);
            }
        }
        if (type.isRecordType() && type.getRawClass().getAnnotations().length == 0 && seen.add(type)) {
            // An annotation may tell Jackson how to read a component
            Arrays.stream(type.getRawClass().getRecordComponents())
                    .filter(component -> component.getAccessor().getAnnotations().length == 0)
                    .map(component ->
                            mapper.getTypeFactory().resolveMemberType(component.getGenericType(), type.getBindings()))
                    .forEach(component -> requireCreator(component, seen));
        }
    }

    private static IllegalArgumentException unreadable(JavaType type, @Nullable Throwable cause) {
        return new IllegalArgumentException(
                "The journal must be able to read " + type.toCanonical()
                        + " from JSON, without a stored class name. Declare a record, a plain value"
                        + " such as an id, or a type with @JsonTypeInfo and named subtypes.",
                cause);
    }

    @Override
    public String write(List<? extends @Nullable Object> values, List<Type> types) {
        String text = mapper.writeValueAsString(values);
        List<@Nullable Object> copies = read(text, types);
        if (!text.equals(mapper.writeValueAsString(copies))
                && !fingerprint(values).equals(fingerprint(copies))) {
            throw new IllegalArgumentException(
                    "The values come back with other properties than they had, as the types " + types + ".");
        }
        return text;
    }

    @Override
    public List<@Nullable Object> read(String text, List<Type> types) {
        List<@Nullable Object> values = new ArrayList<>(types.size());
        try (JsonParser parser = mapper.createParser(text)) {
            JsonToken unused = parser.nextToken();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                if (values.size() == types.size()) {
                    throw wrongNumber(types);
                }
                values.add(mapper.readValue(parser, mapper.constructType(types.get(values.size()))));
            }
        }
        if (values.size() < types.size()) {
            throw wrongNumber(types);
        }
        return values;
    }

    private static IllegalArgumentException wrongNumber(List<Type> types) {
        return new IllegalArgumentException("There must be one value for each of the types " + types + ".");
    }

    /** Properties that are null do not count, so that a version may add one. */
    @Override
    public String fingerprint(List<? extends @Nullable Object> values) {
        try {
            byte[] canonical = canonical(sortingSets.valueToTree(values)).getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(canonical), 0, 16);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java platform has SHA-256.", e);
        }
    }

    private static String canonical(JsonNode node) {
        if (node.isObject()) {
            return node.propertyStream()
                    .filter(property -> !property.getValue().isNull())
                    .map(property -> quoted(property.getKey()) + canonical(property.getValue()))
                    .sorted()
                    .collect(Collectors.joining(",", "{", "}"));
        }
        if (node.isArray()) {
            return node.valueStream().map(JsonValueCodec::canonical).collect(Collectors.joining(",", "[", "]"));
        }
        if (node.isBigDecimal()) {
            return node.decimalValue().stripTrailingZeros().toString();
        }
        return node.isString()
                ? quoted(node.stringValue())
                : node.isNumber() ? node.numberValue().toString() : node.toString();
    }

    private static String quoted(String text) {
        return text.length() + ":" + text;
    }

    private final class SortedElements extends StdSerializer<Set<?>> {

        SortedElements() {
            super(Set.class);
        }

        @Override
        public void serialize(Set<?> set, JsonGenerator json, SerializationContext context) {
            json.writeString(set.stream()
                    .map(element -> canonical(sortingSets.valueToTree(Collections.singletonList(element))))
                    .sorted()
                    .collect(Collectors.joining()));
        }

        @Override
        public void serializeWithType(
                Set<?> set, JsonGenerator json, SerializationContext context, TypeSerializer type) {
            serialize(set, json, context);
        }
    }
}
