package io.coordination.journal;

import io.coordination.journal.internal.Fingerprint;
import io.coordination.work.internal.Headers;
import io.coordination.work.internal.Utf8;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The arguments or the result of a step, as the journal stores them: a JSON array, and headers on a second line.
 *
 * @param json empty if no values are stored
 */
record StoredValues(String json, Headers headers) {

    static final StoredValues NONE = new StoredValues("", Headers.NONE);

    /** The header with the {@link Verification#notes} of the values. */
    static final String NOTES = Headers.OWN_PREFIX + "notes";

    /** The header with the {@link Fingerprint#portable} fingerprint of the call. */
    private static final String FINGERPRINT = Headers.OWN_PREFIX + "fingerprint";

    /** The header with the tenant of a call that has an id. It is missing if the application had no propagator. */
    private static final String TENANT = Headers.OWN_PREFIX + "tenant";

    /** The header with a digest of the only user who may get the result. */
    private static final String USER = Headers.OWN_PREFIX + "user";

    /** This header is present if the array is only a placeholder. */
    private static final String NO_VALUES = Headers.OWN_PREFIX + "empty";

    private static final int MAX_DISPLAYED = 1_000;
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|.)");

    static StoredValues parse(String text) {
        int separator = text.endsWith("]") ? -1 : text.lastIndexOf('\n');
        if (separator < 0) {
            return new StoredValues(text, Headers.NONE);
        }
        Headers headers = Headers.fromBase64(text.substring(separator + 1));
        return new StoredValues(headers.containsKey(NO_VALUES) ? "" : text.substring(0, separator), headers);
    }

    String toText() {
        if (headers.isEmpty()) {
            return json;
        }
        return json.isEmpty()
                ? "[null]\n" + headers.withOptional(Map.of(NO_VALUES, "")).toBase64()
                : json + "\n" + headers.toBase64();
    }

    /** Returns the beginning of the JSON, in which letters outside ASCII are readable. */
    String toDisplayText() {
        String text = ESCAPE.matcher(json).replaceAll(escape -> {
            int code = escape.group(1) == null ? 0 : HexFormat.fromHexDigits(escape.group(1));
            return Matcher.quoteReplacement(
                    Character.isLetterOrDigit(code) ? Character.toString(code) : escape.group());
        });
        return text.length() <= MAX_DISPLAYED ? text : text.substring(0, MAX_DISPLAYED) + "…";
    }

    /** Returns a copy with a header, unless its value is empty. */
    StoredValues with(String header, String value) {
        return value.isEmpty() ? this : new StoredValues(json, headers.withOptional(Map.of(header, value)));
    }

    String header(String name) {
        return headers.getOrDefault(name, "");
    }

    /** Adds the headers with which a repeated call is compared. */
    StoredValues withCall(Fingerprint fingerprint, @Nullable String tenant, String user) {
        StoredValues values = with(FINGERPRINT, fingerprint.portable());
        // Unlike the other headers, the tenant is stored even if it is empty
        Headers withTenant = tenant == null ? values.headers : values.headers.withOptional(Map.of(TENANT, tenant));
        return new StoredValues(json, withTenant).with(USER, user);
    }

    static String userOf(StoredStep step) {
        return ofCall(step).header(USER);
    }

    /** Whether a step was called with the same arguments. */
    static boolean hasSameArguments(StoredStep step, Fingerprint fingerprint) {
        return step.intent().fingerprint().equals(fingerprint.exact())
                || fingerprint.matchesPortable().test(step.intent().fingerprint())
                || fingerprint.matchesPortable().test(ofCall(step).header(FINGERPRINT));
    }

    static @Nullable String tenantOf(StoredStep step) {
        return ofCall(step).headers.get(TENANT);
    }

    /** The arguments of a step are erased at its end, so its result has the fingerprint, the tenant and the user too. */
    private static StoredValues ofCall(StoredStep step) {
        End end = step.end();
        String arguments = step.intent().arguments();
        return parse(arguments.isEmpty() && end != null ? end.result() : arguments);
    }

    /** Returns the size of the JSON in UTF-8. The journal escapes all but ASCII, which does not count. */
    int size() {
        int size = 0;
        for (int i = 0; i < json.length(); i++) {
            int length = json.charAt(i) != '\\' ? 1 : json.charAt(i + 1) == 'u' ? 6 : 2;
            char escaped = length == 6 ? (char) HexFormat.fromHexDigits(json, i + 2, i + 6) : 0;
            size += escaped < 0x80 ? length : Utf8.length(escaped);
            i += length - 1;
        }
        return size;
    }
}
