package io.coordination.spring.internal.json;

import io.coordination.causal.PayloadCodec;
import io.coordination.causal.internal.PayloadChecks;
import io.coordination.channel.Body;
import io.coordination.work.internal.Verification;
import java.lang.reflect.Type;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies {@link JsonValues} to payloads. Thread-safe. */
public final class JsonPayloadChecks implements PayloadChecks {

    private final Mapper mapper;
    private final JsonValues values;
    private final PayloadCodec plainCodec;

    /** @param plainCodec reads strings and byte arrays, which are not JSON */
    public JsonPayloadChecks(Mapper mapper, PayloadCodec plainCodec) {
        this.mapper = mapper;
        this.values = new JsonValues(mapper);
        this.plainCodec = plainCodec;
    }

    @Override
    public Verification verify(Object payload, byte[] written) {
        return values.verifyPayload(payload, written);
    }

    @Override
    public Reading read(Body payload, Type type, String notes) throws Exception {
        if (isPlain(type)) {
            return new Reading(plainCodec.read(payload.bytes(), type), null, false);
        }
        JsonValues.Result result = values.read("", payload.bytes(), type, notes);
        return new Reading(requireValue(result.value(), type), result.change(), result.hasOtherFields());
    }

    @Override
    public Object readPartially(Body payload, Type type) {
        return requireValue(mapper.readPartially(payload.bytes(), type), type);
    }

    @Override
    public List<String> findProblems(Type type) {
        if (isPlain(type)) {
            return List.of();
        }
        Exception failure = mapper.findDefinitionFailure(type);
        return failure == null
                ? values.findLostFields(type)
                : List.of("Jackson cannot create a " + type.getTypeName()
                        + ", so no message can be read. Declare a record,"
                        + " a class with a creator, or a type with @JsonTypeInfo and named subtypes.");
    }

    private static boolean isPlain(Type type) {
        return type == String.class || type == byte[].class;
    }

    /** Rejects a payload that was read as null. */
    public static Object requireValue(@Nullable Object value, Type type) {
        if (value == null) {
            throw new IllegalArgumentException(
                    "The payload must be a value of " + type.getTypeName() + ", but is null.");
        }
        return value;
    }
}
