package io.coordination.spring.message;

import io.coordination.causal.PayloadCodec;
import io.coordination.causal.internal.PayloadChecks;
import io.coordination.channel.Body;
import io.coordination.spring.internal.json.JsonPayloadChecks;
import io.coordination.spring.internal.json.Mapper;
import io.coordination.spring.internal.json.TypeMismatchDetector;
import java.lang.reflect.Type;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Implements the rules of {@link JsonPayloadCodec} for both Jackson 2 and Jackson 3. */
final class JsonPayloads implements PayloadCodec {

    private final Mapper mapper;
    private final PayloadChecks checks;
    private final PlainPayloadCodec plain = new PlainPayloadCodec();

    JsonPayloads(Mapper mapper) {
        this.mapper = mapper;
        this.checks = new JsonPayloadChecks(mapper, plain);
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
        return JsonPayloadChecks.requireValue(mapper.read(array, offset, length, type), type);
    }

    @Override
    public @Nullable Predicate<Body> otherKind(Type declared, Type other) {
        return TypeMismatchDetector.of(mapper, declared, other);
    }

    @Override
    public PayloadChecks checks() {
        return checks;
    }
}
