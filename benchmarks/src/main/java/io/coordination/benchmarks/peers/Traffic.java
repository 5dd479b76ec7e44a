package io.coordination.benchmarks.peers;

import io.coordination.benchmarks.peers.Locks.Client;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Measures the traffic between three voters, summed over all links and both directions. */
final class Traffic {

    private static final double NANOS_PER_MINUTE = 60e9;

    /**
     * The amount of traffic.
     *
     * @param frames the number of STOMP frames
     * @param messages the number of WebSocket messages
     * @param bytes the number of bytes sent over TCP
     */
    record Totals(double frames, double messages, double bytes) {

        Totals minus(Totals other) {
            return new Totals(frames - other.frames, messages - other.messages, bytes - other.bytes);
        }

        Totals times(double factor) {
            return new Totals(frames * factor, messages * factor, bytes * factor);
        }
    }

    private final CountingTransport.Counts counts = new CountingTransport.Counts();
    private final AtomicLong bytes = new AtomicLong();
    private final Duration idleDuration;

    /**
     * Creates the measurement.
     *
     * @param idleDuration the duration of the idle phase; each load phase lasts a tenth of it
     */
    Traffic(Duration idleDuration) {
        this.idleDuration = idleDuration;
    }

    /**
     * Returns the traffic for one idle minute, for one acquisition and release by a single client, and for one
     * acquisition and release while eight clients contend for the same name.
     */
    List<Totals> measure() throws Exception {
        Voters voters =
                new Voters(inner -> new CountingTransport(inner, counts), port -> CountingRelay.startFor(port, bytes));
        try {
            TimeUnit.SECONDS.sleep(1);
            long start = System.nanoTime();
            Totals before = snapshot();
            TimeUnit.NANOSECONDS.sleep(idleDuration.toNanos());
            Totals idle = snapshot().minus(before).times(NANOS_PER_MINUTE / (System.nanoTime() - start));
            return List.of(idle, measurePerOperation(voters, 1, idle), measurePerOperation(voters, 8, idle));
        } finally {
            voters.close();
        }
    }

    private Totals measurePerOperation(Voters voters, int clientCount, Totals idle) throws Exception {
        List<Client> clients = new ArrayList<>();
        for (int i = 0; i < clientCount; i++) {
            clients.add(voters.client(i % Locks.INSTANCES));
        }
        Load load = new Load(clients, 1);
        load.run(Duration.ofMillis(200));
        long start = System.nanoTime();
        Totals before = snapshot();
        Trial trial = load.run(idleDuration.dividedBy(10));
        double minutes = (System.nanoTime() - start) / NANOS_PER_MINUTE;
        Totals net = snapshot().minus(before).minus(idle.times(minutes));
        return net.times(1 / (trial.perSecond() * minutes * 60));
    }

    private Totals snapshot() throws IOException {
        return new Totals(counts.frames.get(), counts.messages.get(), bytes.get());
    }
}
