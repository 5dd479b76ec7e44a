package io.coordination.spring.message;

import io.coordination.causal.PayloadCodec;
import io.coordination.causal.internal.PayloadChecks;
import io.coordination.channel.Body;
import io.coordination.spring.internal.context.DefaultLocale;
import io.coordination.spring.internal.json.JsonValues;
import io.coordination.spring.internal.json.Mapper;
import io.coordination.spring.internal.json.TypeMismatchDetector;
import io.coordination.work.internal.IncompatibleValueException;
import io.coordination.work.internal.TypeProblems;
import io.coordination.work.internal.Verification;
import java.lang.reflect.Type;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Implements the rules of {@link JsonPayloadCodec} for both Jackson 2 and Jackson 3. */
final class JsonPayloads implements PayloadCodec, PayloadChecks {

    private final Mapper mapper;
    private final JsonValues values;
    private final PlainPayloadCodec plain = new PlainPayloadCodec();

    JsonPayloads(Mapper mapper) {
        this.mapper = mapper;
        this.values = new JsonValues(mapper);
    }

    @Override
    public byte[] write(Object value) throws CharacterCodingException {
        return PlainPayloadCodec.supports(value.getClass())
                ? plain.write(value)
                : DefaultLocale.call(() -> mapper.write(value));
    }

    @Override
    public byte @Nullable [] writeAtMost(Object value, int maxBytes) throws Exception {
        return PlainPayloadCodec.supports(value.getClass())
                ? plain.writeAtMost(value, maxBytes)
                : DefaultLocale.call(() -> mapper.writeAtMost(value, maxBytes));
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
        return DefaultLocale.call(() -> requireValue(mapper.read(array, offset, length, type), type));
    }

    @Override
    public @Nullable Predicate<Body> otherKind(Type declared, Type other) {
        return TypeMismatchDetector.of(mapper, declared, other);
    }

    @Override
    public PayloadChecks checks() {
        return this;
    }

    @Override
    public Verification verify(Object payload, byte[] written) {
        return DefaultLocale.call(() -> values.verifyPayload(payload, written));
    }

    @Override
    public @Nullable String findReadingProblem(Body payload, Type type, String notes) {
        try {
            return DefaultLocale.call(() -> values.read("", payload.bytes(), type, notes))
                    .change();
        } catch (IncompatibleValueException unreadable) {
            Throwable cause = Objects.requireNonNull(unreadable.getCause());
            return "A listener of this application cannot read it as " + type.getTypeName()
                    + ". Correct that type. Jackson reports: " + cause.getMessage();
        }
    }

    @Override
    public Reading read(Body payload, Type type, String notes) throws Exception {
        if (PlainPayloadCodec.supports(type)) {
            return new Reading(plain.read(payload.bytes(), type), null, false);
        }
        JsonValues.Result result = values.read("", payload.bytes(), type, notes);
        return new Reading(requireValue(result.value(), type), result.change(), result.hasOtherFields());
    }

    @Override
    public Object readPartially(Body payload, Type type) {
        return requireValue(mapper.readPartially(payload.bytes(), type), type);
    }

    @Override
    public TypeProblems findProblems(Type type) {
        return values.findProblems(type);
    }

    /** Rejects a payload that was read as null. */
    private static Object requireValue(@Nullable Object value, Type type) {
        if (value == null) {
            throw new IllegalArgumentException(
                    "The payload must be a value of " + type.getTypeName() + ", but is null.");
        }
        return value;
    }
}
