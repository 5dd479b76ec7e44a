package io.coordination.stomp;

import io.coordination.channel.Pipe;
import io.coordination.runtime.LogText;
import io.coordination.runtime.Workers;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Opens outbound connections ({@link Pipe pipes}) to the {@link Hub}, the WebSocket server, of other instances. */
final class Dialer {

    private static final Set<String> SCHEMES = Set.of("ws", "wss");
    private static final Pattern IP_LITERAL = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}|\\[.*");
    private static final int SWITCHING_PROTOCOLS = 101;

    @FunctionalInterface
    interface HostResolver {
        InetAddress resolve(String host) throws UnknownHostException, InterruptedException;
    }

    private final Supplier<@Nullable Tls> tls;
    private final HostResolver resolver;
    private final PendingConnections pendingConnections;
    private final SocketLoop loop;
    private final OpenPipes pipes = new OpenPipes();
    private final Executor dnsExecutor = Workers.onDemand("coordination-lookup");

    Dialer(Supplier<@Nullable Tls> tls, HostResolver resolver, PendingConnections pendingConnections, SocketLoop loop) {
        this.tls = tls;
        this.resolver = resolver;
        this.pendingConnections = pendingConnections;
        this.loop = loop;
    }

    void dial(URI address, Pipe.Listener listener) {
        try {
            URI target = target(address);
            // Resolve host names on a separate thread, so that a slow DNS server delays only this address
            Executor lookupExecutor = IP_LITERAL.matcher(target.getHost()).matches() ? Runnable::run : dnsExecutor;
            lookupExecutor.execute(() -> {
                try {
                    InetAddress resolved = resolver.resolve(target.getHost());
                    loop.execute(() -> new DialAttempt(target, listener).begin(resolved));
                } catch (UnknownHostException | InterruptedException unknown) {
                    reportFailure(listener, describeFailure(target, unknown));
                }
            });
        } catch (IllegalArgumentException e) {
            reportFailure(
                    listener,
                    "\"" + address + "\" is not a valid hub address: it must have the form ws://host:port or"
                            + " wss://host:port. " + e.getMessage());
        }
    }

    private void reportFailure(Pipe.Listener listener, String reason) {
        loop.execute(() -> listener.closed(LogText.of(reason)));
    }

    /** Appends the hub's path to an address that has no path. */
    static URI target(URI address) {
        String path = address.getPath();
        if (address.getHost() == null || !SCHEMES.contains(String.valueOf(address.getScheme()))) {
            throw new IllegalArgumentException("The host is missing, or the scheme is not supported.");
        } else if (path != null && !path.isEmpty() && !path.equals("/")) {
            return address;
        }
        try {
            return new URI(address.getScheme(), null, address.getHost(), address.getPort(), Hub.PATH, null, null);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    void closeOpenPipes() {
        pipes.closeOpenPipes();
    }

    void close() {
        pipes.close();
    }

    private static String describeFailure(URI address, Throwable failure) {
        String detail = TextSanitizer.describeFailure(failure);
        boolean isTlsClosedEarly =
                failure instanceof EOFException && address.getScheme().equals("wss");
        // Where the scheme is not the problem, ws would mislead, because the link may be encrypted within the WebSocket
        String hostAndPort = address.getAuthority();
        if (failure instanceof UnknownHostException) {
            return "there is no host named " + address.getHost() + " (" + hostAndPort
                    + "): check the name in coordination.peers, and DNS.";
        } else if (failure instanceof SocketTimeoutException) {
            return hostAndPort + " did not respond within " + Limits.CONNECT_TIMEOUT.toSeconds()
                    + " s: check that the instance is running and that no firewall blocks it.";
        } else if (failure instanceof SSLException || isTlsClosedEarly) {
            return "the TLS connection to " + address + " failed: " + detail
                    + ". Check that both instances use an SSL bundle that trusts the other's certificate, that"
                    + " the certificate contains this host name, and that the port uses TLS.";
        } else if (failure instanceof ConnectException) {
            return "nothing is listening at " + hostAndPort
                    + ", so the instance has stopped, has not started yet, or has another address.";
        }
        return address + " did not respond like a hub: " + detail
                + ". Check that the port is the coordination.peers.port of an instance, and whether it expects"
                + " wss or ws.";
    }

    private static String describeFailure(URI address, int status) {
        String prefix = address + " responded with " + status;
        return switch (status) {
            case 401, 403 ->
                prefix + ": a proxy or server in front of the hub requires credentials or rejects this client."
                        + " Use the coordination.peers.port of the instance itself.";
            case 404 ->
                prefix + ": there is no hub at this address. Check the path, and that the port is the"
                        + " coordination.peers.port of the instance, not its server.port.";
            case 503 ->
                prefix + ": the hub has reached its maximum number of links, or is stopping."
                        + " The connection will be retried.";
            default ->
                prefix + " instead of a WebSocket upgrade: check that the port is the coordination.peers.port"
                        + " of the instance, and whether it expects wss or ws.";
        };
    }

    /** Connects to a hub and requests a WebSocket upgrade. Runs on the loop thread. */
    private final class DialAttempt implements Connection.Reader {

        private final URI target;
        private final Pipe.Listener listener;
        private final boolean isSecure;
        private final int port;
        private final HttpHead.Reader head = new HttpHead.Reader();
        private final String key = HttpUpgrade.newKey();
        private @Nullable SocketChannel socket;
        private @Nullable Connection connection;
        private boolean isFinished;

        DialAttempt(URI target, Pipe.Listener listener) {
            this.target = target;
            this.listener = listener;
            this.isSecure = target.getScheme().equals("wss");
            int defaultPort = isSecure ? 443 : 80;
            this.port = target.getPort() >= 0 ? target.getPort() : defaultPort;
        }

        void begin(InetAddress address) {
            if (loop.isClosed()) {
                abort("this instance no longer takes part in coordination: its transport is closed");
                return;
            }
            try {
                SocketChannel socketChannel = SocketChannel.open();
                socket = socketChannel;
                socketChannel.configureBlocking(false);
                socketChannel.setOption(StandardSocketOptions.TCP_NODELAY, true);
                loop.register(socketChannel, SelectionKey.OP_CONNECT, ready -> onConnected(socketChannel));
                loop.schedule(Limits.CONNECT_TIMEOUT, this, () -> onFailure(new SocketTimeoutException()));
                if (socketChannel.connect(new InetSocketAddress(address, port))) {
                    onConnected(socketChannel);
                }
            } catch (IOException e) {
                onFailure(e);
            }
        }

        private void onConnected(SocketChannel socketChannel) {
            try {
                socketChannel.finishConnect();
                Tls currentTls = tls.get();
                MeteredSocket metered = pendingConnections.createMeteredSocket(socketChannel);
                var channel = !isSecure
                        ? socketChannel
                        : (currentTls == null ? Tls.jvmDefault() : currentTls)
                                .createClientChannel(metered, target.getHost(), port);
                boolean isMutual = isSecure && currentTls != null;
                String remote = LogText.of(target.toString());
                connection = new Connection(loop, socketChannel, channel, remote, isMutual, created -> this);
                pendingConnections.add(connection, metered, Optional.empty());
                connection.write(HttpUpgrade.request(target, key));
            } catch (IOException e) {
                onFailure(e);
            }
        }

        @Override
        public void read(ByteBuffer bytes) {
            try {
                HttpHead response = isFinished ? null : head.read(bytes);
                if (response != null && connection != null) {
                    handleResponse(response, connection, bytes);
                }
            } catch (BadInputException e) {
                abort(describeFailure(target, e));
            }
        }

        private void handleResponse(HttpHead response, Connection established, ByteBuffer remainingBytes)
                throws BadInputException {
            int status = HttpUpgrade.status(response);
            if (status != SWITCHING_PROTOCOLS) {
                abort(describeFailure(target, status));
                return;
            }
            HttpUpgrade.validateResponse(response, key);
            if (!HttpUpgrade.isStomp(response)) {
                abort(target + " is a WebSocket endpoint, but does not support STOMP " + Conversation.VERSION
                        + ": check that the port is the coordination.peers.port of the instance.");
            } else {
                isFinished = true;
                loop.cancel(this);
                Conversation conversation = new DialerConversation(target.getHost());
                pipes.open(new StompPipe(established, true, conversation, listener, loop), remainingBytes);
            }
        }

        @Override
        public void onFailure(IOException failure) {
            if (!isFinished) {
                abort(describeFailure(target, failure));
            }
        }

        private void abort(String reason) {
            isFinished = true;
            loop.cancel(this);
            try {
                if (connection != null) {
                    connection.close();
                } else if (socket != null) {
                    socket.close();
                }
            } catch (IOException closed) {
                // The socket is unusable either way
            }
            reportFailure(listener, reason);
        }
    }
}
