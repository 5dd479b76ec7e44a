package io.coordination.sample.sale;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.util.Base64;
import org.springframework.stereotype.Component;

/** Signs tickets, so that they can be verified at the entrance. Each start generates a new key. */
@Component
class TicketSigner {

    private final PrivateKey key;

    TicketSigner() throws GeneralSecurityException {
        key = KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate();
    }

    /** The signature of a ticket, in Base64. */
    String sign(long seatId, String buyer) {
        try {
            Signature signature = Signature.getInstance("Ed25519");
            signature.initSign(key);
            signature.update((seatId + " " + buyer).getBytes(StandardCharsets.UTF_8));
            return Base64.getEncoder().encodeToString(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The ticket could not be signed with Ed25519.", e);
        }
    }
}
