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
 * The connections of a transport whose links are not accepted yet, both incoming and dialed. Their number is bounded, and so is their
 * memory: see {@link Limits}.
 *
 * <p>A new connection replaces an old one, so that idle clients cannot keep an instance out. The address with the most connections loses
 * its oldest one. Dialed connections are closed last, so that this instance can still dial while its port is crowded.
 *
 * <p>Threads: that of the loop.
 */
final class PendingConnections {

    private static final String TOO_MANY =
            "more than " + Limits.PENDING_CONNECTIONS + " connections wait for authentication";
    private static final String TOO_LARGE =
            "unfinished TLS handshakes have sent more than " + Limits.TLS_HANDSHAKE_BYTES + " bytes";
    private static final String ADVICE = ". If this goes on, let only instances reach coordination.peers.port.";

    /** @param source empty if this process has dialed */
    private record Pending(Connection connection, MeteredSocket socket, Optional<InetAddress> source, long since) {}

    /** The oldest is first. The thread that ends a connection removes it. */
    private final List<Pending> all = new CopyOnWriteArrayList<>();

    private final RefusalListener refusals;

    PendingConnections(RefusalListener refusals) {
        this.refusals = refusals;
    }

    /** {@return the socket for TLS to use, and to pass to {@link #add}} */
    MeteredSocket meter(SocketChannel socket) {
        return new MeteredSocket(socket, this::limitHandshakes);
    }

    /** {@return how long the hub must wait before it takes a connection; zero if it need not} A wait is counted as a refusal. */
    Duration waitForRoom() {
        List<Pending> now = List.copyOf(all);
        if (now.size() < Limits.PENDING_CONNECTIONS) {
            return Duration.ZERO;
        }
        Pending next = nextToClose(now);
        Duration left = next.source.isEmpty() ? Limits.GRACE : Limits.GRACE.minusNanos(System.nanoTime() - next.since);
        if (left.compareTo(Duration.ZERO) <= 0) {
            return Duration.ZERO;
        }
        refusals.refused(Cause.TOO_MANY, TOO_MANY + ADVICE, "new connections for a moment");
        return left;
    }

    /**
     * Keeps the connection until it is accepted or closed. Closes another one if there is no room.
     *
     * @param source empty if this process has dialed
     */
    void add(Connection connection, MeteredSocket socket, Optional<InetAddress> source) {
        List<Pending> now = List.copyOf(all);
        if (now.size() >= Limits.PENDING_CONNECTIONS) {
            Connection old = nextToClose(now).connection;
            old.fail(refuse(old, Cause.TOO_MANY, TOO_MANY));
        }
        Pending pending = new Pending(connection, socket, source, System.nanoTime());
        all.add(pending);
        var unused = connection.acceptedOrClosed.thenRun(() -> all.remove(pending));
    }

    private static Pending nextToClose(List<Pending> among) {
        return among.get(indexToClose(among.stream().map(Pending::source).toList()));
    }

    /** @param sources of the connections, the oldest first */
    static int indexToClose(List<Optional<InetAddress>> sources) {
        Map<InetAddress, Integer> counts = new HashMap<>();
        sources.forEach(source -> source.ifPresent(address -> counts.merge(address, 1, Integer::sum)));
        List<Integer> shares = sources.stream()
                .map(source -> source.map(counts::get).orElse(0))
                .toList();
        return shares.indexOf(Collections.max(shares));
    }

    /** Closes the largest handshakes. The JDK parses their lists into many small objects, so their number alone bounds too little. */
    private void limitHandshakes(MeteredSocket reading) throws IOException {
        List<Pending> largestFirst = new ArrayList<>(all);
        largestFirst.sort(Comparator.comparingInt(pending -> -pending.socket.handshakeBytes()));
        int total = largestFirst.stream()
                .mapToInt(pending -> pending.socket.handshakeBytes())
                .sum();
        for (int i = 0; total > Limits.TLS_HANDSHAKE_BYTES; i++) {
            Pending largest = largestFirst.get(i);
            total -= largest.socket.handshakeBytes();
            IOException failure = refuse(largest.connection, Cause.TOO_LARGE, TOO_LARGE);
            if (largest.socket.equals(reading)) {
                // TLS cannot be closed from within its own read
                throw failure;
            }
            largest.connection.fail(failure);
        }
    }

    private IOException refuse(Connection connection, Cause cause, String reason) {
        refusals.refused(cause, reason + ADVICE, connection.remote);
        return new IOException("this instance closed the connection, because " + reason);
    }
}
