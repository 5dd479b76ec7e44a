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

    private static final String TOO_MANY =
            "more than " + Limits.PENDING_CONNECTIONS + " connections are waiting for authentication";
    private static final String TOO_LARGE =
            "unfinished TLS handshakes have sent more than " + Limits.TLS_HANDSHAKE_BYTES + " bytes";
    private static final String ADVICE =
            ". If this continues, restrict access to coordination.peers.port to the instances.";

    /** @param source the remote address, or empty for an outgoing connection */
    private record Pending(Connection connection, MeteredSocket socket, Optional<InetAddress> source, long since) {}

    /**
     * The pending connections, oldest first. An entry is removed by the thread that closes its connection or accepts
     * its link.
     */
    private final List<Pending> connections = new CopyOnWriteArrayList<>();

    private final RefusalListener refusals;

    PendingConnections(RefusalListener refusals) {
        this.refusals = refusals;
    }

    /** {@return the socket that TLS should use and that must be passed to {@link #add}} */
    MeteredSocket meter(SocketChannel socket) {
        return new MeteredSocket(socket, this::limitHandshakes);
    }

    /**
     * {@return how long the server must wait before accepting a connection, or zero} A nonzero wait is reported as a
     * refusal.
     */
    Duration timeUntilCapacity() {
        List<Pending> snapshot = List.copyOf(connections);
        if (snapshot.size() < Limits.PENDING_CONNECTIONS) {
            return Duration.ZERO;
        }
        Pending next = nextToClose(snapshot);
        Duration remaining =
                next.source.isEmpty() ? Limits.GRACE : Limits.GRACE.minusNanos(System.nanoTime() - next.since);
        if (remaining.compareTo(Duration.ZERO) <= 0) {
            return Duration.ZERO;
        }
        refusals.refused(Cause.TOO_MANY, TOO_MANY + ADVICE, "new connections temporarily");
        return remaining;
    }

    /**
     * Tracks the connection until it is accepted or closed. Evicts another connection if the limit has been reached.
     *
     * @param source the remote address, or empty for an outgoing connection
     */
    void add(Connection connection, MeteredSocket socket, Optional<InetAddress> source) {
        List<Pending> snapshot = List.copyOf(connections);
        if (snapshot.size() >= Limits.PENDING_CONNECTIONS) {
            Connection evicted = nextToClose(snapshot).connection;
            evicted.fail(refuse(evicted, Cause.TOO_MANY, TOO_MANY));
        }
        Pending pending = new Pending(connection, socket, source, System.nanoTime());
        connections.add(pending);
        var unused = connection.acceptedOrClosed.thenRun(() -> connections.remove(pending));
    }

    private static Pending nextToClose(List<Pending> candidates) {
        return candidates.get(
                indexToClose(candidates.stream().map(Pending::source).toList()));
    }

    /**
     * Returns the index of the oldest connection from the address with the most connections.
     *
     * @param sources the remote addresses of the connections, oldest first
     */
    static int indexToClose(List<Optional<InetAddress>> sources) {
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
    private void limitHandshakes(MeteredSocket currentSocket) throws IOException {
        List<Pending> largestFirst = new ArrayList<>(connections);
        largestFirst.sort(Comparator.comparingInt(pending -> -pending.socket.handshakeBytes()));
        int total = largestFirst.stream()
                .mapToInt(pending -> pending.socket.handshakeBytes())
                .sum();
        for (int i = 0; total > Limits.TLS_HANDSHAKE_BYTES; i++) {
            Pending largest = largestFirst.get(i);
            total -= largest.socket.handshakeBytes();
            IOException failure = refuse(largest.connection, Cause.TOO_LARGE, TOO_LARGE);
            if (largest.socket.equals(currentSocket)) {
                // A TLS channel cannot be closed from within its own read
                throw failure;
            }
            largest.connection.fail(failure);
        }
    }

    private IOException refuse(Connection connection, Cause cause, String reason) {
        refusals.refused(cause, reason + ADVICE, connection.remote);
        return new IOException("this instance closed the connection because " + reason);
    }
}
