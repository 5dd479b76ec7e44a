package io.coordination.process;

import java.io.IOException;
import java.time.Duration;
import java.util.Random;

/**
 * A fault that is injected into one {@link TicketServer}. Its duration is a random multiple of the journal's lease
 * duration.
 */
enum ServerFault {
    KILL(0, 0.5),
    SHORT_PAUSE(0.1, 0.6),
    /** Existing and new connections to the database are closed. */
    RESET(0.1, 2),
    /** No traffic passes, but no connection is closed. The statements arrive after the fault. */
    SILENCE(0.5, 2.5),
    /**
     * Statements arrive, but their responses do not. The connections are then closed, so the outcome of commits is
     * unknown.
     */
    LOST_ANSWERS(0.1, 1.5),
    LONG_PAUSE(1.5, 2.5);

    private final double minLeases;
    private final double maxLeases;

    ServerFault(double minLeases, double maxLeases) {
        this.minLeases = minLeases;
        this.maxLeases = maxLeases;
    }

    Duration randomDuration(Random random) {
        return Duration.ofMillis(Math.round(TicketShop.LEASE.toMillis() * random.nextDouble(minLeases, maxLeases)));
    }

    void begin(TicketServer server) throws IOException, InterruptedException {
        switch (this) {
            case KILL -> server.kill();
            case SHORT_PAUSE, LONG_PAUSE -> server.pause();
            case RESET -> server.databaseProxy.cut();
            case SILENCE -> server.databaseProxy.silence(true, true);
            case LOST_ANSWERS -> server.databaseProxy.silence(false, true);
        }
    }

    void end(TicketServer server) throws IOException, InterruptedException {
        switch (this) {
            case KILL -> server.start();
            case SHORT_PAUSE, LONG_PAUSE -> server.resume();
            case RESET, SILENCE -> server.databaseProxy.heal();
            case LOST_ANSWERS -> {
                server.databaseProxy.cut();
                server.databaseProxy.heal();
            }
        }
    }
}
