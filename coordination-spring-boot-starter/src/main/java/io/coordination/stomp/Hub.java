package io.coordination.stomp;

import io.coordination.channel.Cause;
import io.coordination.channel.LinkException;
import io.coordination.channel.Transport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.Channel;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens at a port, and opens a pipe for each connection that asks for a WebSocket. */
final class Hub {

    static final String PATH = "/coordination";

    private static final Logger LOG = LoggerFactory.getLogger(Hub.class);

    /** The pause in accepting connections when there are too many, or after a failure. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    final int port;
    private final ServerSocketChannel server;
    private final Supplier<@Nullable Tls> tls;
    private final Transport.Acceptor acceptor;
    private final Refusals refusals;
    private final SocketLoop loop;
    private final OpenPipes pipes = new OpenPipes();
    private final List<Connection> connections = new ArrayList<>();

    interface Refusals {
        void refused(Cause cause, String reason, String remote);
    }

    /** Listens from now on. */
    Hub(
            InetSocketAddress address,
            Supplier<@Nullable Tls> tls,
            Transport.Acceptor acceptor,
            Refusals refusals,
            SocketLoop loop) {
        this.server = bind(address);
        this.port = server.socket().getLocalPort();
        this.tls = tls;
        this.acceptor = acceptor;
        this.refusals = refusals;
        this.loop = loop;
        loop.execute(this::startAccepting);
    }

    private static ServerSocketChannel bind(InetSocketAddress address) {
        try {
            ServerSocketChannel server = ServerSocketChannel.open();
            try {
                server.bind(address, Limits.CONNECTIONS);
                server.configureBlocking(false);
                return server;
            } catch (IOException e) {
                server.close();
                throw e;
            }
        } catch (IOException e) {
            throw new LinkException(
                    "Other instances cannot dial in at port " + address.getPort() + ": " + Texts.failure(e)
                            + ". If another program or instance has the port, set coordination.peers.port to a free one.",
                    e);
        }
    }

    private void startAccepting() {
        try {
            if (server.isOpen()) {
                loop.register(server, SelectionKey.OP_ACCEPT, this::accept);
            }
        } catch (IOException e) {
            LOG.error("Other instances cannot dial in any more. Please report it.", e);
        }
    }

    private void accept(SelectionKey key) {
        connections.removeIf(Connection::isClosed);
        if (connections.size() >= Limits.CONNECTIONS) {
            pause(key);
            return;
        }
        try {
            SocketChannel socket = server.accept();
            if (socket != null) {
                connect(socket);
            }
        } catch (IOException e) {
            if (server.isOpen()) {
                LOG.warn(
                        "An incoming connection could not be accepted: {}. Trying again in a second.",
                        Texts.failure(e));
                pause(key);
            }
        }
    }

    private void pause(SelectionKey key) {
        key.interestOps(0);
        loop.after(PAUSE, this::startAccepting);
    }

    private void connect(SocketChannel socket) {
        try {
            socket.configureBlocking(false);
            socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
            InetSocketAddress from = (InetSocketAddress) socket.getRemoteAddress();
            String remote = from.getAddress().getHostAddress() + ":" + from.getPort();
            Tls certificates = tls.get();
            var channel = certificates == null ? socket : certificates.server(socket);
            connections.add(new Connection(loop, socket, channel, remote, certificates != null, IncomingRequest::new));
        } catch (IOException gone) {
            LOG.debug("An incoming connection was closed at once.", gone);
            close(socket);
        }
    }

    private static void close(Channel socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("A socket was not closed in order.", e);
        }
    }

    void close() {
        close(server);
        loop.wakeUp();
        pipes.close();
    }

    /** Reads the HTTP request of a new connection, and answers it. On the thread of the loop. */
    private final class IncomingRequest implements Connection.Reader {

        private final Connection connection;
        private final HttpUpgrade request = new HttpUpgrade();
        private boolean isAnswered;

        IncomingRequest(Connection connection) {
            this.connection = connection;
            loop.after(Limits.CONNECT, () -> {
                if (!isAnswered) {
                    connection.close();
                }
            });
        }

        @Override
        public void read(ByteBuffer bytes) {
            try {
                if (!isAnswered && request.read(bytes)) {
                    answer(bytes);
                }
            } catch (ProtocolException e) {
                refuse("400 Bad Request");
            }
        }

        private void answer(ByteBuffer rest) throws ProtocolException {
            if (!request.path().equals(PATH)) {
                refuse("404 Not Found");
            } else if (request.isFromBrowser()) {
                refusals.refused(
                        Cause.ORIGIN, "Browsers are not let in: the request has an Origin.", connection.remote);
                refuse("403 Forbidden");
            } else if (!request.isForWebSocket()) {
                refuse("426 Upgrade Required\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13");
            } else if (!request.hasKey()) {
                refuse("400 Bad Request");
            } else if (pipes.isFull()) {
                refusals.refused(Cause.TOO_MANY, "The hub has as many links as it takes.", connection.remote);
                refuse("503 Service Unavailable");
            } else {
                respond(HttpUpgrade.answer(request));
                pipes.open(new StompPipe(connection, false, new HubConversation(), acceptor.accept(), loop), rest);
            }
        }

        /** The other end is to read the answer before the connection is closed. */
        private void refuse(String status) {
            respond("HTTP/1.1 " + status + "\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
            connection.endOutput();
            loop.after(Limits.FAREWELL, connection::close);
        }

        private void respond(String head) {
            isAnswered = true;
            connection.write(head);
        }

        @Override
        public void failed(IOException failure) {
            // There is no pipe yet, and so no listener
        }
    }
}
