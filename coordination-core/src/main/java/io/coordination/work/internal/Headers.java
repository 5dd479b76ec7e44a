package io.coordination.work.internal;

import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireReader;
import io.coordination.channel.WireWriter;
import io.coordination.runtime.LogText;
import java.nio.charset.StandardCharsets;
import java.util.AbstractMap;
import java.util.Base64;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The headers of a message or a durable operation: immutable, sorted by name, and within the limits. The library's own
 * headers have limits of their own, so that they never take space from the application.
 */
public final class Headers extends AbstractMap<String, String> {

    public static final Headers NONE = new Headers(new TreeMap<>(), false);

    /** The prefix of the library's own headers. */
    public static final String OWN_PREFIX = "coordination-";

    public static final int MAX_COUNT = 32;
    public static final int MAX_BYTES = 4_096;

    private static final int MAX_NAME_LENGTH = 128;

    private final SortedMap<String, String> values;
    private final int bytes;
    private final boolean isRequired;

    private Headers(SortedMap<String, String> values, boolean isRequired) {
        this.values = values;
        this.bytes = requireWithinLimits(values, true) + requireWithinLimits(values, false);
        this.isRequired = isRequired;
    }

    /** @throws IllegalArgumentException if a header is invalid, or a limit is exceeded */
    public static Headers of(Map<String, String> values) {
        return values instanceof Headers headers ? headers : NONE.with(values);
    }

    /** Returns a copy with headers that the work depends on. They replace those with the same names. */
    public Headers with(Map<String, String> added) {
        return copyWith(added, true);
    }

    /** Returns a copy with headers that a store without space for them may leave out. */
    public Headers withOptional(Map<String, String> added) {
        return copyWith(added, isRequired);
    }

    private Headers copyWith(Map<String, String> added, boolean isCopyRequired) {
        if (added.isEmpty()) {
            return this;
        }
        if (added.size() > 2 * MAX_COUNT) {
            throw limitException(added.size() + " headers");
        }
        SortedMap<String, String> merged = new TreeMap<>(values);
        added.forEach((name, value) -> merged.put(requireValidName(name), requireText(name, value)));
        return new Headers(merged, isCopyRequired);
    }

    /** Returns a copy without the library's own headers. */
    public Headers withoutOwn() {
        if (values.isEmpty() || values.keySet().stream().noneMatch(Headers::isOwn)) {
            return this;
        }
        SortedMap<String, String> kept = new TreeMap<>(values);
        kept.keySet().removeIf(Headers::isOwn);
        return kept.isEmpty() ? NONE : new Headers(kept, isRequired);
    }

    /** Whether the application has set headers in this process, so that storing the work without them is wrong. */
    public boolean isRequired() {
        return isRequired;
    }

    /** Returns the size of all names and values in UTF-8. */
    public int bytes() {
        return bytes;
    }

    /** Rejects a name that only the library may use. */
    public static void requireNotReserved(String name) {
        if (isOwn(name)) {
            throw new IllegalArgumentException("The name of a header must not begin with " + OWN_PREFIX + ".");
        }
    }

    private static boolean isOwn(String name) {
        return name.startsWith(OWN_PREFIX);
    }

