package io.coordination.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.test.network.Wire;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;

/**
 * Manages one {@link TicketInstance} process, its port, and its TCP proxy to the database. Each restarted process gets
 * a new node id.
 */
final class TicketServer {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int POOL_SIZE = 10;
    private static final int MIN_NEW_TICKETS = 5;

    final int port;
    final Wire databaseProxy;

    private final Applications applications;
    private volatile String node = "none";

    TicketServer(Applications applications, int port, int databasePort) {
        this.applications = applications;
        this.port = port;
        this.databaseProxy = new Wire(0, databasePort);
    }

    String node() {
        return node;
    }

    void start() throws IOException {
        node = "node-" + UUID.randomUUID().toString().substring(0, 8);
        String url = "jdbc:postgresql://localhost:" + databaseProxy.port() + "/postgres?user=postgres&socketFactory="
                + DelayedSockets.class.getName();
        applications.start(
                TicketInstance.class,
                node,
                Map.of(
                        "tickets.port", port,
                        "spring.datasource.url", url,
                        "spring.datasource.hikari.maximum-pool-size", POOL_SIZE));
    }

    void kill() throws InterruptedException {
        applications.kill(node);
    }

    void pause() throws IOException, InterruptedException {
        applications.signal(node, "STOP");
    }

    void resume() throws IOException, InterruptedException {
        applications.signal(node, "CONT");
    }

    void awaitSales() {
        applications.awaitRows("ticket", MIN_NEW_TICKETS, node);
    }

    /** Returns whether the process responds and has no purchase in progress. */
    boolean isIdle() throws InterruptedException {
        assertThat(applications.isAlive(node)).as("%s is alive", node).isTrue();
        try {
            return Http.call(port, TIMEOUT, TicketInstance.RUNNING_COUNT_REQUEST)
                    .equals("0");
        } catch (UncheckedIOException notStartedYet) {
            return false;
        }
    }
}
