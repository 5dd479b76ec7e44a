package io.coordination.spring.message;

import io.coordination.Internal;
import io.coordination.causal.PayloadCodec;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Writes strings as UTF-8 and byte arrays unchanged. Intended for applications without a JSON mapper. Thread-safe. */
public final class PlainPayloadCodec implements PayloadCodec {

    /**
     * Encodes a string as UTF-8, or copies an array.
     *
     * @throws IllegalArgumentException if the value is neither a {@code String} nor a {@code byte[]}
     */
    @Override
    public byte[] write(Object value) throws CharacterCodingException {
        if (value instanceof byte[] bytes) {
            return bytes.clone();
        }
        if (value instanceof String text) {
            // Avoid String.getBytes, which silently replaces malformed characters
            ByteBuffer encoded = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
            byte[] bytes = new byte[encoded.remaining()];
            encoded.get(bytes);
            return bytes;
        }
        throw unsupported("A payload of type " + value.getClass().getName() + " cannot be written");
    }

    /** @hidden */
    @Internal
    @Override
    public byte @Nullable [] writeAtMost(Object value, int maxBytes) throws Exception {
        int length = value instanceof byte[] bytes ? bytes.length : value instanceof String text ? text.length() : 0;
        return length > maxBytes ? null : PayloadCodec.super.writeAtMost(value, maxBytes);
    }

    /**
     * Decodes the bytes as UTF-8, or copies them.
     *
     * @throws IllegalArgumentException if this type is neither {@code String} nor {@code byte[]}
     */
    @Override
    public Object read(byte[] bytes, Type type) throws CharacterCodingException {
        if (type == byte[].class) {
            return bytes.clone();
        }
        if (type == String.class) {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        }
        throw unsupported("A payload cannot be read as " + type.getTypeName());
    }

    static boolean supports(Type type) {
        return type == String.class || type == byte[].class;
    }

    private static IllegalArgumentException unsupported(String problem) {
        return new IllegalArgumentException(problem + ": without a JSON mapper, only String and byte[] are supported. "
                + JsonLibrary.MISSING_DEPENDENCY_HINT + " Or define a bean of type PayloadCodec.");
    }
}
