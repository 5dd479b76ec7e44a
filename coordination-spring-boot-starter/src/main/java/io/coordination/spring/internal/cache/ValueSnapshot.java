package io.coordination.spring.internal.cache;

import io.coordination.cache.internal.CacheSlot;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NativeDetector;
import org.springframework.core.serializer.support.DeserializingConverter;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/**
 * The state of a value at one moment.
 *
 * @param copies returns null if no faithful copy can be made
 */
record ValueSnapshot(ByteBuffer state, Supplier<@Nullable Object> copies) {

    private static final int MAX_BYTES = 256 * 1_024;

    /** For a cache that keeps the object itself. */
    static ValueSnapshot byReference(Object value) {
        return new ValueSnapshot(ByteBuffer.allocate(0), () -> value);
    }

    static ValueSnapshot serialized(Object value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        StateWriter writer = StateWriter.write(value, bytes);
        boolean isFaithful = writer.isComplete && writer.isReadable;
        byte[] state = bytes.toByteArray();
        DeserializingConverter reader = new DeserializingConverter(ClassUtils.getDefaultClassLoader());
        return new ValueSnapshot(ByteBuffer.wrap(state), () -> isFaithful ? reader.convert(state) : null);
    }

    /**
     * Hashes all fields, because {@code equals} often compares only an id. A value has no hash if it is too large, has
     * a transient field, or contains an object of the JDK that is not serializable.
     */
    static long hashOf(@Nullable Object value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            return StateWriter.write(value, bytes).isComplete
                    ? KeyHash.of(bytes.toString(StandardCharsets.ISO_8859_1))
                    : CacheSlot.NO_HASH;
        } catch (RuntimeException unknownState) {
            return CacheSlot.NO_HASH;
        }
    }

    /** Uses Java's serialization, which loads no lazy association. Other objects are written as their fields. */
    private static final class StateWriter extends ObjectOutputStream {

        private final ByteArrayOutputStream bytes;
        private final Map<Object, Object> scalars = new HashMap<>();
        private boolean isComplete = true;
        private boolean isReadable = true;

        StateWriter(ByteArrayOutputStream bytes) throws IOException {
            super(bytes);
            this.bytes = bytes;
            enableReplaceObject(true);
        }

        static StateWriter write(@Nullable Object value, ByteArrayOutputStream bytes) {
            Assert.state(!NativeDetector.inNativeImage(), "A native image may hide the fields of the value.");
            try (StateWriter writer = new StateWriter(bytes)) {
                writer.writeObject(value);
                return writer;
            } catch (IOException | StackOverflowError | LinkageError failure) {
                throw new IllegalArgumentException(failure);
            }
        }

        @Override
        protected Object replaceObject(Object part) {
            int length = part instanceof String text
                    ? text.length()
                    : part.getClass().isArray() ? Array.getLength(part) : 0;
            Assert.isTrue(length <= MAX_BYTES - bytes.size(), "The value is larger than 256 KB.");
            if (part instanceof String || ClassUtils.isPrimitiveWrapper(part.getClass())) {
                return scalars.computeIfAbsent(part, first -> first);
            } else if (part instanceof Enum || part.getClass().getName().startsWith("java.")) {
                return part;
            }
            List<Field> fields = KeyFields.all(part.getClass());
            if (part instanceof Serializable
                    && fields.stream()
                            .allMatch(field -> Serializable.class.isAssignableFrom(field.getDeclaringClass()))) {
                isComplete &= fields.stream().noneMatch(field -> Modifier.isTransient(field.getModifiers()));
                return part;
            }
            isReadable = false;
            return List.of(part.getClass().getName(), KeyFields.valuesOf(fields, part));
        }
    }
}
