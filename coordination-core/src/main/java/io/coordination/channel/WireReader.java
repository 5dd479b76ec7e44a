package io.coordination.channel;

import io.coordination.Internal;
import io.coordination.runtime.LogText;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads the primitive types of {@code tests/compatibility/FORMATS.md}, accepting only the canonical encoding that {@link WireWriter}
 * produces. A received length is not trusted until that many bytes are known to be available. Methods throw
 * {@link MalformedMessageException} if the next bytes are not of the expected type or exceed the given limit.
 *
 * @hidden
 */
@Internal
public class WireReader {

    private static final int MAX_BYTES_PER_CHARACTER = 3;
    private static final char REPLACEMENT = '\uFFFD';
    private static final int LAST_SHIFT = 63;

    private final byte[] bytes;
    private final int start;
    private final int end;
    private int position;

    /** Creates a reader positioned at the start of a message. */
    public WireReader(Body body) {
        this(body.array, body.offset, body.length());
    }

    /** Creates a reader for the given array, which is not copied. */
    protected WireReader(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    WireReader(byte[] bytes, int offset, int length) {
        this.bytes = bytes;
        this.start = offset;
        this.end = offset + length;
        this.position = offset;
    }

    /** {@return a description of the input, for error messages} */
    protected String source() {
        return "A message";
    }

    /** {@return the next byte, from 0 to 255} */
    public final int octet() throws MalformedMessageException {
        if (remaining() == 0) {
            throw malformed("it is truncated");
        }
        return bytes[position++] & 0xFF;
    }

    /** {@return a fixed-length number of eight bytes} */
    public final long fixed() throws MalformedMessageException {
        long value = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            value = value << Byte.SIZE | octet();
        }
        return value;
    }

    /** {@return a number from 0 to {@code max}} */
    public final long number(long max) throws MalformedMessageException {
        long value = varint();
        if (value < 0 || value > max) {
            throw malformed("the number " + Long.toUnsignedString(value) + " is above " + max);
        }
        return value;
    }

    /** {@return a number that may be negative} */
    public final long signed() throws MalformedMessageException {
        long value = varint();
        return value >>> 1 ^ -(value & 1);
    }

    /** {@return a number that was written as an offset from the given reference} */
    public final long near(long reference) throws MalformedMessageException {
        return reference + signed();
    }

    /** {@return a single-byte number from 0 to {@code max}} */
    public final int choice(int max) throws MalformedMessageException {
        int value = octet();
        if (value > max) {
            throw malformed("the byte " + value + " is above " + max);
        }
        return value;
    }

    /** {@return the number of elements that follow, each at least {@code minBytes} long} */
    public final int count(int max, int minBytes) throws MalformedMessageException {
        int count = (int) number(max);
        if (count > remaining() / minBytes) {
            throw malformed(count + " elements cannot fit into the " + remaining() + " bytes that are left");
        }
        return count;
    }

    public final String text(int maxCharacters) throws MalformedMessageException {
        int size = count(MAX_BYTES_PER_CHARACTER * maxCharacters, 1);
        if (size == 0) {
            return "";
        }
        String text = new String(bytes, position, size, StandardCharsets.UTF_8);
        if (text.length() > maxCharacters) {
            throw malformed("a string has " + text.length() + " characters, but the maximum is " + maxCharacters);
        }
        // Decoding replaces invalid UTF-8 with this character
        if (text.indexOf(REPLACEMENT) >= 0
                && !Arrays.equals(
                        text.getBytes(StandardCharsets.UTF_8), Arrays.copyOfRange(bytes, position, position + size))) {
            throw malformed("a string is not valid UTF-8");
        }
        position += size;
        return text;
    }

    /** {@return whether the given text came next and was skipped} Matches only short ASCII strings. */
    protected final boolean skipText(String text) {
        if (remaining() <= text.length() || bytes[position] != text.length()) {
            return false;
        }
        for (int i = 0; i < text.length(); i++) {
            if (bytes[position + 1 + i] != text.charAt(i)) {
                return false;
            }
        }
        position += 1 + text.length();
        return true;
    }

    /** {@return a copy of the next byte array} */
    public final byte[] bytes(int max) throws MalformedMessageException {
        int size = count(max, 1);
        position += size;
        return Arrays.copyOfRange(bytes, position - size, position);
    }

    /** {@return the same bytes as {@link #bytes}, as a view of the input instead of a copy} */
    public final Body body(int max) throws MalformedMessageException {
        int size = count(max, 1);
        position += size;
        return Body.of(bytes, position - size, size);
    }

    /** Verifies that no unread bytes remain. */
    public final void end() throws MalformedMessageException {
        if (remaining() != 0) {
            throw malformed("it has trailing bytes: " + remaining());
        }
    }

    /** {@return an exception that reports malformed input} */
    public final MalformedMessageException malformed(String problem) {
        return new MalformedMessageException(source() + " is malformed at byte " + (position - start) + ": "
                + LogText.of(problem)
                + ". It is dropped. If this happens again, check that both instances run compatible versions.");
    }

    /** {@return whether unread bytes remain} */
    public final boolean hasMore() {
        return remaining() > 0;
    }

    private int remaining() {
        return end - position;
    }

    private long varint() throws MalformedMessageException {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            int group = octet();
            value |= (long) (group & 0x7F) << shift;
            boolean isLast = group < 0x80;
            // Nine groups hold 63 of the 64 bits
            if (shift == LAST_SHIFT && group > 1) {
                throw malformed("a number has more than 64 bits");
            }
            if (isLast) {
                if (group == 0 && shift > 0) {
                    throw malformed("a number is not in its shortest encoding");
                }
                return value;
            }
        }
    }
}
