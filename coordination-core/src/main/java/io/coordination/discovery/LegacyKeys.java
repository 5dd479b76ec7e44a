package io.coordination.discovery;

import io.coordination.channel.Secret;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.ProviderException;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.KeyAgreement;

/** Performs the key agreement (X25519, RFC 7748) for the cipher used by instances of release 0.2. */
final class LegacyKeys {
    private static final String ALGORITHM = "X25519";

    private final KeyPair pair;

    private LegacyKeys(KeyPair pair) {
        this.pair = pair;
    }

    /** Generates a key pair. Returns empty if this runtime lacks the algorithm, as in FIPS mode. */
    static Optional<LegacyKeys> generate() {
        try {
            return Optional.of(
                    new LegacyKeys(KeyPairGenerator.getInstance(ALGORITHM).generateKeyPair()));
        } catch (GeneralSecurityException | ProviderException missing) {
            return Optional.empty();
        }
    }

    String publicKey() {
        return Base64.getEncoder().encodeToString(pair.getPublic().getEncoded());
    }

    Secret deriveSharedSecret(String publicKey) throws GeneralSecurityException {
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
