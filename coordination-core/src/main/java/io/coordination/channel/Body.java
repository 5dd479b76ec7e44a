package io.coordination.channel;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;

/** The bytes of a message. Arrays are passed in and out without copying, and must not be modified afterwards. */
public final class Body {

    /** The maximum length of a message in bytes. */
    public static final int LONGEST = 64 * 1024;

    final byte[] array;
    final int offset;
    private final int length;

    private Body(byte[] array, int offset, int length) {
        this.array = Objects.requireNonNull(array, "bytes");
        this.offset = Objects.checkFromIndexSize(offset, length, array.length);
        this.length = length;
        if (length > LONGEST) {
            throw new IllegalArgumentException(
                    "A message must have at most " + LONGEST + " bytes, but had " + length + ".");
        }
    }

    public static Body of(byte[] bytes) {
        return new Body(bytes, 0, bytes.length);
    }

    /** {@return a message backed by a slice of the given array} The message retains the whole array. */
    public static Body of(byte[] array, int offset, int length) {
        return new Body(array, offset, length);
    }

    /** {@return an array with exactly the bytes of this message, copied only if the message is a slice} */
    public byte[] bytes() {
        return length == array.length ? array : Arrays.copyOfRange(array, offset, offset + length);
    }

    /** {@return a read-only view of the bytes} */
    public ByteBuffer buffer() {
        return ByteBuffer.wrap(array, offset, length).asReadOnlyBuffer();
    }

    /** {@return the backing array, without copying} */
    public byte[] array() {
        return array;
    }

    /** {@return the offset of the first byte in the {@link #array}} */
    public int offset() {
        return offset;
    }

    public int length() {
        return length;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Body body
                && Arrays.equals(array, offset, offset + length, body.array, body.offset, body.offset + body.length);
    }

    @Override
    public int hashCode() {
        return buffer().hashCode();
    }

    @Override
    public String toString() {
        return length + " bytes";
    }
}
