package io.coordination.stomp;

import static io.coordination.stomp.MemoryBoundTests.assertWithinBound;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Cause;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.security.auth.x500.X500Principal;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ssl.SslBundle;

/** Like {@link MemoryBoundTests}, but for a server with an SSL bundle and clients without a certificate. */
@Tag("integration")
class TlsMemoryBoundTests {

    /**
     * The approximate number of bytes that the JDK retains per byte of a ClientHello that lists empty names, the worst
     * known input.
     */
    private static final int EXPANSION_FACTOR = 32;

    static final int CERTIFICATE_AUTHORITIES_EXTENSION = 47;
    private static final int KEY_SHARE_EXTENSION = 51;
    private static final int RECORD_BYTES = 16 * 1024;

    private static Path keyFile;
    private static SslBundle bundle;

    @BeforeAll
    static void createCertificate(@TempDir Path folder) throws Exception {
        Certificates certificates = new Certificates(folder);
        KeyStore key = certificates.generateKey("hub");
        keyFile = certificates.file("hub");
        bundle = Certificates.bundle(key, Certificates.createTrustStore(key));
    }

    @Test
    @Tag("system")
    void unfinishedHandshakesStayWithinTheBound() throws Exception {
        String clientHello = clientHello(CERTIFICATE_AUTHORITIES_EXTENSION, "00023000", 1);
        String authorities = clientHello(CERTIFICATE_AUTHORITIES_EXTENSION, "00023000", 7_500);
        String fewAuthorities = clientHello(CERTIFICATE_AUTHORITIES_EXTENSION, "00023000", 900);
        String keyShares = clientHello(KEY_SHARE_EXTENSION, "0100000100", 6_000);

        try (SmallHeapHub hub = new SmallHeapHub(32, keyFile.toString())) {
            assertThat(RawSocketClient.exchange(hub.port, clientHello))
                    .as("a ServerHello")
                    .startsWith("\26");
            long limit = hub.measureRetainedBytes()
                    + Limits.MAX_PENDING_CONNECTIONS * MemoryBoundTests.MAX_BYTES_PER_CONNECTION
                    + EXPANSION_FACTOR * Limits.MAX_TLS_HANDSHAKE_BYTES;

            assertWithinBound(hub, limit, "plain HTTP", i -> RawSocketClient.UPGRADE);
            assertWithinBound(hub, limit, "a record that is too long", i -> "\26\3\3\177\0" + "\1".repeat(20_000));
            assertWithinBound(hub, limit, "a truncated ClientHello", i -> authorities.substring(0, 30_000));
            assertWithinBound(hub, limit, "a complete ClientHello", i -> clientHello);
            assertWithinBound(hub, limit, "many authorities", i -> authorities);
            assertWithinBound(hub, limit, "few authorities", i -> fewAuthorities);
            assertWithinBound(hub, limit, "many key shares", i -> keyShares);
        }
    }

    @Test
    void oversizedHandshakesAreClosedWithoutBlockingLinks() throws Exception {
        String largeClientHello = clientHello(CERTIFICATE_AUTHORITIES_EXTENSION, "00023000", 7_500);
        List<RawSocketClient> clients = new ArrayList<>();
        try (TestHub hub = new TestHub(TestEndpoint::acceptingAll, bundle)) {
            for (int i = 0; i <= Limits.MAX_TLS_HANDSHAKE_BYTES / largeClientHello.length(); i++) {
                clients.add(new RawSocketClient(hub.transport.port(), largeClientHello));
            }
            Awaitility.await().until(() -> hub.refusals.contains(Cause.TOO_LARGE));

            TestEndpoint endpoint = TestEndpoint.dialing();
            hub.transport.dial(hub.address(), endpoint);
            assertThat(endpoint.pipe().isMutuallyAuthenticated()).isTrue();
        } finally {
            for (RawSocketClient client : clients) {
                client.close();
            }
        }
    }

    /**
     * Returns the records of the JDK's ClientHello, with {@code count} additional entries in the list of one extension.
     */
    static String clientHello(int extension, String entryInHex, int count) throws Exception {
        ByteBuffer clientHello = jdkClientHello();
        // Skip the record and message headers, version and random, and then the session id, cipher suites and
        // compression methods
        int offset = 5 + 4 + 2 + 32;
        offset += 1 + clientHello.get(offset);
        offset += 2 + clientHello.getShort(offset);
        offset += 1 + clientHello.get(offset);
        String bytes = ISO_8859_1.decode(clientHello.duplicate()).toString();
        StringBuilder otherExtensions = new StringBuilder();
        // A server responds only if the list contains the issuer of its certificate
        String list = extension == CERTIFICATE_AUTHORITIES_EXTENSION
                ? withLengthPrefix(new String(new X500Principal("CN=hub").getEncoded(), ISO_8859_1))
                : "";
        for (int next = offset + 2, end; next < bytes.length(); next = end) {
            end = next + 4 + clientHello.getShort(next + 2);
            if (clientHello.getShort(next) == extension) {
                list = bytes.substring(next + 6, end);
            } else {
                otherExtensions.append(bytes, next, end);
            }
        }
        list += new String(HexFormat.of().parseHex(entryInHex), ISO_8859_1).repeat(count);
        String extensions = otherExtensions + "\0" + (char) extension + withLengthPrefix(withLengthPrefix(list));
        String message = "\1\0" + withLengthPrefix(bytes.substring(5 + 4, offset) + withLengthPrefix(extensions));
        StringBuilder records = new StringBuilder();
        for (int i = 0; i < message.length(); i += RECORD_BYTES) {
            records.append("\26\3\3")
                    .append(withLengthPrefix(message.substring(i, Math.min(message.length(), i + RECORD_BYTES))));
        }
        return records.toString();
    }

    private static ByteBuffer jdkClientHello() throws Exception {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true);
        ByteBuffer clientHello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), clientHello);
        return clientHello.flip();
    }

    private static String withLengthPrefix(String bytes) {
        return "" + (char) (bytes.length() >> 8) + (char) (bytes.length() & 0xff) + bytes;
    }
}
