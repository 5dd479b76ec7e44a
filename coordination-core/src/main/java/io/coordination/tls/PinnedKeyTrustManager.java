package io.coordination.tls;

import io.coordination.runtime.internal.Digests;
import java.net.Socket;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts a single public key and no certificate authority. TLS itself verifies that the remote end has the private key.
 */
final class PinnedKeyTrustManager extends X509ExtendedTrustManager {
    private final String fingerprint;

    PinnedKeyTrustManager(String fingerprint) {
        this.fingerprint = fingerprint;
    }

    /** Returns the SHA-256 digest of the SubjectPublicKeyInfo, as in RFC 7469, but in URL-safe Base64. */
    static String fingerprintOf(PublicKey key) {
        byte[] digest = Digests.of("SHA-256", key.getEncoded());
        return Base64.getUrlEncoder().withoutPadding().encodeToString(digest);
    }

    void verifyChain(Certificate[] chain) throws CertificateException {
        if (chain.length == 0 || !fingerprintOf(chain[0].getPublicKey()).equals(fingerprint)) {
            throw new CertificateException("its key does not match the key that it registered in the store");
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        verifyChain(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        verifyChain(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        verifyChain(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        verifyChain(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        verifyChain(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        verifyChain(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
