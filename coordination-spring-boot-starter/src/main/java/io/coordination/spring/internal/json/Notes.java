package io.coordination.spring.internal.json;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * The metadata that the writer of a value sends with the JSON; see {@code tests/compatibility/FORMATS.md}.
 *
 * @param isVerified whether the writer has read the value back unchanged
 * @param scalarLetters see {@link ScalarClasses}
 * @param omittedNames the {@linkplain PlainJson#hashOf hashes} of the properties that the writer has, but left out
 */
record Notes(boolean isVerified, String scalarLetters, Set<String> omittedNames) {

    private static final String COMPRESSED = "~";
    private static final int MAX_UNCOMPRESSED_LETTERS = 64;

    /** The rows of a list repeat their letters, so they compress to almost nothing. */
    String toText() {
        String letters = scalarLetters.length() > MAX_UNCOMPRESSED_LETTERS
                ? COMPRESSED + compress(scalarLetters)
                : scalarLetters;
        String verified = isVerified ? "v" : "";
        return letters.isEmpty() && omittedNames.isEmpty()
                ? verified
                : verified + ";" + letters + ";" + String.join("", new TreeSet<>(omittedNames));
    }

    /**
     * Reads notes. Damaged or unknown parts count as absent.
     *
     * @param jsonLength limits the number of letters
     */
    static Notes parse(String text, int jsonLength) {
        String[] parts = text.split(";", -1);
        String letters = parts.length > 1 ? parts[1] : "";
        return new Notes(
                parts[0].equals("v"),
                letters.startsWith(COMPRESSED) ? decompress(letters.substring(1), jsonLength) : letters,
                parts.length > 2 ? PlainJson.splitHashes(parts[2]) : Set.of());
    }

    private static String compress(String letters) {
        try (Deflater deflater = new Deflater()) {
            deflater.setInput(letters.getBytes(StandardCharsets.US_ASCII));
            deflater.finish();
            byte[] bytes = new byte[letters.length() + MAX_UNCOMPRESSED_LETTERS];
            return Base64.getEncoder().encodeToString(Arrays.copyOf(bytes, deflater.deflate(bytes)));
        }
    }

    private static String decompress(String text, int maxLength) {
        try (Inflater inflater = new Inflater()) {
            inflater.setInput(Base64.getDecoder().decode(text));
            byte[] bytes = new byte[maxLength];
            return new String(bytes, 0, inflater.inflate(bytes), StandardCharsets.US_ASCII);
        } catch (DataFormatException | IllegalArgumentException damaged) {
            return "";
        }
    }
}
