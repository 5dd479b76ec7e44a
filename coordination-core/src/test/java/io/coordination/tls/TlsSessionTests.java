package io.coordination.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coordination.tls.TlsSession.Side;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.util.SplittableRandom;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class TlsSessionTests {
    private final ProcessKey clientKey = new ProcessKey();
    private final ProcessKey serverKey = new ProcessKey();
    private final ByteArrayOutputStream receivedByClient = new ByteArrayOutputStream();
    private final ByteArrayOutputStream receivedByServer = new ByteArrayOutputStream();
    private TlsSession client = clientKey.forPeer(serverKey.fingerprint(), null).open(Side.CLIENT);
    private TlsSession server = serverKey.forPeer(clientKey.fingerprint(), null).open(Side.SERVER);
    private int chunkSize = Integer.MAX_VALUE;

    TlsSessionTests() throws GeneralSecurityException, SSLException {}

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 5_000, Integer.MAX_VALUE})
    void bytesArriveRegardlessOfRecordFragmentation(int fragmentSize) throws SSLException {
        chunkSize = fragmentSize;
        byte[] payload = new byte[fragmentSize == 1 ? 2_000 : 70_000];
        new SplittableRandom(fragmentSize).nextBytes(payload);

        client.write(ByteBuffer.wrap(payload));
        server.write(toBuffer("before the handshake"));
        exchange();

        assertThat(receivedByServer.toByteArray()).isEqualTo(payload);
        assertThat(receivedByClient).hasToString("before the handshake");
    }

    @ParameterizedTest
    @EnumSource
    void unpinnedKeyCannotSendOrReceive(Side impostor) throws Exception {
        if (impostor == Side.CLIENT) {
            client = new ProcessKey().forPeer(serverKey.fingerprint(), null).open(impostor);
        } else {
            server = new ProcessKey().forPeer(clientKey.fingerprint(), null).open(impostor);
        }
        client.write(toBuffer("from the client"));
        server.write(toBuffer("from the server"));

        assertThatExceptionOfType(SSLException.class).isThrownBy(this::exchange).withMessageContaining("registered");
        assertThat(receivedByClient.size() + receivedByServer.size()).isZero();
    }

    @Test
    void clientWithoutCertificateOrTls13IsRejected() throws Exception {
        SSLContext contextWithoutCertificate = SSLContext.getInstance("TLS");
        contextWithoutCertificate.init(
                new KeyManager[0], new TrustManager[] {new PinnedKeyTrustManager(serverKey.fingerprint())}, null);
        for (String protocol : new String[] {"TLSv1.3", "TLSv1.2"}) {
            SSLEngine engine = contextWithoutCertificate.createSSLEngine();
            engine.setEnabledProtocols(new String[] {protocol});
            client = new TlsSession(engine, Side.CLIENT, null, null);
            server = serverKey.forPeer(clientKey.fingerprint(), null).open(Side.SERVER);

            assertThatExceptionOfType(SSLException.class)
                    .isThrownBy(this::exchange)
                    .withMessageMatching(protocol.equals("TLSv1.2") ? "(?is).*protocol.*" : "(?is).*certificate.*");
            assertThat(server.isEstablished()).isFalse();
        }
    }

    @Test
    void keysAreUpdatedWhileBytesAreInFlight() throws SSLException {
        exchange();
        server.write(toBuffer("old "));
        ByteBuffer inFlight = copy(server.drain());

        client.updateKeys();
        transfer(client, server, receivedByServer);
        ByteBuffer response = copy(server.drain());
        assertThat(response.remaining()).as("the server's own update").isPositive();
        receivedByClient.writeBytes(copy(client.read(inFlight)).array());
        assertThat(client.read(response).remaining()).isZero();
        server.write(toBuffer("new"));
        client.write(toBuffer("new"));
        exchange();

        assertThat(receivedByClient).hasToString("old new");
        assertThat(receivedByServer).hasToString("new");
    }

    @Test
    void keyExchangeUsesFipsApprovedCurve() throws SSLException {
        transfer(client, server, receivedByServer);

        // The key share in the ServerHello: type 51, its length, and group 23, which is P-256
        assertThat(copy(server.drain()).array()).containsSequence(0, 51, 0, 69, 0, 23);
    }

    @Test
    void certificateIsValidAndSelfSigned() throws GeneralSecurityException {
        KeyPair keyPair = KeyPairGenerator.getInstance("EC").generateKeyPair();

        X509Certificate certificate = SelfSignedCertificate.of(keyPair);

        certificate.checkValidity();
        certificate.verify(keyPair.getPublic());
        assertThat(certificate.getPublicKey()).isEqualTo(keyPair.getPublic());
    }

    private void exchange() throws SSLException {
        for (int round = 0; round < 4; round++) {
            transfer(client, server, receivedByServer);
            transfer(server, client, receivedByClient);
        }
    }

    private void transfer(TlsSession from, TlsSession to, ByteArrayOutputStream received) throws SSLException {
        ByteBuffer records = from.drain();
        while (records.hasRemaining()) {
            byte[] chunk = new byte[Math.min(chunkSize, records.remaining())];
            records.get(chunk);
            received.writeBytes(copy(to.read(ByteBuffer.wrap(chunk))).array());
        }
    }

    private static ByteBuffer copy(ByteBuffer bytes) {
        return ByteBuffer.allocate(bytes.remaining()).put(bytes).flip();
    }

    private static ByteBuffer toBuffer(String text) {
        return ByteBuffer.wrap(text.getBytes(UTF_8));
    }
}
