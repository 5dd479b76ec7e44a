package io.coordination.causal;

import io.coordination.causal.MessageRefusedException.Reason;
import io.coordination.causal.internal.Messaging;
import io.coordination.causal.internal.PayloadChecks;
import io.coordination.causal.internal.TypeNames;
import io.coordination.channel.Body;
import io.coordination.work.internal.Headers;
import io.coordination.work.internal.Verification;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.Map;

/**
 * Serializes and deserializes payloads. A {@link Body} is sent unchanged, so that this library's own messages do not
 * depend on the application's codec.
 */
record PayloadSerializer(PayloadCodec codec, RefusalFactory refusalFactory, Messaging messaging) {

    /** Sends a serialized payload, whose headers are in the options. */
    @FunctionalInterface
    interface Sender<T> {
        T send(String topic, Body payload, PublishOptions options);
    }

    /** Serializes a payload, adds the headers of its type and of the caller's context, and sends it. */
    <T> T publish(String topic, Object payload, PublishOptions options, int maxBytes, Sender<T> sender) {
        Body body = write(topic, payload, maxBytes);
        if (payload instanceof Body) {
            return sender.send(topic, body, options);
        }
        Headers headers = Headers.of(options.headers()).withoutOwn().withOptional(describe(topic, payload, body));
        return messaging
                .context()
                .publish(
                        topic,
                        headers,
                        all -> sender.send(
                                topic,
                                body,
                                all.isEmpty() && options.headers().isEmpty() ? options : options.withHeaders(all)));
    }

    void check(String topic, Object payload) {
        describe(topic, payload, write(topic, payload, MessageSettings.LARGEST_PAYLOAD));
    }

    private Map<String, String> describe(String topic, Object payload, Body written) {
        if (payload instanceof String || payload instanceof byte[]) {
            return Map.of();
        }
        try {
            Map<String, String> headers = new HashMap<>();
            headers.put(TypeNames.HEADER, TypeNames.headerFor(payload));
            if (messaging.isDeclared(topic, TypeNames.in(headers))) {
                headers.put(Messaging.DECLARED_HEADER, "");
            }
            PayloadChecks checks = codec.checks();
            Verification verification = checks == null ? Verification.NONE : checks.verify(payload, written.bytes());
            String loss = verification.loss();
            if (loss != null) {
                messaging.policy().report("A message to the topic \"" + topic + "\"", loss);
            }
            if (!verification.notes().isEmpty()) {
                headers.put(Messaging.NOTES_HEADER, verification.notes());
            }
            return headers;
        } catch (IllegalArgumentException invalid) {
            throw refusalFactory.create(topic, Reason.INVALID, String.valueOf(invalid.getMessage()), invalid);
        }
    }

    private Body write(String topic, Object payload, int maxBytes) {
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
}
