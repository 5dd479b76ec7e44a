package io.coordination.stomp;

import io.coordination.channel.Cause;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Tracks a transport's incoming and outgoing connections whose links are not yet accepted. Both their number and their
 * memory are bounded; see {@link Limits}.
 *
 * <p>At the limit, a new connection evicts an old one, so that idle clients cannot lock an instance out. The address
 * with the most connections loses its oldest connection. Outgoing connections are evicted last, so that this instance
 * can still connect to other instances while its port is flooded.
 *
 * <p>Confined to the event loop thread.
 */
final class PendingConnections {

    private static final String TOO_MANY_MESSAGE =
            "more than " + Limits.MAX_PENDING_CONNECTIONS + " connections are waiting for authentication";
    private static final String TOO_LARGE_MESSAGE =
            "unfinished TLS handshakes have sent more than " + Limits.MAX_TLS_HANDSHAKE_BYTES + " bytes";
    private static final String ADVICE =
            ". If this continues, restrict access to coordination.peers.port to the instances.";

    /** @param source the remote address, or empty for an outgoing connection */
    private record PendingConnection(
            Connection connection, MeteredSocket socket, Optional<InetAddress> source, long createdAt) {}

    /**
     * The pending connections, oldest first. An entry is removed by the thread that closes its connection or accepts
     * its link.
     */
    private final List<PendingConnection> connections = new CopyOnWriteArrayList<>();

    private final RefusalListener refusalListener;

    PendingConnections(RefusalListener refusalListener) {
        this.refusalListener = refusalListener;
    }

    /** {@return the socket that TLS should use and that must be passed to {@link #add}} */
    MeteredSocket createMeteredSocket(SocketChannel socket) {
        return new MeteredSocket(socket, this::enforceHandshakeByteLimit);
    }

    /**
     * {@return how long the server must wait before accepting a connection, or zero} A nonzero wait is reported as a
     * refusal.
     */
    Duration timeUntilCapacity() {
        List<PendingConnection> snapshot = List.copyOf(connections);
        if (snapshot.size() < Limits.MAX_PENDING_CONNECTIONS) {
            return Duration.ZERO;
        }
        PendingConnection next = nextToEvict(snapshot);
        Duration remaining = next.source.isEmpty()
                ? Limits.EVICTION_GRACE_PERIOD
                : Limits.EVICTION_GRACE_PERIOD.minusNanos(System.nanoTime() - next.createdAt);
        if (remaining.compareTo(Duration.ZERO) <= 0) {
            return Duration.ZERO;
        }
        refusalListener.onRefused(Cause.TOO_MANY, TOO_MANY_MESSAGE + ADVICE, "new connections temporarily");
        return remaining;
    }

    /**
     * Tracks the connection until it is accepted or closed. Evicts another connection if the limit has been reached.
     *
     * @param source the remote address, or empty for an outgoing connection
     */
    void add(Connection connection, MeteredSocket socket, Optional<InetAddress> source) {
        List<PendingConnection> snapshot = List.copyOf(connections);
        if (snapshot.size() >= Limits.MAX_PENDING_CONNECTIONS) {
            Connection evicted = nextToEvict(snapshot).connection;
            evicted.fail(reportEviction(evicted, Cause.TOO_MANY, TOO_MANY_MESSAGE));
        }
        PendingConnection pending = new PendingConnection(connection, socket, source, System.nanoTime());
        connections.add(pending);
        var unused = connection.acceptedOrClosed.thenRun(() -> connections.remove(pending));
    }

    private static PendingConnection nextToEvict(List<PendingConnection> candidates) {
        return candidates.get(
                indexToEvict(candidates.stream().map(PendingConnection::source).toList()));
    }

    /**
     * Returns the index of the oldest connection from the address with the most connections.
     *
     * @param sources the remote addresses of the connections, oldest first
     */
    static int indexToEvict(List<Optional<InetAddress>> sources) {
        Map<InetAddress, Integer> counts = new HashMap<>();
        sources.forEach(source -> source.ifPresent(address -> counts.merge(address, 1, Integer::sum)));
        List<Integer> countsBySource = sources.stream()
                .map(source -> source.map(counts::get).orElse(0))
                .toList();
        return countsBySource.indexOf(Collections.max(countsBySource));
    }

    /**
     * Closes the connections with the largest TLS handshakes until the total is within the limit. The JDK parses the
     * lists in a handshake into many small objects, so limiting the number of handshakes is not enough to bound memory.
     */
    private void enforceHandshakeByteLimit(MeteredSocket currentSocket) throws IOException {
        List<PendingConnection> largestFirst = new ArrayList<>(connections);
        largestFirst.sort(Comparator.comparingInt(pending -> -pending.socket.handshakeBytes()));
        int total = largestFirst.stream()
                .mapToInt(pending -> pending.socket.handshakeBytes())
                .sum();
        for (int i = 0; total > Limits.MAX_TLS_HANDSHAKE_BYTES; i++) {
            PendingConnection largest = largestFirst.get(i);
            total -= largest.socket.handshakeBytes();
            IOException failure = reportEviction(largest.connection, Cause.TOO_LARGE, TOO_LARGE_MESSAGE);
            if (largest.socket.equals(currentSocket)) {
                // A TLS channel cannot be closed from within its own read
                throw failure;
            }
            largest.connection.fail(failure);
        }
    }

    private IOException reportEviction(Connection connection, Cause cause, String reason) {
        refusalListener.onRefused(cause, reason + ADVICE, connection.remoteName);
        return new IOException("this instance closed the connection because " + reason);
    }
}
