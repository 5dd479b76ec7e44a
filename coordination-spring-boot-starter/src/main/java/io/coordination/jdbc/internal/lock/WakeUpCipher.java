package io.coordination.jdbc.internal.lock;

import io.coordination.jdbc.internal.schema.TableFormat;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts a wake-up notification with AES-GCM. The result is a single line that contains the nonce, ciphertext and tag
 * in Base64. Thread-safe.
 */
final class WakeUpCipher {

    private static final SecureRandom RANDOM = new SecureRandom();

    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;

    /**
     * Plaintexts are padded with zero bytes to a multiple of this size to hide their length. They never contain zero
     * bytes themselves.
     */
    private static final int PADDING_BLOCK_BYTES = 256;

    private final SecretKey key;

    /**
     * @param key an arbitrary string whose digest is used as the AES key, so that a manually edited key row does not
     *     break locking
     */
    WakeUpCipher(String key) {
        this.key = new SecretKeySpec(HexFormat.of().parseHex(TableFormat.digest(List.of(key))), "AES");
    }

    static String newKey() {
        return HexFormat.of().formatHex(randomBytes(KEY_BYTES));
    }

    String encrypt(String plaintext) {
        byte[] bytes = plaintext.getBytes(StandardCharsets.UTF_8);
        byte[] padded = Arrays.copyOf(bytes, (bytes.length / PADDING_BLOCK_BYTES + 1) * PADDING_BLOCK_BYTES);
        byte[] nonce = randomBytes(NONCE_BYTES);
        try {
            return Base64.getEncoder()
                    .encodeToString(ByteBuffer.allocate(NONCE_BYTES + padded.length + TAG_BYTES)
                            .put(nonce)
                            .put(cipher(Cipher.ENCRYPT_MODE, nonce).doFinal(padded))
                            .array());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(
                    "A wake-up notification could not be encrypted. The JDK must provide AES-GCM.", e);
        }
    }

    /** Returns the decrypted text, or an empty result if it was not encrypted with this key. */
    Optional<String> decrypt(String encrypted) {
        try {
            byte[] bytes = Base64.getDecoder().decode(encrypted);
            if (bytes.length < NONCE_BYTES + PADDING_BLOCK_BYTES + TAG_BYTES) {
                return Optional.empty();
            }
            byte[] padded = cipher(Cipher.DECRYPT_MODE, bytes).doFinal(bytes, NONCE_BYTES, bytes.length - NONCE_BYTES);
            return Optional.of(new String(padded, StandardCharsets.UTF_8).replace("\0", ""));
        } catch (GeneralSecurityException | IllegalArgumentException undecryptable) {
            return Optional.empty();
        }
    }

    /** @param nonce an array that starts with the nonce */
    private Cipher cipher(int mode, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce, 0, NONCE_BYTES));
        return cipher;
    }

    private static byte[] randomBytes(int length) {
        byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return bytes;
    }
}
