package io.coordination.discovery;

import io.coordination.channel.Contact;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The details of a registration; see {@code tests/compatibility/FORMATS.md}.
 *
 * @param fingerprint the fingerprint of the TLS key, which is stored as the fragment of the first address
 * @param addresses the addresses for direct links
 */
record RegistrationDetails(String fingerprint, String mailbox, List<URI> addresses) {
    private static final String VERSION = "1";
    private static final String UNUSED_FIELD = "-";
    private static final int MAX_LENGTH = 512;
    private static final int MAX_ADDRESSES = 16;
    private static final int FIRST_ADDRESS_INDEX = 3;
    private static final Pattern MAILBOX_PATTERN = Pattern.compile("[0-9a-f]{32}");
    private static final Pattern FINGERPRINT_PATTERN = Pattern.compile("(.*)#tls=([\\w-]{43})");

    /**
     * Parses the details.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    static RegistrationDetails parse(String text) {
        require(text.length() <= MAX_LENGTH, "It must have at most " + MAX_LENGTH + " characters.");
        List<String> fields = List.of(text.split(" "));
        require(
                fields.size() >= FIRST_ADDRESS_INDEX && fields.get(0).equals(VERSION),
                "It must have version " + VERSION + ".");
        require(MAILBOX_PATTERN.matcher(fields.get(2)).matches(), "Its mailbox must be 32 hexadecimal digits.");
        List<String> addresses = new ArrayList<>(fields.subList(FIRST_ADDRESS_INDEX, fields.size()));
        var fingerprintMatcher = FINGERPRINT_PATTERN.matcher(addresses.isEmpty() ? "" : addresses.get(0));
        require(fingerprintMatcher.matches(), "It must have a TLS key. An instance of release 0.2 has none.");
        addresses.set(0, fingerprintMatcher.group(1));
        List<URI> directAddresses = addresses.stream()
                .map(URI::create)
                .filter(address -> !Contact.STORE.equals(address.getScheme()))
                .limit(MAX_ADDRESSES)
                .toList();
        return new RegistrationDetails(fingerprintMatcher.group(2), fields.get(2), directAddresses);
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    URI addressInStore() {
        return URI.create(Contact.STORE + ":" + mailbox);
    }

    String toText() {
        List<String> fields = new ArrayList<>(List.of(VERSION, UNUSED_FIELD, mailbox));
        (addresses.isEmpty() ? List.of(addressInStore()) : addresses)
                .forEach(address -> fields.add(address.toASCIIString()));
        fields.set(FIRST_ADDRESS_INDEX, fields.get(FIRST_ADDRESS_INDEX) + "#tls=" + fingerprint);
        return String.join(" ", fields);
    }
}
