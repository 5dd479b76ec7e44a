package io.coordination.stomp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.channel.Body;
import io.coordination.channel.Destination;
import io.coordination.channel.Frame;
import io.coordination.channel.Greeting;
import io.coordination.channel.LinkException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslOptions;

@Tag("integration")
class TlsTests {

    private static KeyStore firstKey;
    private static KeyStore secondKey;
    private static TestHub hub;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        Certificates certificates = new Certificates(folder);
        firstKey = certificates.generateKey("one");
        secondKey = certificates.generateKey("two");
        hub = new TestHub(
                TestEndpoint::acceptingAll, Certificates.bundle(firstKey, Certificates.createTrustStore(secondKey)));
    }

    @AfterAll
    static void stop() {
        hub.close();
    }

    private static StompTransport transport(SslBundle bundle) {
        return new StompTransport(new StompTransport.Settings(0, null, bundle), (cause, reason, remote) -> {});
    }

    private static String dialAndAwaitFailure(SslBundle bundle, URI address) {
        try (StompTransport dialer = transport(bundle)) {
            TestEndpoint endpoint = TestEndpoint.dialing();
            dialer.dial(address, endpoint);
            return endpoint.closeReason();
        }
    }

    @Test
    void matchingCertificatesAuthenticateBothEnds() throws Exception {
        try (StompTransport dialer =
                transport(Certificates.bundle(secondKey, Certificates.createTrustStore(firstKey)))) {
            hub.endpoints.clear();
            TestEndpoint endpoint = TestEndpoint.dialing();
            dialer.dial(hub.address(), endpoint);
            assertThat(endpoint.pipe().isMutuallyAuthenticated()).isTrue();
            endpoint.send(new Frame.Hello(Greeting.of(Map.of())));
            endpoint.next();
            assertThat(endpoint.next()).isEqualTo(new Frame.Accepted());
            assertThat(hub.nextEndpoint().pipe().isMutuallyAuthenticated()).isTrue();
            Frame large = new Frame.Message(0, new Destination("echo"), Body.of(new byte[Body.LONGEST]));
            endpoint.send(large);
            assertThat(endpoint.next()).isEqualTo(large);
        }
    }

    @Test
    void untrustedHubIsRejected() throws Exception {
        assertThat(dialAndAwaitFailure(
                        Certificates.bundle(secondKey, Certificates.createTrustStore(secondKey)), hub.address()))
                .contains("the TLS connection to wss://localhost")
                .contains("trusts the other's certificate");
        assertThat(dialAndAwaitFailure(null, hub.address())).contains("the TLS connection to wss://localhost");
    }

    @Test
    void untrustedDialerIsRejected() throws Exception {
        hub.endpoints.clear();
        assertThat(dialAndAwaitFailure(
                        Certificates.bundle(firstKey, Certificates.createTrustStore(firstKey)), hub.address()))
                .contains("trusts the other's certificate");
        HttpClient withoutCertificate = HttpClient.newBuilder()
                .sslContext(Certificates.bundle(null, Certificates.createTrustStore(firstKey))
                        .createSslContext())
                .build();
        assertThatThrownBy(() -> withoutCertificate
                        .newWebSocketBuilder()
                        .buildAsync(hub.webSocketUri(), new WebSocket.Listener() {})
                        .join())
                .hasRootCauseInstanceOf(IOException.class);
        assertThat(hub.endpoints).isEmpty();
    }

    @Test
    void renewedCertificatesAreUsedForNewLinksAtBothEnds() throws Exception {
        try (TestHub renewingHub = new TestHub(
                        TestEndpoint::acceptingAll,
                        Certificates.bundle(firstKey, Certificates.createTrustStore(secondKey)));
                StompTransport dialer =
                        transport(Certificates.bundle(secondKey, Certificates.createTrustStore(firstKey)))) {
            TestEndpoint beforeRenewal = TestEndpoint.dialing();
            dialer.dial(renewingHub.address(), beforeRenewal);
            beforeRenewal.send(new Frame.Hello(Greeting.of(Map.of())));
            beforeRenewal.next();
            beforeRenewal.next();

            renewingHub.transport.renew(Certificates.bundle(secondKey, Certificates.createTrustStore(firstKey)));
            assertThat(dialAndAwaitFailure(
                            Certificates.bundle(secondKey, Certificates.createTrustStore(firstKey)),
                            renewingHub.address()))
                    .contains("trusts the other's certificate");
            dialer.renew(Certificates.bundle(firstKey, Certificates.createTrustStore(secondKey)));

            TestEndpoint afterRenewal = TestEndpoint.dialing();
            dialer.dial(renewingHub.address(), afterRenewal);
            assertThat(afterRenewal.pipe().isMutuallyAuthenticated()).isTrue();
            Frame echo = new Frame.Message(0, new Destination("echo"), Body.of(new byte[1]));
            beforeRenewal.send(echo);
            assertThat(beforeRenewal.next()).isEqualTo(echo);
        }
    }

    @Test
    void bundleRequiresAKeystoreAndATruststore() throws Exception {
        SslBundle noTruststore = Certificates.bundle(firstKey, null);
        SslBundle noKey = Certificates.bundle(null, Certificates.createTrustStore(firstKey));
        assertThatThrownBy(() -> transport(noTruststore))
                .isInstanceOf(LinkException.class)
                .hasMessageContaining("truststore");
        assertThatThrownBy(() -> transport(noKey))
                .isInstanceOf(LinkException.class)
                .hasMessageContaining("keystore");
    }

    @Test
    void unknownCipherIsReportedAtStartup() throws Exception {
        SslBundle validBundle = Certificates.bundle(firstKey, Certificates.createTrustStore(secondKey));
        SslBundle unknownCipherBundle = SslBundle.of(
                validBundle.getStores(), validBundle.getKey(), SslOptions.of(Set.of("TLS_OF_TOMORROW"), null));
        assertThatThrownBy(() -> transport(unknownCipherBundle))
                .isInstanceOf(LinkException.class)
                .hasMessageContaining("TLS_OF_TOMORROW");
    }

    /** Sends more than the socket buffers can hold, so that the TLS layer must buffer encrypted bytes. */
    @Test
    void largeBurstIsDeliveredCompletely() throws Exception {
        try (StompTransport dialer =
                transport(Certificates.bundle(secondKey, Certificates.createTrustStore(firstKey)))) {
            hub.endpoints.clear();
            TestEndpoint endpoint = TestEndpoint.dialing();
            dialer.dial(hub.address(), endpoint);
            endpoint.pipe();
            endpoint.send(new Frame.Hello(Greeting.of(Map.of())));
            endpoint.next();
            assertThat(endpoint.next()).isEqualTo(new Frame.Accepted());
            TestEndpoint hubEndpoint = hub.nextEndpoint();
            hubEndpoint.next();
            hubEndpoint.next();
            for (int i = 0; i < 300; i++) {
                endpoint.send(new Frame.Message(0, new Destination("d"), Body.of(new byte[Body.LONGEST - i])));
            }
            for (int i = 0; i < 300; i++) {
                assertThat(hubEndpoint.next())
                        .isEqualTo(new Frame.Message(0, new Destination("d"), Body.of(new byte[Body.LONGEST - i])));
            }
        }
    }

    @Test
    void mismatchBetweenTlsAndPlaintextIsExplained() throws Exception {
        assertThat(dialAndAwaitFailure(null, URI.create("ws://localhost:" + hub.transport.port())))
                .contains("whether it expects wss or ws");
        try (TestHub plaintextHub = TestHub.acceptingAll()) {
            assertThat(dialAndAwaitFailure(
                            Certificates.bundle(secondKey, Certificates.createTrustStore(firstKey)),
                            URI.create("wss://localhost:" + plaintextHub.transport.port())))
                    .contains("the TLS connection to")
                    .contains("that the port uses TLS");
            try (StompTransport dialer =
                    transport(Certificates.bundle(secondKey, Certificates.createTrustStore(firstKey)))) {
                TestEndpoint endpoint = TestEndpoint.dialing();
                dialer.dial(plaintextHub.address(), endpoint);
                assertThat(endpoint.pipe().isMutuallyAuthenticated()).isFalse();
            }
        }
    }
}
