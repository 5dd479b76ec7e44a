package io.coordination.causal;

import io.coordination.causal.MessageRefusedException.Reason;
import io.coordination.channel.Body;
import java.lang.reflect.Type;

/**
 * Serializes and deserializes payloads. A {@link Body} is sent unchanged, so that this library's own messages do not
 * depend on the application's codec.
 */
record PayloadSerializer(PayloadCodec codec, RefusalFactory refusalFactory) {

    Body write(String topic, Object payload, int maxBytes) {
        byte[] bytes;
        try {
            Topics.requireValidName(topic);
            bytes = write(payload);
        } catch (Exception | LinkageError | StackOverflowError failure) {
            throw refusalFactory.create(
                    topic, Reason.INVALID, "It cannot be serialized: " + failure.getMessage(), failure);
        }
        if (bytes.length > maxBytes) {
            String detail = "It has " + bytes.length + " bytes, but the maximum is " + maxBytes
                    + ". Publish a reference to the data instead of the data itself.";
            throw refusalFactory.create(topic, Reason.TOO_LARGE, detail, null);
        }
        return Body.of(bytes);
    }

    byte[] write(Object value) throws Exception {
        if (value == null) {
            throw new IllegalArgumentException("the payload must not be null");
        }
        return value instanceof Body raw ? raw.bytes() : codec.write(value);
    }

    Object read(byte[] bytes, Type type) throws Exception {
        return type == Body.class ? Body.of(bytes) : codec.read(bytes, type);
    }

    Object read(Body body, Type type) throws Exception {
        return type == Body.class ? body : codec.read(body.array(), body.offset(), body.length(), type);
    }
}
