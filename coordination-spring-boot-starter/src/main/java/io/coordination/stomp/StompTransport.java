package io.coordination.stomp;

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
 * Pipes as STOMP 1.2 over WebSocket, on sockets of its own, apart from the application's server.
 *
 * <p>Threads: any. Its own is a daemon named {@code coordination-link}. Errors: {@code dial} reports
 * them to the listener, {@code listen} throws {@link LinkException}.
 */
public final class StompTransport implements Transport {

    /**
     * How a transport is set up.
     *
     * @param port where to listen; 0 for any that is free
     * @param address of the interface to listen at; null for all
     * @param tls with a certificate of this process and the ones that it trusts, for both directions; null for none
     */
    public record Settings(
            int port,
            @Nullable InetAddress address,
            @Nullable SslBundle tls) {

        public Settings {
            if (port < 0 || port > 65_535) {
                throw new IllegalArgumentException("A port is 0 to 65535, but was " + port + ".");
            }
        }

        /** {@return settings without TLS, at all interfaces; port 0 is any that is free} */
        public static Settings ofPort(int port) {
            return new Settings(port, null, null);
        }
    }

    /**
     * Is told of each connection that was refused before there was a pipe, or closed to make room for another.
     *
     * <p>Threads: that of the transport. Blocking: must not, and must not throw.
     */
    @FunctionalInterface
    public interface Refusals {

        /** A connection from this address was refused. The cause is for counting, the reason for people. */
        void refused(Cause cause, String reason, String remote);
    }

    final Settings settings;
    private final Refusals refusals;
    private final SocketLoop loop;
    private final PendingConnections pending;
    private final Dialer dialer;
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile @Nullable Tls tls;
    private volatile @Nullable Hub hub;

    /**
     * A transport that does nothing yet.
     *
     * @throws LinkException if the SSL bundle has no certificate, or does not say which ones it trusts
     */
    public StompTransport(Settings settings, Refusals refusals) {
        this.settings = settings;
        this.refusals = refusals;
        this.tls = settings.tls() == null ? null : Tls.of(settings.tls());
        this.loop = new SocketLoop();
        this.pending = new PendingConnections(refusals::refused);
        this.dialer = new Dialer(() -> tls, InetAddress::getByName, pending, loop);
    }

    /**
     * Replaces the certificates of {@link Settings#tls()} for links that are opened from now on. Open links stay.
     *
     * @throws LinkException if the SSL bundle has no certificate, or does not say which ones it trusts
     */
    public void renew(SslBundle renewed) {
        tls = Tls.of(renewed);
    }

    /** {@return the port it listens at} Throws {@link IllegalStateException} if it does not listen. */
    public int port() {
        Hub listening = hub;
        if (listening == null) {
            throw new IllegalStateException("It does not listen. Call listen(...) first.");
        }
        return listening.port;
    }

    @Override
    public void listen(Acceptor acceptor) {
        if (hub != null || closed.get()) {
            throw new IllegalStateException("It listens already, or is closed.");
        }
        hub = new Hub(
                new InetSocketAddress(settings.address(), settings.port()),
                () -> tls,
                acceptor,
                refusals::refused,
                pending,
                loop);
    }

    @Override
    public void dial(URI address, Pipe.Listener listener) {
        dialer.dial(address, listener);
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            dialer.close();
            Hub listening = hub;
            if (listening != null) {
                listening.close();
            }
            loop.close();
        }
    }
}
