package io.coordination.causal;

import io.coordination.causal.MessageRefusedException.Reason;
import io.coordination.causal.internal.ClassesHeader;
import io.coordination.causal.internal.Messaging;
import io.coordination.causal.internal.PayloadChecks;
import io.coordination.causal.internal.PayloadShape;
import io.coordination.causal.internal.TypeNames;
import io.coordination.channel.Body;
import io.coordination.work.internal.Headers;
import io.coordination.work.internal.Utf8;
import io.coordination.work.internal.Verification;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.Map;

/**
 * Serializes and deserializes payloads. A {@link Body} is sent unchanged, so that this library's own messages do not
 * depend on the application's codec.
 */
record PayloadSerializer(PayloadCodec codec, RefusalFactory refusalFactory, Messaging messaging) {

    /** Leaves space for the names of the headers, and for the key of a dead letter. */
    private static final int MAX_TYPE_BYTES = 3_000;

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
        return messaging.context().publish(topic, headers, all -> {
            boolean hasNoHeaders = all.isEmpty() && options.headers().isEmpty();
            return sender.send(topic, body, hasNoHeaders ? options : options.withHeaders(all));
        });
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
            headers.put(Messaging.STRICT_HEADER, "");
            if (messaging.isDeclared(topic, TypeNames.in(headers))) {
                headers.put(Messaging.DECLARED_HEADER, "");
            }
            PayloadChecks checks = codec.checks();
            Verification verification = checks == null ? Verification.NONE : checks.verify(payload, written.bytes());
            if (!verification.notes().isEmpty()) {
                headers.put(Messaging.NOTES_HEADER, verification.notes());
            }

            int usedBytes = headers.values().stream().mapToInt(Utf8::length).sum();
            String classes = ClassesHeader.write(PayloadShape.ofValue(payload), MAX_TYPE_BYTES - usedBytes);
            if (!classes.isEmpty()) {
                headers.put(ClassesHeader.NAME, classes);
            }
            if (checks != null) {
                requireReadable(topic, payload, written, headers, checks, verification);
            }
            return headers;
        } catch (IllegalArgumentException invalid) {
            throw refusalFactory.create(topic, Reason.INVALID, String.valueOf(invalid.getMessage()), invalid);
        }
    }

    private void requireReadable(
            String topic,
            Object payload,
            Body written,
            Map<String, String> headers,
            PayloadChecks checks,
            Verification verification) {
        String problem = verification.loss();
        for (Type type : messaging.typesSelectedBy(topic, headers)) {
            boolean isChecked = type == payload.getClass() && verification.isReadable();
            // A listener may also declare another class of the same name, which need not fit
            if (problem == null && !isChecked && TypeNames.rawClass(type).isInstance(payload)) {
                problem = checks.findReadingProblem(written, type, verification.notes());
            }
        }
        if (problem != null) {
            throw new IllegalArgumentException(problem);
        } else if (!verification.isReadable() && !messaging.hasSubscriber(topic)) {
            String warning = "A message to the topic \"" + topic + "\" cannot be read back as "
                    + payload.getClass().getName()
                    + ". Its listeners must declare another class, or it becomes a dead letter.";
            messaging.warnOnce(warning);
        }
    }

    private Body write(String topic, Object payload, int maxBytes) {
        byte[] bytes;
        try {
            Topics.requireValidName(topic);
            bytes = payload == null || payload instanceof Body ? write(payload) : codec.writeAtMost(payload, maxBytes);
        } catch (Exception | LinkageError | StackOverflowError failure) {
            throw refusalFactory.create(
                    topic, Reason.INVALID, "It cannot be serialized: " + failure.getMessage(), failure);
        }
        if (bytes == null || bytes.length > maxBytes) {
            String detail = "It has more bytes than the maximum of " + maxBytes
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
