package io.coordination.discovery;

import io.coordination.channel.LinkException;
import io.coordination.channel.Secret;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import javax.crypto.KeyAgreement;

/** The key pair of this process (X25519, RFC 7748). The store has only public keys, so the right to read it is not enough to link. */
final class LinkKeys {
    private static final String ALGORITHM = "X25519";

    private final KeyPair pair;

    LinkKeys() {
        try {
            pair = KeyPairGenerator.getInstance(ALGORITHM).generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new LinkException(
                    "This Java runtime has no " + ALGORITHM + ", which links need. Add the module jdk.crypto.ec.", e);
        }
    }

    String publicKey() {
        return Base64.getEncoder().encodeToString(pair.getPublic().getEncoded());
    }

    Secret secretWith(String publicKey) throws GeneralSecurityException {
        KeyAgreement agreement = KeyAgreement.getInstance(ALGORITHM);
        agreement.init(pair.getPrivate());
        agreement.doPhase(
                KeyFactory.getInstance(ALGORITHM)
                        .generatePublic(
                                new X509EncodedKeySpec(Base64.getDecoder().decode(publicKey))),
                true);
        return Secret.of(Base64.getEncoder().encodeToString(agreement.generateSecret()));
    }
}
