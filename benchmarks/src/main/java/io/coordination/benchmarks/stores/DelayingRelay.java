package io.coordination.benchmarks.stores;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A loopback TCP relay that forwards requests immediately and delays responses. Each chunk of a response is delayed
 * from its own arrival, so the delays do not add up. No thread busy-waits.
 */
final class DelayingRelay implements Closeable {

    private static final int BUFFER_BYTES = 64 << 10;
    private static final int BACKLOG = 256;

    /** An empty chunk marks the end of the stream. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared or shared
    private record Chunk(byte[] bytes, long dueNanos) {}

    private interface Transfer {
        void run() throws IOException, InterruptedException;
    }

    private final ServerSocket serverSocket = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
    private final int serverPort;
    private final long delayNanos;
    private final @Nullable Tap tap;

    DelayingRelay(int serverPort, Duration delay, @Nullable Tap tap) throws IOException {
        this.tap = tap;
        this.serverPort = serverPort;
        this.delayNanos = delay.toNanos();
        startTransfer(this::acceptConnections, serverSocket);
    }

    int port() {
        return serverSocket.getLocalPort();
    }

    private void acceptConnections() throws IOException {
        while (true) {
            Socket client = serverSocket.accept();
            startTransfer(() -> relay(client), client);
        }
    }

    private void relay(Socket client) throws IOException, InterruptedException {
        try (Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            BlockingQueue<Chunk> responses = new LinkedBlockingQueue<>();
            startTransfer(() -> forward(client.getInputStream(), server.getOutputStream()), server);
            startTransfer(() -> receive(server, responses), server);
            deliver(responses, client);
        }
    }

    private void forward(InputStream client, OutputStream server) throws IOException {
        if (tap == null) {
            client.transferTo(server);
            return;
        }
        // BufferedInputStream reads only through this method
        tap.read(new BufferedInputStream(
                new FilterInputStream(client) {
                    @Override
                    public int read(byte[] bytes, int offset, int length) throws IOException {
                        int count = client.read(bytes, offset, length);
                        server.write(bytes, offset, Math.max(0, count));
                        return count;
                    }
                },
                BUFFER_BYTES));
    }

    private void receive(Socket server, BlockingQueue<Chunk> responses) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        try {
            InputStream in = server.getInputStream();
            for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
                responses.add(new Chunk(Arrays.copyOf(buffer, length), System.nanoTime() + delayNanos));
            }
        } finally {
            responses.add(new Chunk(new byte[0], System.nanoTime()));
        }
    }

    private static void deliver(BlockingQueue<Chunk> responses, Socket client)
            throws IOException, InterruptedException {
        OutputStream out = new BufferedOutputStream(client.getOutputStream(), BUFFER_BYTES);
        for (Chunk chunk = responses.take(); chunk.bytes().length > 0; chunk = responses.take()) {
            for (long remaining = nanosUntilDue(chunk); remaining > 0; remaining = nanosUntilDue(chunk)) {
                LockSupport.parkNanos(remaining);
            }
            out.write(chunk.bytes());
            // Chunks that are due at the same time share one system call
            Chunk next = responses.peek();
            if (next == null || nanosUntilDue(next) > 0) {
                out.flush();
            }
        }
        out.flush();
    }

    private static long nanosUntilDue(Chunk chunk) {
        return chunk.dueNanos() - System.nanoTime();
    }

    /**
     * Runs the transfer on a new thread. Closes the socket when the transfer ends, which also ends the other threads of
     * its connection.
     */
    private static void startTransfer(Transfer transfer, Closeable socket) {
        Thread thread = new Thread(
                () -> {
                    try (socket) {
                        transfer.run();
                    } catch (SocketException closed) {
                        // A connection that ends prematurely is reported by the client and the server
                    } catch (IOException | InterruptedException e) {
                        System.err.println("The relay dropped a connection: " + e);
                    }
                },
                "relay");
        thread.setDaemon(true);
        thread.start();
    }

    /** Stops accepting connections. Open connections remain until their client or server closes them. */
    @Override
    public void close() throws IOException {
        serverSocket.close();
    }
}
