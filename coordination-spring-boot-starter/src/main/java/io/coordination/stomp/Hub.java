package io.coordination.stomp;

import io.coordination.channel.Cause;
import io.coordination.channel.LinkException;
import io.coordination.channel.Transport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.Channel;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server side of the transport. It listens on a port and opens a {@link StompPipe} (a two-way stream of frames) for
 * each connection that requests a WebSocket upgrade.
 */
final class Hub {

    static final String PATH = "/coordination";

    private static final Logger LOG = LoggerFactory.getLogger(Hub.class);

    /** How long to stop accepting connections after a failure. */
    private static final Duration ACCEPT_RETRY_DELAY = Duration.ofSeconds(1);

    final int port;
    private final ServerSocketChannel server;
    private final Supplier<@Nullable Tls> tlsSupplier;
    private final Transport.Acceptor acceptor;
    private final RefusalListener refusalListener;
    private final PendingConnections pendingConnections;
    private final SocketLoop loop;
    private final OpenPipes pipes = new OpenPipes();

    /** Starts listening immediately. */
    Hub(
            InetSocketAddress address,
            Supplier<@Nullable Tls> tlsSupplier,
            Transport.Acceptor acceptor,
            RefusalListener refusalListener,
            PendingConnections pendingConnections,
            SocketLoop loop) {
        this.server = bind(address);
        this.port = server.socket().getLocalPort();
        this.tlsSupplier = tlsSupplier;
        this.acceptor = acceptor;
        this.refusalListener = refusalListener;
        this.pendingConnections = pendingConnections;
        this.loop = loop;
        loop.execute(this::startAccepting);
    }

    private static ServerSocketChannel bind(InetSocketAddress address) {
        try {
            ServerSocketChannel server = ServerSocketChannel.open();
            try {
                server.bind(address, Limits.BACKLOG);
                server.configureBlocking(false);
                return server;
            } catch (IOException e) {
                server.close();
                throw e;
            }
        } catch (IOException e) {
            throw new LinkException(
                    "Cannot listen for other instances on port " + address.getPort() + ": "
                            + TextSanitizer.describeFailure(e)
                            + ". If another program or instance uses the port, set coordination.peers.port to a"
                            + " free one.",
                    e);
        }
    }

    private void startAccepting() {
        try {
            if (server.isOpen()) {
                loop.register(server, SelectionKey.OP_ACCEPT, this::accept);
            }
        } catch (IOException e) {
            LOG.error("Connections from other instances can no longer be accepted. Please report this.", e);
        }
    }

    private void accept(SelectionKey key) {
        Duration wait = pendingConnections.timeUntilCapacity();
        if (!wait.isZero()) {
            pauseAccepting(key, wait);
            return;
        }
        try {
            SocketChannel socket = server.accept();
            if (socket != null) {
                setUpConnection(socket);
            }
        } catch (IOException e) {
            if (server.isOpen()) {
                LOG.warn(
                        "An incoming connection could not be accepted: {}. Retrying in one second.",
                        TextSanitizer.describeFailure(e));
                pauseAccepting(key, ACCEPT_RETRY_DELAY);
            }
        }
    }

    private void pauseAccepting(SelectionKey key, Duration delay) {
        key.interestOps(0);
        loop.schedule(delay, this, this::startAccepting);
    }

    private void setUpConnection(SocketChannel socket) {
        try {
            socket.configureBlocking(false);
            socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
            InetSocketAddress remoteAddress = (InetSocketAddress) socket.getRemoteAddress();
            String remote = remoteAddress.getAddress().getHostAddress() + ":" + remoteAddress.getPort();
            Tls tlsConfig = tlsSupplier.get();
            MeteredSocket metered = pendingConnections.createMeteredSocket(socket);
            var channel = tlsConfig == null ? socket : tlsConfig.createServerChannel(metered);
            Connection connection =
                    new Connection(loop, socket, channel, remote, tlsConfig != null, IncomingRequest::new);
            pendingConnections.add(connection, metered, Optional.of(remoteAddress.getAddress()));
        } catch (IOException ex) {
            LOG.debug("An incoming connection was closed before it could be set up.", ex);
            close(socket);
        }
    }

    private static void close(Channel socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("Failed to close a socket cleanly.", e);
        }
    }

    void close() {
        close(server);
        loop.awaitClosedChannels();
        pipes.close();
    }

    /** Reads and responds to the HTTP request of a new connection. Runs on the loop thread. */
    private final class IncomingRequest implements Connection.Reader {

        private final Connection connection;
        private final HttpHead.Reader headReader = new HttpHead.Reader();
        private boolean hasResponded;

        IncomingRequest(Connection connection) {
            this.connection = connection;
            connection.schedule(Limits.CONNECT_TIMEOUT, () -> {
                reportRefusal(
                        Cause.TOO_LATE, "it sent no request within " + Limits.CONNECT_TIMEOUT.toSeconds() + " s.");
                connection.close();
            });
        }

        @Override
        public void read(ByteBuffer bytes) {
            try {
                HttpHead request = hasResponded ? null : headReader.read(bytes);
                if (request != null) {
                    handleRequest(request, bytes);
                }
            } catch (BadInputException e) {
                reportRefusal(e.kind, "its request for a WebSocket is not valid: " + e.reason + ".");
                refuse("400 Bad Request");
            }
        }

        private void handleRequest(HttpHead request, ByteBuffer remainingBytes) throws BadInputException {
            if (!HttpUpgrade.path(request).equals(PATH)) {
                refuse("404 Not Found");
            } else if (!request.values("Origin").isEmpty()) {
                reportRefusal(Cause.ORIGIN, "Browsers are not allowed: the request has an Origin header.");
                refuse("403 Forbidden");
            } else if (!HttpUpgrade.isWebSocketUpgrade(request)) {
                refuse("426 Upgrade Required\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13");
            } else if (pipes.isFull()) {
                reportRefusal(Cause.TOO_MANY, "The hub has reached its maximum number of links.");
                refuse("503 Service Unavailable");
            } else {
                respond(HttpUpgrade.response(request));
                // If the write failed, a pipe opened now would never be notified of the failure
                if (!connection.isClosed()) {
                    pipes.open(
                            new StompPipe(connection, false, new HubConversation(), acceptor.accept(), loop),
                            remainingBytes);
                }
            }
        }

        private void reportRefusal(Cause cause, String reason) {
            refusalListener.onRefused(cause, reason, connection.remoteName);
        }

        /** Delays closing the connection, so that the remote end can read the response. */
        private void refuse(String status) {
            respond("HTTP/1.1 " + status + "\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
            connection.shutdownOutput();
            connection.schedule(Limits.CLOSE_TIMEOUT, connection::close);
        }

        private void respond(String response) {
            hasResponded = true;
            loop.cancel(connection);
            connection.write(response);
        }

        @Override
        public void onFailure(IOException failure) {
            // There is no pipe yet, so there is no listener to notify
        }
    }
}
