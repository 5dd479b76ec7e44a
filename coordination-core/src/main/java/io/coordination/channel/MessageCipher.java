package io.coordination.channel;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.ProviderException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts or decrypts the messages of one direction of one link with AES-GCM (NIST SP 800-38D). The nonce counts the messages, so the
 * receiver notices one that is changed, repeated or left out.
 */
final class MessageCipher {
    /** An encrypted body is longer by this. */
    static final int TAG_BYTES = 16;

    private static final int NONCE_BYTES = 12;

    private final SecretKeySpec key;
    private @Nullable Cipher cipher;
    private long count;

    MessageCipher(byte[] key) {
        this.key = new SecretKeySpec(key, "AES");
    }

    Frame encrypt(Frame frame) {
        try {
            return frame instanceof Frame.Message message ? apply(Cipher.ENCRYPT_MODE, message) : frame;
        } catch (GeneralSecurityException e) {
            throw new LinkException("This Java runtime has no AES-GCM, which links need. Use another.", e);
        }
    }

    Frame.Message decrypt(Frame.Message message) throws LinkRefusedException {
        try {
            return apply(Cipher.DECRYPT_MODE, message);
        } catch (GeneralSecurityException | ProviderException e) {
            throw new LinkRefusedException(
                    Cause.SECRET, "a message was changed on its way. Check the network between the instances.");
        }
    }

    private Frame.Message apply(int mode, Frame.Message message) throws GeneralSecurityException {
        if (cipher == null) {
            cipher = Cipher.getInstance("AES/GCM/NoPadding");
        }
        cipher.init(
                mode,
                key,
                new GCMParameterSpec(
                        Byte.SIZE * TAG_BYTES,
                        ByteBuffer.allocate(NONCE_BYTES).putLong(count++).array()));
        cipher.updateAAD(message.destination().name().getBytes(StandardCharsets.US_ASCII));
        Body body = message.body();
        return new Frame.Message(
                message.number(),
                message.destination(),
                Body.of(cipher.doFinal(body.array, body.offset, body.length())));
    }
}
