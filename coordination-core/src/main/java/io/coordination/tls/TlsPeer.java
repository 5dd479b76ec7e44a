package io.coordination.tls;

import io.coordination.Internal;
import java.security.GeneralSecurityException;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Opens TLS 1.3 sessions with one other process whose key is pinned. Thread-safe.
 *
 * @hidden
 */
@Internal
public final class TlsPeer {
    private static final String PROTOCOL = "TLSv1.3";

    private final SSLContext context;
    private final String[] cipherSuites;
    private final PinnedKeyTrustManager trustManager;
    private final @Nullable Supplier<SSLEngine> sslEngineFactory;

    TlsPeer(
            SingleCertificateKeyManager keyManager,
            PinnedKeyTrustManager trustManager,
            @Nullable Supplier<SSLEngine> sslEngineFactory)
            throws GeneralSecurityException {
        this.trustManager = trustManager;
        this.sslEngineFactory = sslEngineFactory;
        context = SSLContext.getInstance(PROTOCOL);
        context.init(new KeyManager[] {keyManager}, new TrustManager[] {trustManager}, null);
        // Sessions are never resumed, but a cache size of zero would mean no limit
        context.getClientSessionContext().setSessionCacheSize(1);
        context.getServerSessionContext().setSessionCacheSize(1);
        // Exclude ChaCha20, which FIPS does not allow
        cipherSuites = Stream.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384")
                .filter(List.of(context.createSSLEngine().getSupportedCipherSuites())::contains)
                .toArray(String[]::new);
        if (cipherSuites.length == 0) {
            throw new NoSuchAlgorithmException("No TLS 1.3 cipher suite with AES-GCM is available.");
        }
    }

    /** {@return a session for a connection on which the operator's certificates have already been verified} */
    public TlsSession open(TlsSession.Side side) throws SSLException {
        return createPinnedSession(side, "coordination");
    }

    /**
     * {@return a session for a connection on which the operator's certificates have not been verified yet} If the
     * operator has configured certificates, a second session verifies them. It is nested inside the first, so that only
     * a registered process can make this process parse a large handshake.
     */
    public TlsSession openWithCertificates(TlsSession.Side side) throws SSLException {
        return sslEngineFactory == null
                ? open(side)
                : new TlsSession(
                        sslEngineFactory.get(), side, null, createPinnedSession(side, "coordination-certificates"));
    }

    /** @param applicationProtocol the ALPN name, which makes the handshake fail if only one end has certificates */
    private TlsSession createPinnedSession(TlsSession.Side side, String applicationProtocol) throws SSLException {
        SSLParameters parameters = new SSLParameters(cipherSuites, new String[] {PROTOCOL});
        parameters.setApplicationProtocols(new String[] {applicationProtocol});
        parameters.setNamedGroups(new String[] {"secp256r1"}); // FIPS does not allow the default, x25519
        SSLEngine engine = context.createSSLEngine();
        engine.setSSLParameters(parameters);
        return new TlsSession(engine, side, trustManager, null);
    }
}
