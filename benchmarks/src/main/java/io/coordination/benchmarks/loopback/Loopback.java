package io.coordination.benchmarks.loopback;

import io.coordination.channel.Secret;
import io.coordination.stomp.StompTransport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;

/** The loopback address on which all benchmarked servers listen, and the settings for their links. */
public final class Loopback {

    /** The shared secret with which the two ends of a link authenticate each other. */
    public static final Secret SECRET = Secret.of("a secret of the benchmark");

    private Loopback() {}

    public static String host() {
        return InetAddress.getLoopbackAddress().getHostAddress();
    }

    /** Finds a free port. Another process may bind it before the caller does. */
    public static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** Returns the WebSocket address for a port. */
    public static URI address(int port) {
        return URI.create("ws://" + host() + ":" + port);
    }

    /** Creates a transport without TLS. Refused connections are unexpected, so they are printed. */
    public static StompTransport createTransport(int port) {
        return new StompTransport(
                new StompTransport.Settings(port, InetAddress.getLoopbackAddress(), null),
                (cause, reason, remote) -> System.err.println("refused " + remote + ": " + reason));
    }
}
