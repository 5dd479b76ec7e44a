package io.coordination.channel;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;

/** The bytes of a message. Arrays go in and out without a copy, and must not be changed afterwards. */
public final class Body {

    /** The most bytes of one message. */
    public static final int LONGEST = 64 * 1024;

    final byte[] array;
    final int offset;
    private final int length;

    private Body(byte[] array, int offset, int length) {
        this.array = Objects.requireNonNull(array, "bytes");
        this.offset = Objects.checkFromIndexSize(offset, length, array.length);
        this.length = length;
        if (length > LONGEST) {
            throw new IllegalArgumentException("A message has at most " + LONGEST + " bytes, but had " + length + ".");
        }
    }

    public static Body of(byte[] bytes) {
        return new Body(bytes, 0, bytes.length);
    }

    /** {@return a message of a part of this array, which is kept as a whole for as long as the message} */
    public static Body of(byte[] array, int offset, int length) {
        return new Body(array, offset, length);
    }

    /** {@return an array of just these bytes, copied only if the message is a part of an array} */
    public byte[] bytes() {
        return length == array.length ? array : Arrays.copyOfRange(array, offset, offset + length);
    }

    /** {@return the bytes, not copied} */
    public ByteBuffer buffer() {
        return ByteBuffer.wrap(array, offset, length).asReadOnlyBuffer();
    }

    /** {@return the array of which the bytes are a part, not copied} */
    public byte[] array() {
        return array;
    }

    /** {@return where the bytes begin in the {@link #array}} */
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
