package io.coordination.stomp;

import io.coordination.channel.LinkException;
import java.security.NoSuchAlgorithmException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslOptions;
import tlschannel.ClientTlsChannel;
import tlschannel.ServerTlsChannel;
import tlschannel.TlsChannel;

/** The TLS configuration of the links. Creates TLS channels for outgoing and incoming connections. */
record Tls(SSLContext context, SslOptions options) {

    /** Creates a mutual TLS configuration, in which each end presents a certificate and verifies the other's. */
    static Tls of(SslBundle bundle) {
        if (bundle.getStores().getKeyStore() == null) {
            throw new LinkException(
                    "The SSL bundle of the links has no certificate for this instance. Configure its keystore.", null);
        } else if (bundle.getStores().getTrustStore() == null) {
            throw new LinkException(
                    "The SSL bundle of the links does not specify which certificates it trusts, so a"
                            + " certificate from any public authority would be accepted."
                            + " Configure its truststore.",
                    null);
        }
        Tls tls = new Tls(bundle.createSslContext(), bundle.getOptions());
        try {
            tls.configure(tls.context.createSSLEngine(), true);
        } catch (IllegalArgumentException e) {
            throw new LinkException(
                    "The SSL bundle of the links has a cipher or protocol that this JVM does not support: "
                            + e.getMessage(),
                    e);
        }
        return tls;
    }

    /** Creates a configuration that has no certificate for this instance and uses the JVM's trusted authorities. */
    static Tls jvmDefault() {
        try {
            return new Tls(SSLContext.getDefault(), SslOptions.NONE);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This JVM does not support TLS: " + e.getMessage(), e);
        }
    }

    TlsChannel createClientChannel(MeteredSocket socket, String host, int port) {
        SSLEngine engine = configure(context.createSSLEngine(host, port), true);
        return ClientTlsChannel.newBuilder(socket, engine)
                .withSessionInitCallback(session -> socket.endHandshake())
                .build();
    }

    TlsChannel createServerChannel(MeteredSocket socket) {
        return ServerTlsChannel.newBuilder(socket, context)
                .withEngineFactory(sslContext -> configure(sslContext.createSSLEngine(), false))
                .withSessionInitCallback(session -> socket.endHandshake())
                .build();
    }

    SSLEngine createStandaloneEngine() {
        return configure(context.createSSLEngine(), false);
    }

    private SSLEngine configure(SSLEngine engine, boolean isClient) {
        engine.setUseClientMode(isClient);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(isClient ? "HTTPS" : null);
        parameters.setNeedClientAuth(!isClient);
        if (options.getCiphers() != null) {
            parameters.setCipherSuites(options.getCiphers());
        }
        if (options.getEnabledProtocols() != null) {
            parameters.setProtocols(options.getEnabledProtocols());
        }
        engine.setSSLParameters(parameters);
        return engine;
    }
}
