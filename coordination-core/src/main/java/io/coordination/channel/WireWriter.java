package io.coordination.channel;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Writes the primitive types of {@code docs/wire.md}. A value outside its bounds is a programming error and causes an
 * {@link IllegalArgumentException}.
 */
public class WireWriter {

    private static final int TYPICAL = 128;
    private static final int FIRST_OF_SEVERAL_BYTES = 0x80;

    private final int longest;
    private byte[] bytes;
    private int length;

    /** Creates a writer for one message of at most {@link Body#LONGEST} bytes. */
    public WireWriter() {
        this(Body.LONGEST);
    }

    /** Creates a writer with the given maximum length in bytes. */
    public WireWriter(int longest) {
        this(longest, TYPICAL);
    }

    /** Creates a writer with the given maximum length and initial capacity in bytes. */
    public WireWriter(int longest, int expected) {
        this.longest = longest;
        this.bytes = new byte[Math.min(longest, expected)];
    }

    /** Writes one byte, from 0 to 255. */
    public final void octet(int value) {
        room(1);
        bytes[length++] = (byte) value;
    }

    /** Writes eight bytes in big-endian order. */
    public final void fixed(long value) {
        for (int shift = Long.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            octet((int) (value >>> shift));
        }
    }

    /** Writes a number from 0 to {@code max}. Smaller numbers take fewer bytes. */
    public final void number(long value, long most) {
        if (value < 0 || value > most) {
            throw new IllegalArgumentException(
                    "The number to send must be from 0 to " + most + ", but is " + value + ".");
        }
        groups(value);
    }

    /** Writes a signed number. Numbers closer to 0 take fewer bytes. */
    public final void signed(long value) {
        groups(value << 1 ^ value >> Long.SIZE - 1);
    }

    /**
     * Writes a number as an offset from a reference that the reader knows. The offset may overflow, because adding it
     * back restores the value.
     */
    public final void near(long value, long reference) {
        signed(value - reference);
    }

    /** Writes a length-prefixed UTF-8 string. */
    public final void text(String text, int mostCharacters) {
        if (text.length() > mostCharacters) {
            throw new IllegalArgumentException("The text to send must have at most " + mostCharacters + " characters, but has " + text.length() + ".");
        }
        if (isAscii(text)) {
            bytes(text.getBytes(StandardCharsets.US_ASCII));
            return;
        }
        ByteBuffer encoded;
        try {
            encoded = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("The text contains an unpaired surrogate and cannot be sent: " + text, e);
        }
        append(encoded.array(), encoded.arrayOffset(), encoded.remaining());
    }

    private static boolean isAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) >= FIRST_OF_SEVERAL_BYTES) {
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

    private void append(byte[] from, int offset, int size) {
        groups(size);
        room(size);
        System.arraycopy(from, offset, bytes, length, size);
        length += size;
    }

    /** {@return the number of bytes written} */
    public final int length() {
        return length;
    }

    /** {@return the written bytes as a message} The writer must not be used afterward. */
    public final Body body() {
        return bytes.length - length <= TYPICAL + length / 16 ? Body.of(bytes, 0, length) : Body.of(toBytes());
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
    private void groups(long value) {
        long left = value;
        while ((left & ~0x7FL) != 0) {
            octet((int) (left & 0x7F | 0x80));
            left >>>= 7;
        }
        octet((int) left);
    }

    private void room(int more) {
        if (length + more > longest) {
            throw new IllegalArgumentException("The data to send must not be longer than " + longest + " bytes.");
        }
        if (length + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(length + more, 2 * bytes.length));
        }
    }
}