    private static String requireValidName(String name) {
        boolean isValid = !name.isEmpty() && name.length() <= MAX_NAME_LENGTH;
        for (int i = 0; isValid && i < name.length(); i++) {
            isValid = name.charAt(i) > ' ' && name.charAt(i) <= '~';
        }
        if (!isValid) {
            throw new IllegalArgumentException("The name of a header must have 1 to " + MAX_NAME_LENGTH
                    + " printable ASCII characters without spaces, but was \""
                    + LogText.of(name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH))) + "\".");
        }
        if (name.equalsIgnoreCase("authorization")
                || name.equalsIgnoreCase("proxy-authorization")
                || name.equalsIgnoreCase("cookie")) {
            throw new IllegalArgumentException("The header " + name + " must not be set, because headers are stored"
                    + " as plain text. Pass the id of the user instead of credentials.");
        }
        return name;
    }

    private static String requireText(String name, @Nullable String value) {
        if (value == null) {
            throw new IllegalArgumentException("The value of the header " + name + " must not be null.");
        }
        if (value.length() > MAX_BYTES) {
            throw limitException(value.length() + " characters in the header " + name);
        }
        if (Utf8.length(value) != value.length()
                && !StandardCharsets.UTF_8.newEncoder().canEncode(value)) {
            throw new IllegalArgumentException(
                    "The value of the header " + name + " must not contain an unpaired surrogate.");
        }
        return value;
    }

    private static int requireWithinLimits(Map<String, String> values, boolean own) {
        int count = 0;
        int size = 0;
        for (Map.Entry<String, String> header : values.entrySet()) {
            if (isOwn(header.getKey()) == own) {
                count++;
                size += header.getKey().length() + Utf8.length(header.getValue());
            }
        }
        if (count > MAX_COUNT || size > MAX_BYTES) {
            throw limitException(count + " headers with " + size + " bytes");
        }
        return size;
    }

    private static IllegalArgumentException limitException(String found) {
        return new IllegalArgumentException("There must be at most " + MAX_COUNT + " headers with " + MAX_BYTES
                + " bytes in total, but there were " + found + ". Put larger data into the payload.");
    }

    // ---- encoding; see tests/compatibility/FORMATS.md

    public void writeTo(WireWriter writer) {
        writer.number(values.size(), 2 * MAX_COUNT);
        values.forEach((name, value) -> {
            writer.text(name, MAX_NAME_LENGTH);
            writer.text(value, MAX_BYTES);
        });
    }

    /** Reads at least one header. */
    public static Headers readFrom(WireReader reader) throws MalformedMessageException {
        int count = reader.count(2 * MAX_COUNT, 3);
        if (count == 0) {
            throw reader.malformed("its list of headers is empty");
        }
        SortedMap<String, String> values = new TreeMap<>();
        try {
            for (int i = 0; i < count; i++) {
                String name = requireValidName(reader.text(MAX_NAME_LENGTH));
                if (i > 0 && name.compareTo(values.lastKey()) <= 0) {
                    throw reader.malformed("its headers are not in ascending order");
                }
                values.put(name, reader.text(MAX_BYTES));
            }
            return new Headers(values, false);
        } catch (IllegalArgumentException invalid) {
            throw reader.malformed("invalid headers: " + invalid.getMessage());
        }
    }

    /** Returns the ASCII text for a table, which is empty if there are no headers. */
    public String toBase64() {
        if (values.isEmpty()) {
            return "";
        }
        WireWriter writer = new WireWriter();
        writeTo(writer);
        return Base64.getEncoder().encodeToString(writer.toBytes());
    }

    /** @throws IllegalArgumentException if the text is not a result of {@link #toBase64} */
    public static Headers fromBase64(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            return NONE;
        }
        if (text.length() > 4 * MAX_BYTES) {
            throw limitException(text.length() + " stored characters");
        }
        WireReader reader = new WireReader(Base64.getDecoder().decode(text)) {};
        try {
            Headers headers = readFrom(reader);
            reader.end();
            return headers;
        } catch (MalformedMessageException malformed) {
            throw new IllegalArgumentException("The stored headers are damaged.", malformed);
        }
    }

    @Override
    public @Nullable String get(Object name) {
        return name instanceof String ? values.get(name) : null;
    }

    @Override
    public boolean containsKey(Object name) {
        return get(name) != null;
    }

    @Override
    public Set<Map.Entry<String, String>> entrySet() {
        return Collections.unmodifiableMap(values).entrySet();
    }

    /** Safe for a log, whatever the values contain. */
    @Override
    public String toString() {
        return LogText.of(values.toString());
    }
}
