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

    private static KeyStore one;
    private static KeyStore two;
    private static TestHub hub;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        Certificates certificates = new Certificates(folder);
        one = certificates.key("one");
        two = certificates.key("two");
        hub = new TestHub(TestEnd::trusting, Certificates.bundle(one, Certificates.trusting(two)));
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
            TestEnd end = TestEnd.dialing();
            dialer.dial(address, end);
            return end.end();
        }
    }

    @Test
    void withMatchingCertificatesBothEndsAreAuthenticatedAndLargeMessagesPass() throws Exception {
        try (StompTransport dialer = transport(Certificates.bundle(two, Certificates.trusting(one)))) {
            hub.ends.clear();
            TestEnd end = TestEnd.dialing();
            dialer.dial(hub.address(), end);
            assertThat(end.pipe().isMutuallyAuthenticated()).isTrue();
            end.say(new Frame.Hello(Greeting.of(Map.of())));
            end.next();
            assertThat(end.next()).isEqualTo(new Frame.Accepted());
            assertThat(hub.nextEnd().pipe().isMutuallyAuthenticated()).isTrue();
            Frame large = new Frame.Message(0, new Destination("echo"), Body.of(new byte[Body.LONGEST]));
            end.say(large);
            assertThat(end.next()).isEqualTo(large);
        }
    }

    @Test
    void aHubWhoseCertificateIsNotTrustedIsNotSpokenWith() throws Exception {
        assertThat(failure(Certificates.bundle(two, Certificates.trusting(two)), hub.address()))
                .contains("the TLS connection to wss://localhost")
                .contains("trusts the other's certificate");
        assertThat(failure(null, hub.address())).contains("the TLS connection to wss://localhost");
    }

    @Test
    void aDialerWhoseCertificateIsNotTrustedIsNotLetIn() throws Exception {
        hub.ends.clear();
        assertThat(failure(Certificates.bundle(one, Certificates.trusting(one)), hub.address()))
                .contains("trusts the other's certificate");
        HttpClient withoutCertificate = HttpClient.newBuilder()
                .sslContext(
                        Certificates.bundle(null, Certificates.trusting(one)).createSslContext())
                .build();
        assertThatThrownBy(() -> withoutCertificate
                        .newWebSocketBuilder()
                        .buildAsync(hub.door(), new WebSocket.Listener() {})
                        .join())
                .hasRootCauseInstanceOf(IOException.class);
        assertThat(hub.ends).isEmpty();
    }

    @Test
    void renewedCertificatesAreUsedForNewLinksAtBothEnds() throws Exception {
        try (TestHub renewing = new TestHub(TestEnd::trusting, Certificates.bundle(one, Certificates.trusting(two)));
                StompTransport dialer = transport(Certificates.bundle(two, Certificates.trusting(one)))) {
            TestEnd before = TestEnd.dialing();
            dialer.dial(renewing.address(), before);
            before.say(new Frame.Hello(Greeting.of(Map.of())));
            before.next();
            before.next();

            renewing.transport.renew(Certificates.bundle(two, Certificates.trusting(one)));
            assertThat(failure(Certificates.bundle(two, Certificates.trusting(one)), renewing.address()))
                    .contains("trusts the other's certificate");
            dialer.renew(Certificates.bundle(one, Certificates.trusting(two)));

            TestEnd after = TestEnd.dialing();
            dialer.dial(renewing.address(), after);
            assertThat(after.pipe().isMutuallyAuthenticated()).isTrue();
            Frame echo = new Frame.Message(0, new Destination("echo"), Body.of(new byte[1]));
            before.say(echo);
            assertThat(before.next()).isEqualTo(echo);
        }
    }

    @Test
    void aBundleNeedsACertificateAndWhomToTrust() throws Exception {
        SslBundle nobodyTrusted = Certificates.bundle(one, null);
        SslBundle noKey = Certificates.bundle(null, Certificates.trusting(one));
        assertThatThrownBy(() -> transport(nobodyTrusted))
                .isInstanceOf(LinkException.class)
                .hasMessageContaining("truststore");
        assertThatThrownBy(() -> transport(noKey))
                .isInstanceOf(LinkException.class)
                .hasMessageContaining("keystore");
    }

    @Test
    void anUnknownCipherIsExplainedAtTheStart() throws Exception {
        SslBundle good = Certificates.bundle(one, Certificates.trusting(two));
        SslBundle unknown =
                SslBundle.of(good.getStores(), good.getKey(), SslOptions.of(Set.of("TLS_OF_TOMORROW"), null));
        assertThatThrownBy(() -> transport(unknown))
                .isInstanceOf(LinkException.class)
                .hasMessageContaining("TLS_OF_TOMORROW");
    }

    /** Sends more than the socket buffers can hold, so that the TLS layer must buffer encrypted bytes. */
    @Test
    void allOfAFloodArrives() throws Exception {
        try (StompTransport dialer = transport(Certificates.bundle(two, Certificates.trusting(one)))) {
            hub.ends.clear();
            TestEnd end = TestEnd.dialing();
            dialer.dial(hub.address(), end);
            end.pipe();
            end.say(new Frame.Hello(Greeting.of(Map.of())));
            end.next();
            assertThat(end.next()).isEqualTo(new Frame.Accepted());
            TestEnd there = hub.nextEnd();
            there.next();
            there.next();
            for (int i = 0; i < 300; i++) {
                end.say(new Frame.Message(0, new Destination("d"), Body.of(new byte[Body.LONGEST - i])));
            }
            for (int i = 0; i < 300; i++) {
                assertThat(there.next())
                        .isEqualTo(new Frame.Message(0, new Destination("d"), Body.of(new byte[Body.LONGEST - i])));
            }
        }
    }

    @Test
    void tlsAndPlainAreTakenApart() throws Exception {
        assertThat(failure(null, URI.create("ws://localhost:" + hub.transport.port())))
                .contains("whether it expects wss or ws");
        try (TestHub plain = TestHub.trusting()) {
            assertThat(failure(
                            Certificates.bundle(two, Certificates.trusting(one)),
                            URI.create("wss://localhost:" + plain.transport.port())))
                    .contains("the TLS connection to")
                    .contains("that the port uses TLS");
            try (StompTransport dialer = transport(Certificates.bundle(two, Certificates.trusting(one)))) {
                TestEnd end = TestEnd.dialing();
                dialer.dial(plain.address(), end);
                assertThat(end.pipe().isMutuallyAuthenticated()).isFalse();
            }
        }
    }
}
