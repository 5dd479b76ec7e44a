package io.coordination.channel;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.ProviderException;
import java.util.ArrayList;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The cipher of {@link Encryption.SharedSecret}, for a program that creates its own contacts. It encrypts message
 * bodies with AES-GCM and leaves all other frames unprotected. The nonce is a message counter, so the receiver detects
 * a message that was modified, replayed or omitted.
 */
final class LegacyCipher implements LinkCipher {
    private static final int TAG_BYTES = 16;
    private static final int NONCE_BYTES = 12;
    private static final String PURPOSE = "coordination key";

    private final Direction sending;
    private final Direction receiving;

    LegacyCipher(Secret secret, Role localRole, Greeting dialer, Greeting acceptor) {
        Role remoteRole = localRole == Role.DIALER ? Role.ACCEPTOR : Role.DIALER;
        sending = new Direction(Cipher.ENCRYPT_MODE, secret.computeMac(PURPOSE, localRole, dialer, acceptor));
        receiving = new Direction(Cipher.DECRYPT_MODE, secret.computeMac(PURPOSE, remoteRole, dialer, acceptor));
    }

    @Override
    public List<Frame> encrypt(List<Frame> frames) throws LinkRefusedException {
        List<Frame> encrypted = new ArrayList<>(frames.size());
        for (Frame frame : frames) {
            encrypted.add(sending.apply(frame));
        }
        return encrypted;
    }

    @Override
    public List<Frame> decrypt(Frame frame) throws LinkRefusedException {
        return List.of(receiving.apply(frame));
    }

    @Override
    public int maxBodyLength() {
        return Body.LONGEST - TAG_BYTES;
    }

    private static final class Direction {
        private final int mode;
        private final SecretKeySpec key;
        private final Cipher cipher;
        private long messageCounter;

        Direction(int mode, byte[] key) {
            this.mode = mode;
            this.key = new SecretKeySpec(key, "AES");
            try {
                cipher = Cipher.getInstance("AES/GCM/NoPadding");
            } catch (GeneralSecurityException e) {
                throw new LinkException(
                        "This Java runtime does not provide AES-GCM, which links require."
                                + " Use a different runtime.",
                        e);
            }
        }

        Frame apply(Frame frame) throws LinkRefusedException {
            if (!(frame instanceof Frame.Message message)) {
                return frame;
            }
            byte[] nonce =
                    ByteBuffer.allocate(NONCE_BYTES).putLong(messageCounter++).array();
            Body body = message.body();
            try {
                cipher.init(mode, key, new GCMParameterSpec(Byte.SIZE * TAG_BYTES, nonce));
                cipher.updateAAD(message.destination().name().getBytes(StandardCharsets.US_ASCII));
                Body result = Body.of(cipher.doFinal(body.array, body.offset, body.length()));
                return new Frame.Message(message.number(), message.destination(), result);
            } catch (GeneralSecurityException | ProviderException e) {
                throw LinkRefusedException.tamperedInTransit();
            }
        }
    }
}
