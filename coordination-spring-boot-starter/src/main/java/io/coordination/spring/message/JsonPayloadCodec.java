package io.coordination.spring.message;

import io.coordination.causal.PayloadCodec;
import io.coordination.channel.Body;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Type;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.SequenceWriter;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.BasicPolymorphicTypeValidator;

/**
 * Writes payloads as JSON, and reads them as the type that their subscriber has declared. A {@code String} and a {@code byte[]} are written and
 * read as they are: JSON of a payload can be read as a text, and a text that is JSON as any type.
 *
 * <p>Nothing that comes over the network names a class: default typing is off, and class names that an annotation asks for are refused.
 * Properties that the declared type does not have are ignored, and numbers that are missing are zero, so that instances of two versions understand each other.
 *
 * <p>Safe for any thread.
 */
public final class JsonPayloadCodec implements PayloadCodec {

    private final JsonMapper mapper;
    private final PlainPayloadCodec plain = new PlainPayloadCodec();

    /** @param mapper whose modules and other settings are taken over; it is not changed */
    public JsonPayloadCodec(JsonMapper mapper) {
        this.mapper = mapper.rebuild()
                .deactivateDefaultTyping()
                // Without rules it allows no type
                .polymorphicTypeValidator(
                        BasicPolymorphicTypeValidator.builder().build())
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .build();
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
        return value instanceof Collection<?> elements
                        && value.getClass().getName().startsWith("java.util.")
                ? writeEach(elements)
                : mapper.writeValueAsBytes(value);
    }

    /** The declared type of the elements is unknown here. So each element is written with its own type information, if its type has any. */
    private byte[] writeEach(Collection<?> elements) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (SequenceWriter writer = mapper.writer().writeValuesAsArray(bytes)) {
            writer.writeAll(elements);
        }
        return bytes.toByteArray();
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
