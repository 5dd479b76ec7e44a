package io.coordination.spring.message;

import io.coordination.Internal;
import io.coordination.causal.PayloadCodec;
import io.coordination.causal.internal.PayloadChecks;
import io.coordination.channel.Body;
import io.coordination.spring.internal.json.Jackson3Mapper;
import java.lang.reflect.Type;
import java.nio.charset.CharacterCodingException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes payloads as JSON and reads them as the type that the subscriber declares. {@code String} and {@code byte[]}
 * payloads are passed through unchanged, so any JSON payload can be read as a string, and a string that contains JSON
 * can be read as any type.
 *
 * <p>Data from the network never selects a class: default typing is disabled, and class names requested by annotations
 * are rejected. Unknown properties are ignored and missing numbers default to zero, so that instances running different
 * versions stay compatible. Times keep their zones.
 *
 * <p>A value with {@code @JsonTypeInfo} keeps its type id even inside a generic payload, such as an
 * {@code Envelope<Payment>} or a {@code Map<String, Payment>}. A subscriber that declares a map sees the id too.
 *
 * <p>Jackson 2 and 3 must read each other's payloads, so the starter aligns its copy of the mapper. Jackson 2 writes
 * times as ISO text, and finds the subtypes of a sealed type. It writes a {@code Month} by its name and a
 * {@code Locale} as a language tag, even if the application has its own serializer for them. Jackson 3 restores final
 * fields. An enum constant is read from its name and from its {@code toString()}.
 *
 * <p>Thread-safe.
 */
public final class JsonPayloadCodec implements PayloadCodec {

    private final JsonPayloads delegate;

    /** @param mapper the mapper whose modules and settings are copied; it is not modified */
    public JsonPayloadCodec(JsonMapper mapper) {
        this.delegate = new JsonPayloads(Jackson3Mapper.of(mapper));
    }

    /**
     * Writes the value as JSON.
     *
     * @throws tools.jackson.core.JacksonException if the value cannot be written as JSON
     */
    @Override
    public byte[] write(Object value) throws CharacterCodingException {
        return delegate.write(value);
    }

    /** @hidden */
    @Internal
    @Override
    public byte @Nullable [] writeAtMost(Object value, int maxBytes) throws Exception {
        return delegate.writeAtMost(value, maxBytes);
    }

    /**
     * Reads JSON as the given type.
     *
     * @throws tools.jackson.core.JacksonException if the bytes are not valid JSON for this type
     */
    @Override
    public Object read(byte[] bytes, Type type) throws CharacterCodingException {
        return delegate.read(bytes, type);
    }

    @Override
    public Object read(byte[] array, int offset, int length, Type type) throws CharacterCodingException {
        return delegate.read(array, offset, length, type);
    }

    /** Recognizes payloads of the other type, provided that each type has a property that the other lacks. */
    @Override
    public @Nullable Predicate<Body> otherKind(Type declared, Type other) {
        return delegate.otherKind(declared, other);
    }

    /** @hidden */
    @Internal
    @Override
    public PayloadChecks checks() {
        return delegate.checks();
    }
}
