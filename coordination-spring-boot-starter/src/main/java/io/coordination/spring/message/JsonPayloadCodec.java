package io.coordination.spring.message;

import io.coordination.causal.PayloadCodec;
import io.coordination.channel.Body;
import java.lang.reflect.Type;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.cfg.SerializationContexts;
import tools.jackson.databind.introspect.AnnotationIntrospectorPair;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.BasicPolymorphicTypeValidator;

/**
 * Writes payloads as JSON, and reads them as the type that their subscriber has declared. A {@code String} and a {@code byte[]} are written and
 * read as they are: JSON of a payload can be read as a text, and a text that is JSON as any type.
 *
 * <p>Nothing that comes over the network names a class: default typing is off, and class names that an annotation asks for are refused.
 * Properties that the declared type does not have are ignored, and numbers that are missing are zero, so that instances of two versions understand each other.
 *
 * <p>A value with {@code @JsonTypeInfo} has its type id also within a generic payload, such as an {@code Envelope<Payment>} or a {@code Map<String, Payment>}.
 *
 * <p>Safe for any thread.
 */
public final class JsonPayloadCodec implements PayloadCodec {

    private final JsonMapper mapper;
    private final PlainPayloadCodec plain = new PlainPayloadCodec();

    /** @param mapper whose modules and other settings are taken over; it is not changed */
    public JsonPayloadCodec(JsonMapper mapper) {
        this.mapper = withoutClassNames(mapper).build();
    }

    /** The settings of a mapper, changed so that it reads only declared types, and the values of other versions. */
    static JsonMapper.Builder withoutClassNames(JsonMapper mapper) {
        JsonMapper.Builder builder = mapper.rebuild();
        // An application that has replaced this lookup keeps its own
        if (builder.serializationContexts().getClass() == SerializationContexts.DefaultImpl.class) {
            builder.serializationContexts(new ErasedTypeIds());
        }
        return builder.deactivateDefaultTyping()
                .annotationIntrospector(
                        AnnotationIntrospectorPair.create(builder.annotationIntrospector(), new DeducedTypes()))
                // Without rules it allows no type
                .polymorphicTypeValidator(
                        BasicPolymorphicTypeValidator.builder().build())
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);
    }

    /**
     * {@inheritDoc}
     *
     * @throws tools.jackson.core.JacksonException if this is no JSON
     */
    @Override
    public byte[] write(Object value) throws CharacterCodingException {
        if (PlainPayloadCodec.takes(value.getClass())) {
            return plain.write(value);
        }
        return mapper.writeValueAsBytes(value);
    }

    /**
     * {@inheritDoc}
     *
     * @throws tools.jackson.core.JacksonException if these bytes are no JSON of this type
     */
    @Override
    public Object read(byte[] bytes, Type type) throws CharacterCodingException {
        return read(bytes, 0, bytes.length, type);
    }

    @Override
    public Object read(byte[] array, int offset, int length, Type type) throws CharacterCodingException {
        if (PlainPayloadCodec.takes(type)) {
            return plain.read(Arrays.copyOfRange(array, offset, offset + length), type);
        }
        Object value = mapper.readValue(array, offset, length, mapper.constructType(type));
        if (value == null) {
            throw new IllegalArgumentException("The payload is null, and not a value of " + type.getTypeName() + ".");
        }
        return value;
    }

    /** {@inheritDoc} Two types can be told apart if each has a property that the other one lacks. */
    @Override
    public @Nullable Predicate<Body> otherKind(Type declared, Type other) {
        return OtherKind.of(mapper, declared, other);
    }
}
