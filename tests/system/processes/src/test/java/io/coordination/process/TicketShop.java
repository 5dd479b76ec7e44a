package io.coordination.process;

import static io.coordination.process.Applications.await;

import io.coordination.test.network.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Three servers that sell tickets, with their database, their payment service and their clients. */
final class TicketShop implements AutoCloseable {

    /** No check needs a lease to last, so it may be shorter than a pause of the machine. */
    static final Duration LEASE = Duration.ofSeconds(2);

    private static final int SERVERS = 3;

    final List<TicketServer> servers;
    final SalesRecords records;

    private final Applications applications;
    private final Buyers buyers;

    /** @param data the directory of the database */
    TicketShop(String name, Class<? extends TicketSales> sales, Path data) throws IOException {
        RestartablePostgres postgres = new RestartablePostgres(data);
        // The ports begin after that of the database, which does not listen yet
        Ports ports = new Ports(postgres.port());
        applications = new Applications(name, postgres::start, settings(sales, ports.next()));
        servers = Stream.generate(() -> new TicketServer(applications, ports.next(), postgres.port()))
                .limit(SERVERS)
                .toList();
        buyers = new Buyers(servers.stream().map(server -> server.port).toList());
        records = new SalesRecords(applications, buyers);
    }

    /** Starts processes and clients, and returns when each server sells. */
    void open(long seed) throws IOException {
        applications.start(PaymentService.class, "payments");
        for (TicketServer server : servers) {
            server.start();
        }
        servers.forEach(server -> await(server.node() + " has started", server::isIdle));
        buyers.start(seed);
        servers.forEach(TicketServer::awaitSales);
    }

    void begin(ServerFault fault, TicketServer server) throws IOException, InterruptedException {
        fault.begin(server);
        records.faultBegan(fault, server.node());
    }

    void end(ServerFault fault, TicketServer server) throws IOException, InterruptedException {
        records.faultEnds(server.node());
        fault.end(server);
    }

    /** Stops the clients, and waits until these servers have answered all requests. */
    void stopSales(List<TicketServer> running) throws InterruptedException {
        buyers.stop();
        running.forEach(server -> await(server.node() + " has answered all requests", server::isIdle));
    }

    /** Prints a summary, also after a failure. */
    @Override
    public void close() {
        try (applications;
                buyers) {
            System.out.println("tickets: " + records.summary());
        } finally {
            servers.forEach(server -> server.wire.close());
        }
    }

    private static List<String> settings(Class<? extends TicketSales> sales, int paymentsPort) {
        return List.of(
                "--spring.main.sources=" + sales.getName(),
                "--payments.port=" + paymentsPort,
                "--coordination.peers.enabled=false",
                "--coordination.jdbc.initialize-schema=always",
                "--coordination.operations.concurrency=64",
                "--coordination.operations.durable.lease=" + LEASE,
                "--coordination.operations.durable.maximum-retry-backoff=" + LEASE);
    }
}
