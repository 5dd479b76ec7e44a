package io.coordination.process;

import static io.coordination.process.Applications.await;

import io.coordination.test.network.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Servers that sell tickets, together with their database, payment service and clients. */
final class TicketShop implements AutoCloseable {

    /** No check requires a lease to stay valid, so the lease may be shorter than a pause of the test machine. */
    static final Duration LEASE = Duration.ofSeconds(2);

    private static final Duration PAYMENTS_TIMEOUT = Duration.ofSeconds(90);

    final List<TicketServer> servers;
    final SalesRecords records;

    private final Applications applications;
    private final Buyers buyers;
    private final int paymentsPort;

    /**
     * Starts the database.
     *
     * @param dataDirectory the data directory of the database
     */
    TicketShop(String name, Class<? extends TicketSales> salesClass, int serverCount, Path dataDirectory)
            throws IOException {
        RestartablePostgres postgres = new RestartablePostgres(dataDirectory);
        // Allocate ports after the database's port, which is not yet bound
        Ports ports = new Ports(postgres.port());
        paymentsPort = ports.next();
        applications = new Applications(name, postgres::start, settings(salesClass, paymentsPort));
        servers = Stream.generate(() -> new TicketServer(applications, ports.next(), postgres.port()))
                .limit(serverCount)
                .toList();
        buyers = new Buyers(servers.stream().map(server -> server.port).toList());
        records = new SalesRecords(applications, buyers);
    }

    /** Starts the processes and clients, and returns once every server is selling. */
    void start(long seed) throws IOException {
        applications.start(PaymentService.class, "payments");
        for (TicketServer server : servers) {
            server.start();
        }
        servers.forEach(server -> await(server.node() + " has started", server::isIdle));
        buyers.start(seed);
        servers.forEach(TicketServer::awaitSales);
    }

    /**
     * Begins the fault while each of the servers has a sale that is charged and has no ticket yet. At a random moment, a
     * server may have nothing to undo.
     *
     * @return the attempt id of that charge for each server
     */
    List<String> beginFault(ServerFault fault, List<TicketServer> affectedServers)
            throws IOException, InterruptedException {
        List<String> charges = new ArrayList<>();
        for (TicketServer server : affectedServers) {
            charges.add(Http.call(paymentsPort, PAYMENTS_TIMEOUT, PaymentService.HOLD_REQUEST, server.node()));
        }
        for (TicketServer server : affectedServers) {
            records.recordFaultStart(fault, server.node());
            fault.begin(server);
            Http.call(paymentsPort, PAYMENTS_TIMEOUT, PaymentService.RELEASE_REQUEST, server.node());
        }
        return charges;
    }

    void endFault(ServerFault fault, TicketServer server) throws IOException, InterruptedException {
        records.recordFaultEnd(server.node());
        fault.end(server);
    }

    /** Stops the clients, and waits until the given servers have responded to all requests. */
    void stopSales(List<TicketServer> runningServers) throws InterruptedException {
        buyers.stop();
        runningServers.forEach(server -> await(server.node() + " has responded to all requests", server::isIdle));
    }

    /** Prints a summary, even after a failure. */
    @Override
    public void close() {
        try (applications;
                buyers) {
            System.out.println("tickets: " + records.summary());
        } finally {
            servers.forEach(server -> server.databaseProxy.close());
        }
    }

    private static List<String> settings(Class<? extends TicketSales> salesClass, int paymentsPort) {
        return List.of(
                "--spring.main.sources=" + salesClass.getName(),
                "--payments.port=" + paymentsPort,
                "--coordination.peers.enabled=false",
                "--coordination.jdbc.initialize-schema=always",
                "--coordination.operations.durable.lease=" + LEASE,
                "--coordination.operations.durable.maximum-retry-backoff=" + LEASE);
    }
}
