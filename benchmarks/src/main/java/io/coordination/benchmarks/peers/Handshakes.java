package io.coordination.benchmarks.peers;

import io.coordination.tls.ProcessKey;
import io.coordination.tls.TlsPeer;
import io.coordination.tls.TlsSession;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.util.stream.IntStream;
import javax.net.ssl.SSLException;

/** The limit for the start of a {@link Fleet}: its TLS handshakes in memory, on all cores. */
final class Handshakes {

    private static final int SAMPLE_SIZE = 400;

    private Handshakes() {}

    static double secondsFor(int instances) throws GeneralSecurityException {
        ProcessKey first = new ProcessKey();
        ProcessKey second = new ProcessKey();
        TlsPeer client = first.forPeer(second.fingerprint(), null);
        TlsPeer server = second.forPeer(first.fingerprint(), null);
        long start = System.nanoTime();
        IntStream.range(0, SAMPLE_SIZE).parallel().forEach(number -> shakeHands(client, server));
        return (System.nanoTime() - start) / 1e9 / SAMPLE_SIZE * instances * (instances - 1) / 2;
    }

    private static void shakeHands(TlsPeer clientEnd, TlsPeer serverEnd) {
        try {
            TlsSession client = clientEnd.open(TlsSession.Side.CLIENT);
            TlsSession server = serverEnd.open(TlsSession.Side.SERVER);
            while (!client.isEstablished() || !server.isEstablished()) {
                Object unusedRequest = server.read(client.drain());
                Object unusedResponse = client.read(server.drain());
            }
        } catch (SSLException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
