package io.coordination.spring.message;

import io.coordination.causal.PayloadCodec;
import io.coordination.channel.Body;
import java.lang.reflect.Type;
import java.nio.charset.CharacterCodingException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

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

    private final JsonPayloads payloads;

    /** @param mapper whose modules and other settings are taken over; it is not changed */
    public JsonPayloadCodec(JsonMapper mapper) {
        this.payloads = new JsonPayloads(Jackson3Mapper.of(mapper));
    }

    /**
     * {@inheritDoc}
     *
     * @throws tools.jackson.core.JacksonException if this is no JSON
     */
    @Override
    public byte[] write(Object value) throws CharacterCodingException {
        return payloads.write(value);
    }

    /**
     * {@inheritDoc}
     *
     * @throws tools.jackson.core.JacksonException if these bytes are no JSON of this type
     */
    @Override
    public Object read(byte[] bytes, Type type) throws CharacterCodingException {
        return payloads.read(bytes, type);
    }

    @Override
    public Object read(byte[] array, int offset, int length, Type type) throws CharacterCodingException {
        return payloads.read(array, offset, length, type);
    }

    /** {@inheritDoc} Two types can be told apart if each has a property that the other one lacks. */
    @Override
    public @Nullable Predicate<Body> otherKind(Type declared, Type other) {
        return payloads.otherKind(declared, other);
    }
}
