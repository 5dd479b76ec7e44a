package io.coordination.stomp;

import io.coordination.Internal;
import io.coordination.channel.Cause;
import io.coordination.channel.LinkException;
import io.coordination.channel.Pipe;
import io.coordination.channel.Transport;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;

/**
 * A transport that uses STOMP 1.2 over WebSocket, on its own sockets and independently of the application's server.
 *
 * <p>Thread-safe. It runs one daemon thread named {@code coordination-link}. {@code dial} reports errors to the
 * listener, whereas {@code listen} throws {@link LinkException}.
 */
public final class StompTransport implements Transport {

    /**
     * The settings of a transport.
     *
     * @param port the port to listen on, or 0 for any free port
     * @param address the interface to listen on, or null for all interfaces
     * @param tls this instance's certificate and the trusted certificates, used in both directions; null to disable TLS
     */
    public record Settings(
            int port,
            @Nullable InetAddress address,
            @Nullable SslBundle tls) {

        public Settings {
            if (port < 0 || port > 65_535) {
                throw new IllegalArgumentException("The port must be 0 to 65535, but was " + port + ".");
            }
        }

        /** {@return settings that listen on all interfaces without TLS; port 0 selects any free port} */
        public static Settings ofPort(int port) {
            return new Settings(port, null, null);
        }
    }

    /**
     * Notified of each connection that is refused before its WebSocket upgrade has completed, or is evicted in favor of
     * another connection.
     *
     * <p>Called on the transport's thread. Implementations must not block or throw exceptions.
     */
    @FunctionalInterface
    public interface Refusals {

        /**
         * Called when a connection from the given address was refused. The cause is intended for metrics, and the
         * reason is human-readable.
         */
        void refused(Cause cause, String reason, String remote);
    }

    final Settings settings;
    private final Refusals refusalListener;
    private final SocketLoop loop;
    private final PendingConnections pendingConnections;
    private final Dialer dialer;
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile @Nullable Tls tls;
    private volatile @Nullable Hub hub;
    private volatile @Nullable Acceptor lastAcceptor;

    /**
     * Creates a transport that is not yet listening or connected.
     *
     * @throws LinkException if the SSL bundle has no key store or no trust store
     */
    public StompTransport(Settings settings, Refusals refusalListener) {
        this.settings = settings;
        this.refusalListener = refusalListener;
        this.tls = settings.tls() == null ? null : Tls.of(settings.tls());
        this.loop = new SocketLoop();
        this.pendingConnections = new PendingConnections(refusalListener::refused);
        this.dialer = new Dialer(() -> tls, InetAddress::getByName, pendingConnections, loop);
    }

    /**
     * Replaces the certificates of {@link Settings#tls()} for new links. Existing links stay open.
     *
     * @throws LinkException if the SSL bundle has no key store or no trust store
     */
    public void renew(SslBundle newBundle) {
        tls = Tls.of(newBundle);
    }

    /**
     * {@return the port that this transport listens on} Throws {@link IllegalStateException} if it is not listening.
     */
    public int port() {
        Hub currentHub = hub;
        if (currentHub == null) {
            throw new IllegalStateException("The transport is not listening. Call listen(...) first.");
        }
        return currentHub.port;
    }

    @Override
    public void listen(Acceptor acceptor) {
        if (hub != null || closed.get()) {
            throw new IllegalStateException("The transport is already listening or is closed.");
        }
        lastAcceptor = acceptor;
        hub = new Hub(
                new InetSocketAddress(settings.address(), settings.port()),
                () -> tls,
                acceptor,
                refusalListener::refused,
                pendingConnections,
                loop);
    }

    @Override
    public void dial(URI address, Pipe.Listener listener) {
        dialer.dial(address, listener);
    }

    /** @hidden */
    @Internal
    @Override
    public void suspend() {
        Hub currentHub = hub;
        hub = null;
        if (currentHub != null) {
            currentHub.close();
        }
        dialer.closeOpenPipes();
    }

    /** @hidden */
    @Internal
    @Override
    public void resume() {
        Acceptor acceptor = lastAcceptor;
        if (acceptor != null && hub == null) {
            listen(acceptor);
        }
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            dialer.close();
            Hub currentHub = hub;
            if (currentHub != null) {
                currentHub.close();
            }
            loop.close();
        }
    }
}
