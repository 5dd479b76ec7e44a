package io.coordination.causal;

import io.coordination.Internal;
import io.coordination.causal.internal.PayloadChecks;
import io.coordination.channel.Body;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Serializes payloads to bytes, and deserializes them as the type that a subscriber declares. Implementations must be
 * thread-safe.
 */
public interface PayloadCodec {

    /**
     * Serializes a non-null payload.
     *
     * @throws Exception if the payload cannot be serialized, in which case the message is refused
     */
    byte[] write(Object value) throws Exception;

    /**
     * Returns null if the payload is larger than the limit. A codec may then stop writing.
     *
     * @hidden
     */
    @Internal
    default byte @Nullable [] writeAtMost(Object value, int maxBytes) throws Exception {
        byte[] bytes = write(value);
        return bytes.length > maxBytes ? null : bytes;
    }

    /**
     * Deserializes a payload. Never returns null.
     *
     * @param bytes the result of {@link #write} in this or another process
     * @throws Exception if the bytes are not of the given type, in which case the message becomes a dead letter. A
     *     durable message first waits for other instances
     */
    Object read(byte[] bytes, Type type) throws Exception;

    /**
     * Same as {@link #read(byte[], Type)}, but reads from a range of an array, which must not be modified. Override
     * this method to avoid a copy.
     */
    default Object read(byte[] array, int offset, int length, Type type) throws Exception {
        return read(length == array.length ? array : Arrays.copyOfRange(array, offset, offset + length), type);
    }

    /**
     * Distinguishes two payload types that are used in the same topic, if a message has no {@linkplain MessageType
     * name} that does so.
     *
     * @return a fast predicate that matches payloads of the other type but not of the declared type, or null if there
     *     is no such predicate
     */
    default @Nullable Predicate<Body> otherKind(Type declared, Type other) {
        return null;
    }

    /**
     * {@return a predicate that matches payloads that are not of the declared type, but of another type used in the
     * same topic}
     */
    default Predicate<Body> otherTypesFilter(Type declared, List<Type> topicTypes) {
        List<Type> rawTypes = List.of(Body.class, Envelope.class);
        return topicTypes.stream()
                .filter(other -> !other.equals(declared) && !rawTypes.contains(other) && !rawTypes.contains(declared))
                .map(other -> otherKind(declared, other))
                .filter(Objects::nonNull)
                .reduce(Predicate::or)
                .orElse(payload -> false);
    }

    /**
     * {@return the checks for lost values, or null if this codec has none}
     *
     * @hidden
     */
    @Internal
    default @Nullable PayloadChecks checks() {
        return null;
    }
}
