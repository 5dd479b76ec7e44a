package io.coordination.tls;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * The key pair with which this process authenticates itself: ECDSA on P-256, which FIPS 186 allows. Not thread-safe.
 */
public final class ProcessKey {
    static final String ALGORITHM = "EC";

    private final KeyPair pair;

    /** Created when the first other process is found, so that a single instance starts faster. */
    private @Nullable SingleCertificateKeyManager certificate;

    /** Generates a key pair, which is kept only in memory. */
    public ProcessKey() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(ALGORITHM);
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        pair = generator.generateKeyPair();
    }

    /**
     * {@return the fingerprint with which other processes pin the public key} It has 43 characters, none of which need
     * escaping in a URI.
     */
    public String fingerprint() {
        return PinnedKey.fingerprintOf(pair.getPublic());
    }

    /**
     * {@return the TLS peer for the process with the given fingerprint}
     *
     * @param certificates creates engines with the operator's certificates, or null if there are none
     */
    public TlsPeer towards(String fingerprint, @Nullable Supplier<SSLEngine> certificates)
            throws GeneralSecurityException {
        if (certificate == null) {
            certificate = new SingleCertificateKeyManager(pair.getPrivate(), SelfSignedCertificate.of(pair));
        }
        return new TlsPeer(certificate, new PinnedKey(fingerprint), certificates);
    }
}
