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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslOptions;

class TlsTests {

    private static KeyStore firstKey;
    private static KeyStore secondKey;
    private static TestHub hub;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        Certificates certificates = new Certificates(folder);
        firstKey = certificates.key("one");
        secondKey = certificates.key("two");
        hub = new TestHub(TestEndpoint::trusting, Certificates.bundle(firstKey, Certificates.trusting(secondKey)));
    }

    @AfterAll
    static void stop() {
        hub.close();
    }

    private static StompTransport transport(SslBundle bundle) {
        return new StompTransport(new StompTransport.Settings(0, null, bundle), (cause, reason, remote) -> {});
    }

    private static String failure(SslBundle bundle, URI address) {
        try (StompTransport dialer = transport(bundle)) {
            TestEndpoint end = TestEndpoint.dialing();
            dialer.dial(address, end);
            return end.closeReason();
        }
    }

    @Test
    void matchingCertificatesAuthenticateBothEnds() throws Exception {
        try (StompTransport dialer = transport(Certificates.bundle(secondKey, Certificates.trusting(firstKey)))) {
            hub.ends.clear();
            TestEndpoint end = TestEndpoint.dialing();
            dialer.dial(hub.address(), end);
            assertThat(end.pipe().isMutuallyAuthenticated()).isTrue();
            end.send(new Frame.Hello(Greeting.of(Map.of())));
            end.next();
            assertThat(end.next()).isEqualTo(new Frame.Accepted());
            assertThat(hub.nextEnd().pipe().isMutuallyAuthenticated()).isTrue();
            Frame large = new Frame.Message(0, new Destination("echo"), Body.of(new byte[Body.LONGEST]));
            end.send(large);
            assertThat(end.next()).isEqualTo(large);
        }
    }

    @Test
    void untrustedHubIsRejected() throws Exception {
        assertThat(failure(Certificates.bundle(secondKey, Certificates.trusting(secondKey)), hub.address()))
                .contains("the TLS connection to wss://localhost")
                .contains("trusts the other's certificate");
        assertThat(failure(null, hub.address())).contains("the TLS connection to wss://localhost");
    }

    @Test
    void untrustedDialerIsRejected() throws Exception {
        hub.ends.clear();
        assertThat(failure(Certificates.bundle(firstKey, Certificates.trusting(firstKey)), hub.address()))
                .contains("trusts the other's certificate");
        HttpClient withoutCertificate = HttpClient.newBuilder()
                .sslContext(Certificates.bundle(null, Certificates.trusting(firstKey))
                        .createSslContext())
                .build();
        assertThatThrownBy(() -> withoutCertificate
                        .newWebSocketBuilder()
                        .buildAsync(hub.endpoint(), new WebSocket.Listener() {})
                        .join())
                .hasRootCauseInstanceOf(IOException.class);
        assertThat(hub.ends).isEmpty();
    }

    @Test
    void renewedCertificatesAreUsedForNewLinksAtBothEnds() throws Exception {
        try (TestHub renewing = new TestHub(
                        TestEndpoint::trusting, Certificates.bundle(firstKey, Certificates.trusting(secondKey)));
                StompTransport dialer = transport(Certificates.bundle(secondKey, Certificates.trusting(firstKey)))) {
            TestEndpoint before = TestEndpoint.dialing();
            dialer.dial(renewing.address(), before);
            before.send(new Frame.Hello(Greeting.of(Map.of())));
            before.next();
            before.next();

            renewing.transport.renew(Certificates.bundle(secondKey, Certificates.trusting(firstKey)));
            assertThat(failure(Certificates.bundle(secondKey, Certificates.trusting(firstKey)), renewing.address()))
                    .contains("trusts the other's certificate");
            dialer.renew(Certificates.bundle(firstKey, Certificates.trusting(secondKey)));

            TestEndpoint after = TestEndpoint.dialing();
            dialer.dial(renewing.address(), after);
            assertThat(after.pipe().isMutuallyAuthenticated()).isTrue();
            Frame echo = new Frame.Message(0, new Destination("echo"), Body.of(new byte[1]));
            before.send(echo);
            assertThat(before.next()).isEqualTo(echo);
        }
    }

    @Test
    void bundleRequiresAKeystoreAndATruststore() throws Exception {
        SslBundle noTruststore = Certificates.bundle(firstKey, null);
        SslBundle noKey = Certificates.bundle(null, Certificates.trusting(firstKey));
        assertThatThrownBy(() -> transport(noTruststore))
                .isInstanceOf(LinkException.class)
                .hasMessageContaining("truststore");
        assertThatThrownBy(() -> transport(noKey))
                .isInstanceOf(LinkException.class)
                .hasMessageContaining("keystore");
    }

    @Test
    void unknownCipherIsReportedAtStartup() throws Exception {
        SslBundle good = Certificates.bundle(firstKey, Certificates.trusting(secondKey));
        SslBundle unknown =
                SslBundle.of(good.getStores(), good.getKey(), SslOptions.of(Set.of("TLS_OF_TOMORROW"), null));
        assertThatThrownBy(() -> transport(unknown))
                .isInstanceOf(LinkException.class)
                .hasMessageContaining("TLS_OF_TOMORROW");
    }

    /** Sends more than the socket buffers can hold, so that the TLS layer must buffer encrypted bytes. */
    @Test
    void largeBurstIsDeliveredCompletely() throws Exception {
        try (StompTransport dialer = transport(Certificates.bundle(secondKey, Certificates.trusting(firstKey)))) {
            hub.ends.clear();
            TestEndpoint end = TestEndpoint.dialing();
            dialer.dial(hub.address(), end);
            end.pipe();
            end.send(new Frame.Hello(Greeting.of(Map.of())));
            end.next();
            assertThat(end.next()).isEqualTo(new Frame.Accepted());
            TestEndpoint hubEnd = hub.nextEnd();
            hubEnd.next();
            hubEnd.next();
            for (int i = 0; i < 300; i++) {
                end.send(new Frame.Message(0, new Destination("d"), Body.of(new byte[Body.LONGEST - i])));
            }
            for (int i = 0; i < 300; i++) {
                assertThat(hubEnd.next())
                        .isEqualTo(new Frame.Message(0, new Destination("d"), Body.of(new byte[Body.LONGEST - i])));
            }
        }
    }

    @Test
    void mismatchBetweenTlsAndPlaintextIsExplained() throws Exception {
        assertThat(failure(null, URI.create("ws://localhost:" + hub.transport.port())))
                .contains("whether it expects wss or ws");
        try (TestHub plain = TestHub.trusting()) {
            assertThat(failure(
                            Certificates.bundle(secondKey, Certificates.trusting(firstKey)),
                            URI.create("wss://localhost:" + plain.transport.port())))
                    .contains("the TLS connection to")
                    .contains("that the port uses TLS");
            try (StompTransport dialer = transport(Certificates.bundle(secondKey, Certificates.trusting(firstKey)))) {
                TestEndpoint end = TestEndpoint.dialing();
                dialer.dial(plain.address(), end);
                assertThat(end.pipe().isMutuallyAuthenticated()).isFalse();
            }
        }
    }
}
