package io.coordination.causal;

import io.coordination.channel.Body;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Writes payloads as bytes, and reads them as the type that a subscriber has declared. Safe for any thread. */
public interface PayloadCodec {

    /**
     * Writes a payload, which is not null.
     *
     * @throws Exception if it cannot be written: the message is refused
     */
    byte[] write(Object value) throws Exception;

    /**
     * Reads a payload. Does not return null.
     *
     * @param bytes from {@link #write}, here or in another process
     * @throws Exception if the bytes are not of this type: the message becomes a dead letter
     */
    Object read(byte[] bytes, Type type) throws Exception;

    /** As {@link #read(byte[], Type)}, from a part of an array, which must not be changed. Override it to save a copy. */
    default Object read(byte[] array, int offset, int length, Type type) throws Exception {
        return read(length == array.length ? array : Arrays.copyOfRange(array, offset, offset + length), type);
    }

    /**
     * Tells two kinds of payload in one topic apart. A subscriber is not given the payloads of another subscriber's kind.
     *
     * @return a quick test for payloads that are of the other type and not of the declared one; null if there is none
     */
    default @Nullable Predicate<Body> otherKind(Type declared, Type other) {
        return null;
    }

    /** {@return a test for payloads that are not of the declared type, but of another one of its topic} */
    default Predicate<Body> otherKinds(Type declared, List<Type> ofTopic) {
        List<Type> unread = List.of(Body.class, Envelope.class);
        return ofTopic.stream()
                .filter(other -> !other.equals(declared) && !unread.contains(other) && !unread.contains(declared))
                .map(other -> otherKind(declared, other))
                .filter(Objects::nonNull)
                .reduce(Predicate::or)
                .orElse(payload -> false);
    }
}
