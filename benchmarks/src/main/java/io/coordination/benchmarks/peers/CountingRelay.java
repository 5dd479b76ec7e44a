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
    private final AtomicLong bytes;
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "relay");
        thread.setDaemon(true);
        return thread;
    });

    private CountingRelay(int targetPort, AtomicLong bytes) throws IOException {
        this.targetPort = targetPort;
        this.bytes = bytes;
        this.server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    /** Starts a relay for the given port and returns the port to dial instead. */
    static int startFor(int port, AtomicLong bytes) {
        try {
            CountingRelay relay = new CountingRelay(port, bytes);
            relay.threads.execute(relay::accept);
            return relay.server.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void accept() {
        while (true) {
            try {
                Socket source = server.accept();
                threads.execute(() -> connect(source));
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
            threads.execute(() -> copy(source, target));
            threads.execute(() -> copy(target, source));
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
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                bytes.addAndGet(read);
                out.write(buffer, 0, read);
            }
        } catch (IOException closed) {
            // The other direction closed both sockets; the links detect this through their own protocol.
            return;
        }
    }
}
