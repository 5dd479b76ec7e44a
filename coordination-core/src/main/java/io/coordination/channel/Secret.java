package io.coordination.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The secret of a cluster. It is never sent. Instead, each end of a link proves that it knows the secret with a message
 * authentication code over both greetings, each of which contains a fresh nonce.
 *
 * <p>Uses HMAC (RFC 2104) with SHA-256.
 */
public final class Secret {

    /** The minimum length of a secret, in characters. */
    public static final int SHORTEST = 16;

    private static final String ALGORITHM = "HmacSHA256";
    private final SecretKeySpec key;

    private Secret(String text) {
        this.key = new SecretKeySpec(text.getBytes(UTF_8), ALGORITHM);
    }

    /** {@return a secret for the given text, which must have at least {@link #SHORTEST} characters} */
    public static Secret of(String text) {
        if (Objects.requireNonNull(text, "text").length() < SHORTEST) {
            throw new IllegalArgumentException("A secret must have at least " + SHORTEST + " characters, but had "
                    + text.length() + ". Generate one with: openssl rand -base64 32");
        }
        return new Secret(text);
    }

    /** Returns the proof of one end. The two ends have different proofs, so that neither can replay the other's. */
    String proof(Role role, Greeting dialer, Greeting acceptor) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            updateMac(mac, "coordination link");
            updateMac(mac, role.name());
            updateMac(mac, dialer);
            updateMac(mac, acceptor);
            return Base64.getEncoder().encodeToString(mac.doFinal());
        } catch (GeneralSecurityException e) {
            throw new LinkException(
                    "This Java runtime does not support " + ALGORITHM
                            + ", which links require. Use a different runtime.",
                    e);
        }
    }

    private static void updateMac(Mac mac, Greeting greeting) {
        mac.update(
                ByteBuffer.allocate(Integer.BYTES).putInt(0, greeting.fields().size()));
        for (Map.Entry<String, String> field : greeting.fields().entrySet()) {
            updateMac(mac, field.getKey());
            updateMac(mac, field.getValue());
        }
    }

    /** Prefixes the text with its length, so that the boundaries between strings are unambiguous. */
    private static void updateMac(Mac mac, String text) {
        byte[] bytes = text.getBytes(UTF_8);
        mac.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, bytes.length));
        mac.update(bytes);
    }

    @Override
    public String toString() {
        return "a secret";
    }
}
