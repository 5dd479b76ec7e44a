package io.coordination.tls;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** The key pair with which this process proves who it is: ECDSA on P-256, which FIPS 186 allows. Threads: one at a time. */
public final class ProcessKey {
    static final String ALGORITHM = "EC";

    private final KeyPair pair;

    /** Made for the first other process, so that a lone instance starts faster. */
    private @Nullable OwnCertificate certificate;

    /** Generates a key pair. It exists only in memory. */
    public ProcessKey() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(ALGORITHM);
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        pair = generator.generateKeyPair();
    }

    /** {@return the text by which other processes pin the public key; 43 characters that need no escaping in a URI} */
    public String fingerprint() {
        return PinnedKey.fingerprintOf(pair.getPublic());
    }

    /**
     * {@return TLS with the process that has this fingerprint}
     *
     * @param certificates makes engines with the operator's certificates; null if there are none
     */
    public TlsPeer towards(String fingerprint, @Nullable Supplier<SSLEngine> certificates)
            throws GeneralSecurityException {
        if (certificate == null) {
            certificate = new OwnCertificate(pair.getPrivate(), SelfSignedCertificate.of(pair));
        }
        return new TlsPeer(certificate, new PinnedKey(fingerprint), certificates);
    }
}
