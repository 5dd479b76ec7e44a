package io.coordination.channel;

import io.coordination.Internal;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Writes the primitive types of {@code tests/compatibility/FORMATS.md}. A value outside its bounds is a programming error and causes an
 * {@link IllegalArgumentException}.
 *
 * @hidden
 */
@Internal
public class WireWriter {

    private static final int DEFAULT_CAPACITY = 128;
    private static final int FIRST_NON_ASCII = 0x80;

    private final int maxLength;
    private byte[] bytes;
    private int length;

    /** Creates a writer for one message of at most {@link Body#LONGEST} bytes. */
    public WireWriter() {
        this(Body.LONGEST);
    }

    /** Creates a writer with the given maximum length in bytes. */
    public WireWriter(int maxLength) {
        this(maxLength, DEFAULT_CAPACITY);
    }

    /** Creates a writer with the given maximum length and initial capacity in bytes. */
    public WireWriter(int maxLength, int initialCapacity) {
        this.maxLength = maxLength;
        this.bytes = new byte[Math.min(maxLength, initialCapacity)];
    }

    /** Writes one byte, from 0 to 255. */
    public final void octet(int value) {
        ensureCapacity(1);
        bytes[length++] = (byte) value;
    }

    /** Writes eight bytes in big-endian order. */
    public final void fixed(long value) {
        for (int shift = Long.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            octet((int) (value >>> shift));
        }
    }

    /** Writes a number from 0 to {@code max}. Smaller numbers take fewer bytes. */
    public final void number(long value, long max) {
        if (value < 0 || value > max) {
            throw new IllegalArgumentException(
                    "The number to send must be from 0 to " + max + ", but is " + value + ".");
        }
        varint(value);
    }

    /** Writes a signed number. Numbers closer to 0 take fewer bytes. */
    public final void signed(long value) {
        varint(value << 1 ^ value >> Long.SIZE - 1);
    }

    /**
     * Writes a number as an offset from a reference that the reader knows. The offset may overflow, because adding it
     * back restores the value.
     */
    public final void near(long value, long reference) {
        signed(value - reference);
    }

    /** Writes a length-prefixed UTF-8 string. */
    public final void text(String text, int maxCharacters) {
        if (text.length() > maxCharacters) {
            throw new IllegalArgumentException("The text to send must have at most " + maxCharacters
                    + " characters, but has " + text.length() + ".");
        }
        if (isAscii(text)) {
            bytes(text.getBytes(StandardCharsets.US_ASCII));
            return;
        }
        ByteBuffer encoded;
        try {
            encoded = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException(
                    "The text contains an unpaired surrogate and cannot be sent: " + text, e);
        }
        append(encoded.array(), encoded.arrayOffset(), encoded.remaining());
    }

    private static boolean isAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) >= FIRST_NON_ASCII) {
                return false;
            }
        }
        return true;
    }

    /** Writes a length-prefixed array. */
    public final void bytes(byte[] value) {
        append(value, 0, value.length);
    }

    /** Writes a length-prefixed message. */
    public final void bytes(Body value) {
        append(value.array, value.offset, value.length());
    }

    private void append(byte[] source, int offset, int size) {
        varint(size);
        ensureCapacity(size);
        System.arraycopy(source, offset, bytes, length, size);
        length += size;
    }

    /** {@return the number of bytes written} */
    public final int length() {
        return length;
    }

    /** {@return the written bytes as a message} The writer must not be used afterward. */
    public final Body body() {
        return bytes.length - length <= DEFAULT_CAPACITY + length / 16 ? Body.of(bytes, 0, length) : Body.of(toBytes());
    }

    /**
     * {@return the written bytes, without copying them} This resets the writer, so the next write overwrites the
     * returned bytes.
     */
    public final Body drain() {
        Body written = Body.of(bytes, 0, length);
        length = 0;
        return written;
    }

    /** Like {@link #drain}, but the result may have any length and the caller may modify it. */
    final ByteBuffer drainBuffer() {
        ByteBuffer written = ByteBuffer.wrap(bytes, 0, length);
        length = 0;
        return written;
    }

    /** {@return a copy of the written bytes} */
    public final byte[] toBytes() {
        return Arrays.copyOf(bytes, length);
    }

    /** Writes seven bits per byte, least significant first. The high bit indicates that another byte follows. */
    private void varint(long value) {
        long remaining = value;
        while ((remaining & ~0x7FL) != 0) {
            octet((int) (remaining & 0x7F | 0x80));
            remaining >>>= 7;
        }
        octet((int) remaining);
    }

    private void ensureCapacity(int additional) {
        if (length + additional > maxLength) {
            throw new IllegalArgumentException("The data to send must not be longer than " + maxLength + " bytes.");
        }
        if (length + additional > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(length + additional, 2 * bytes.length));
        }
    }
}
