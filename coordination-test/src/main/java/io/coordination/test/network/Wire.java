package io.coordination.test.network;

import io.coordination.runtime.internal.Mutex;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;

/**
 * A TCP proxy between two processes, for injecting network faults. It can cut connections, or silently hold back
 * traffic. Data that was held back arrives after {@link #heal}, as it would with retransmission. Thread-safe.
 */
public final class Wire implements AutoCloseable {

    private static final int BUFFER_SIZE = 4_096;

    private final ServerSocket server;
    private final IntSupplier targetPort;
    private final Mutex lock = new Mutex();
    private final Condition changed = lock.newCondition();
    private final Set<Socket> sockets = new HashSet<>();
    private boolean cut;
    private boolean silentOutbound;
    private boolean silentInbound;
    private volatile Duration delay = Duration.ZERO;

    /**
     * Creates a proxy that forwards all traffic.
     *
     * @param port the port to listen on; 0 for a free port
     * @param targetPort the local port to forward to
     */
    public Wire(int port, int targetPort) {
        this(port, () -> targetPort);
    }

    /** Creates a proxy that looks up the target port for each connection, like a load balancer. */
    public Wire(int port, IntSupplier targetPort) {
        this.targetPort = targetPort;
        try {
            server = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        startThread("accept", this::accept);
    }

    /** {@return the port on which this proxy listens} */
    public int port() {
        return server.getLocalPort();
    }

    /** Closes all open connections, and any new ones until {@link #heal} is called. */
    public void cut() {
        lock.run(() -> {
            cut = true;
            sockets.forEach(Wire::close);
            sockets.clear();
            changed.signalAll();
        });
    }

    /**
     * Holds back traffic without notifying either end.
     *
     * @param outbound whether to hold back data from the connecting side
     * @param inbound whether to hold back data to the connecting side
     */
    public void silence(boolean outbound, boolean inbound) {
        lock.run(() -> {
            silentOutbound = outbound;
            silentInbound = inbound;
            changed.signalAll();
        });
    }

    /** Delays data by the given time in each direction, to simulate a distant server. */
    public void delay(Duration eachWay) {
        delay = eachWay;
    }

    /** Resumes forwarding all traffic. */
    public void heal() {
        lock.run(() -> cut = false);
        silence(false, false);
    }

    @Override
    public void close() {
        cut();
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket clientSocket = server.accept();
                if (add(clientSocket)) {
                    startThread("connect", () -> connect(clientSocket));
                }
            } catch (IOException e) {
                if (!server.isClosed()) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }

    private void connect(Socket clientSocket) {
        if (!awaitForwarding(true, clientSocket)) {
            return;
        }
        try {
            Socket targetSocket = new Socket(InetAddress.getLoopbackAddress(), targetPort.getAsInt());
            if (add(targetSocket)) {
                startThread("there", () -> forward(clientSocket, targetSocket, true));
                forward(targetSocket, clientSocket, false);
            }
        } catch (IOException connectionRefused) {
            remove(clientSocket);
        }
    }

    private void forward(Socket from, Socket to, boolean outbound) {
        byte[] buffer = new byte[BUFFER_SIZE];
        try {
            int read = from.getInputStream().read(buffer);
            while (awaitForwarding(outbound, to) && read >= 0) {
                LockSupport.parkNanos(delay.toNanos());
                to.getOutputStream().write(buffer, 0, read);
                read = from.getInputStream().read(buffer);
            }
        } catch (IOException closed) {
            // The other end notices the closed connection only once traffic flows again
            awaitForwarding(outbound, to);
        } finally {
            remove(from);
            remove(to);
        }
    }

    /** Blocks while this direction is silenced. Returns false if the connection was closed. */
    private boolean awaitForwarding(boolean outbound, Socket socket) {
        return lock.call(() -> {
            while ((outbound ? silentOutbound : silentInbound) && !socket.isClosed()) {
                changed.awaitUninterruptibly();
            }
            return !socket.isClosed();
        });
    }

    private boolean add(Socket socket) throws IOException {
        socket.setTcpNoDelay(true);
        return lock.call(() -> {
            if (cut) {
                close(socket);
                return false;
            }
            return sockets.add(socket);
        });
    }

    private void remove(Socket socket) {
        lock.run(() -> {
            close(socket);
            sockets.remove(socket);
            changed.signalAll();
        });
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void startThread(String name, Runnable task) {
        Thread thread = new Thread(task, "wire-" + name);
        thread.setDaemon(true);
        thread.start();
    }
}
