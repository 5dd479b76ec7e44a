package io.coordination.spring.message;

import io.coordination.causal.PayloadCodec;
import io.coordination.channel.Body;
import java.lang.reflect.Type;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Implements the rules of {@link JsonPayloadCodec} for both Jackson 2 and Jackson 3. */
final class JsonPayloads implements PayloadCodec {

    private final Mapper mapper;
    private final PlainPayloadCodec plain = new PlainPayloadCodec();

    JsonPayloads(Mapper mapper) {
        this.mapper = mapper;
    }

    @Override
    public byte[] write(Object value) throws CharacterCodingException {
        return PlainPayloadCodec.supports(value.getClass()) ? plain.write(value) : mapper.write(value);
    }

    @Override
    public Object read(byte[] bytes, Type type) throws CharacterCodingException {
        return read(bytes, 0, bytes.length, type);
    }

    @Override
    public Object read(byte[] array, int offset, int length, Type type) throws CharacterCodingException {
        if (PlainPayloadCodec.supports(type)) {
            return plain.read(Arrays.copyOfRange(array, offset, offset + length), type);
        }
        Object value = mapper.read(array, offset, length, type);
        if (value == null) {
            throw new IllegalArgumentException(
                    "The payload must be a value of " + type.getTypeName() + ", but is null.");
        }
        return value;
    }

    @Override
    public @Nullable Predicate<Body> otherKind(Type declared, Type other) {
        return TypeMismatchDetector.of(mapper, declared, other);
    }
}
