package io.coordination.benchmarks.peers;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A TCP relay in front of a port that counts the bytes passing through it in both directions. It stops forwarding when
 * the connections close.
 */
final class CountingRelay {

    private final ServerSocket server;
    private final int targetPort;
    private final AtomicLong byteCount;
    private final ExecutorService executor = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "relay");
        thread.setDaemon(true);
        return thread;
    });

    private CountingRelay(int targetPort, AtomicLong byteCount) throws IOException {
        this.targetPort = targetPort;
        this.byteCount = byteCount;
        this.server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    /** Starts a relay for the given port and returns the port to dial instead. */
    static int startFor(int port, AtomicLong byteCount) {
        try {
            CountingRelay relay = new CountingRelay(port, byteCount);
            relay.executor.execute(relay::acceptConnections);
            return relay.server.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void acceptConnections() {
        while (true) {
            try {
                Socket source = server.accept();
                executor.execute(() -> connect(source));
            } catch (IOException e) {
                System.err.println("A relay stopped accepting connections: " + e);
                return;
            }
        }
    }

    /**
     * Connects an accepted socket to the target. If the target is not listening yet, the socket is closed and its
     * client retries.
     */
    private void connect(Socket source) {
        try {
            Socket target = new Socket(InetAddress.getLoopbackAddress(), targetPort);
            source.setTcpNoDelay(true);
            target.setTcpNoDelay(true);
            executor.execute(() -> copy(source, target));
            executor.execute(() -> copy(target, source));
        } catch (IOException notListening) {
            close(source);
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            System.err.println("A relay could not close a connection: " + e);
        }
    }

    private void copy(Socket source, Socket target) {
        byte[] buffer = new byte[64 << 10];
        try (InputStream in = source.getInputStream();
                OutputStream out = target.getOutputStream()) {
            for (int bytesRead = in.read(buffer); bytesRead >= 0; bytesRead = in.read(buffer)) {
                byteCount.addAndGet(bytesRead);
                out.write(buffer, 0, bytesRead);
            }
        } catch (IOException closed) {
            // The other direction closed both sockets; the links detect this through their own protocol.
            return;
        }
    }
}
