package io.coordination.channel;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Writes the primitive types of {@code docs/wire.md}. A value out of its bounds is a bug of the caller: {@link IllegalArgumentException}. */
public class WireWriter {

    private static final int TYPICAL = 128;
    private static final int FIRST_OF_SEVERAL_BYTES = 0x80;

    private final int longest;
    private byte[] bytes;
    private int length;

    /** A writer of one message of at most {@link Body#LONGEST} bytes. */
    public WireWriter() {
        this(Body.LONGEST);
    }

    /** A writer of at most so many bytes. */
    public WireWriter(int longest) {
        this(longest, TYPICAL);
    }

    /** A writer of at most so many bytes, with room for the expected ones. */
    public WireWriter(int longest, int expected) {
        this.longest = longest;
        this.bytes = new byte[Math.min(longest, expected)];
    }

    /** Writes one byte, 0 to 255. */
    public final void octet(int value) {
        room(1);
        bytes[length++] = (byte) value;
    }

    /** Writes eight bytes, the highest first. */
    public final void fixed(long value) {
        for (int shift = Long.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            octet((int) (value >>> shift));
        }
    }

    /** Writes a number from 0 to {@code most}. Small ones are short. */
    public final void number(long value, long most) {
        if (value < 0 || value > most) {
            throw new IllegalArgumentException(
                    "A number from 0 to " + most + " was to be sent, but it is " + value + ".");
        }
        groups(value);
    }

    /** Writes any number. Those near 0 are short. */
    public final void signed(long value) {
        groups(value << 1 ^ value >> Long.SIZE - 1);
    }

    /** Writes a number as its distance from one that the reader knows. The distance may wrap: adding it wraps back. */
    public final void near(long value, long reference) {
        signed(value - reference);
    }

    /** Writes a text as UTF-8, after its length. */
    public final void text(String text, int mostCharacters) {
        if (text.length() > mostCharacters) {
            throw new IllegalArgumentException("A text of at most " + mostCharacters
                    + " characters was to be sent, but it has " + text.length() + ".");
        }
        if (isAscii(text)) {
            bytes(text.getBytes(StandardCharsets.US_ASCII));
            return;
        }
        ByteBuffer encoded;
        try {
            encoded = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("A text has half a character, and cannot be sent: " + text, e);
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

    /** Writes an array, after its length. */
    public final void bytes(byte[] value) {
        append(value, 0, value.length);
    }

    /** Writes a message, after its length. */
    public final void bytes(Body value) {
        append(value.array, value.offset, value.length());
    }

    private void append(byte[] from, int offset, int size) {
        groups(size);
        room(size);
        System.arraycopy(from, offset, bytes, length, size);
        length += size;
    }

    /** {@return how many bytes were written} */
    public final int length() {
        return length;
    }

    /** {@return what was written, as a message} Nothing more is to be written then. */
    public final Body body() {
        return bytes.length - length <= TYPICAL + length / 16 ? Body.of(bytes, 0, length) : Body.of(toBytes());
    }

    /** {@return what was written, not copied} The writer is empty again, and its next write overwrites these bytes. */
    public final Body drain() {
        Body written = Body.of(bytes, 0, length);
        length = 0;
        return written;
    }

    /** As {@link #drain}, but of any length, and the caller may change the bytes. */
    final ByteBuffer drainBuffer() {
        ByteBuffer written = ByteBuffer.wrap(bytes, 0, length);
        length = 0;
        return written;
    }

    /** {@return an array of its own} */
    public final byte[] toBytes() {
        return Arrays.copyOf(bytes, length);
    }

    /** Seven bits in each byte, the lowest first; the highest bit says that another follows. */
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
            throw new IllegalArgumentException("More than " + longest + " bytes were to be sent at once.");
        }
        if (length + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(length + more, 2 * bytes.length));
        }
    }
}
