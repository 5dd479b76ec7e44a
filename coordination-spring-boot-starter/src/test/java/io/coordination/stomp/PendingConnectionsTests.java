package io.coordination.stomp;

import static io.coordination.stomp.RawSocketClient.UPGRADE;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Cause;
import io.coordination.channel.Frame;
import io.coordination.channel.Greeting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class PendingConnectionsTests {

    private final TestHub hub = TestHub.acceptingAll();
    private final StompTransport dialer =
            new StompTransport(StompTransport.Settings.ofPort(0), (cause, reason, remote) -> {});
    private final List<RawSocketClient> clients = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (RawSocketClient client : clients) {
            client.close();
        }
        dialer.close();
        hub.close();
    }

    private void connect(int count, String input) throws IOException {
        for (int i = 0; i < count; i++) {
            clients.add(new RawSocketClient(hub.transport.port(), input));
        }
    }

    private TestEndpoint dial(StompTransport transport, URI address) {
        TestEndpoint endpoint = TestEndpoint.dialing();
        transport.dial(address, endpoint);
        return endpoint;
    }

    private static void completeHandshake(TestEndpoint endpoint) {
        endpoint.pipe();
        endpoint.send(new Frame.Hello(Greeting.of(Map.of())));
        endpoint.next();
        assertThat(endpoint.next()).isEqualTo(new Frame.Accepted());
    }

    @Test
    void oldestPendingConnectionIsEvictedButLinksSurvive() throws IOException {
        TestEndpoint linked = dial(dialer, hub.address());
        completeHandshake(linked);
        hub.nextEndpoint();
        connect(Limits.MAX_PENDING_CONNECTIONS, UPGRADE);
        Awaitility.await().until(() -> hub.endpoints.size() == Limits.MAX_PENDING_CONNECTIONS);
        assertThat(hub.refusals).isEmpty();

        completeHandshake(dial(dialer, hub.address()));

        assertThat(clients.get(0).readToEnd()).startsWith("HTTP/1.1 101 ");
        assertThat(hub.endpoints.stream()
                        .filter(endpoint -> endpoint.closeReason.isDone())
                        .map(TestEndpoint::closeReason))
                .singleElement()
                .asString()
                .contains("more than 64 connections are waiting for authentication");
        assertThat(hub.refusals).containsOnly(Cause.TOO_MANY);
        linked.send(TestEndpoint.message(1, "tell", "x"));
        assertThat(linked.next()).isEqualTo(new Frame.Acknowledged(1));
    }

    @Test
    void idleAndRefusedConnectionsAreAlsoEvicted() throws IOException {
        connect(Limits.MAX_PENDING_CONNECTIONS, "");
        connect(Limits.MAX_PENDING_CONNECTIONS, "GET / HTTP/1.1\r\n\r\n");

        completeHandshake(dial(dialer, hub.address()));

        assertThat(clients.get(0).readToEnd()).isEmpty();
        assertThat(hub.refusals).contains(Cause.TOO_MANY);
    }

    @Test
    void fiftyConcurrentDialsAreAccepted() {
        Stream.generate(() -> dial(dialer, hub.address()))
                .limit(50)
                .toList()
                .forEach(PendingConnectionsTests::completeHandshake);

        assertThat(hub.refusals).isEmpty();
    }

    @Test
    void dialsToAnUnresponsiveServerAreAlsoBounded() throws IOException {
        try (ServerSocket unresponsiveServer = new ServerSocket(0, 100, InetAddress.getLoopbackAddress())) {
            List<TestEndpoint> endpoints = Stream.generate(() ->
                            dial(hub.transport, URI.create("ws://localhost:" + unresponsiveServer.getLocalPort())))
                    .limit(Limits.MAX_PENDING_CONNECTIONS + 1)
                    .toList();

            Awaitility.await().until(() -> endpoints.stream().anyMatch(endpoint -> endpoint.closeReason.isDone()));
            assertThat(hub.refusals).containsExactly(Cause.TOO_MANY);
        }
    }

    @Test
    void oldestConnectionOfTheBusiestAddressIsClosedFirst() throws IOException {
        Optional<InetAddress> dialed = Optional.empty();
        Optional<InetAddress> firstAddress = Optional.of(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
        Optional<InetAddress> secondAddress = Optional.of(InetAddress.getByAddress(new byte[] {127, 0, 0, 2}));

        assertThat(PendingConnections.indexToEvict(List.of(firstAddress, secondAddress, secondAddress)))
                .isEqualTo(1);
        assertThat(PendingConnections.indexToEvict(List.of(dialed, dialed, secondAddress, firstAddress)))
                .isEqualTo(2);
        assertThat(PendingConnections.indexToEvict(List.of(dialed, dialed))).isZero();
    }

    @Test
    void pingsAndBlankLinesBeforeAcceptanceAreBounded() throws IOException {
        for (String input :
                List.of(RawSocketClient.frame(0x89, "x".repeat(100)), RawSocketClient.message("\n".repeat(100)))) {
            connect(1, UPGRADE + input.repeat(Limits.MAX_TOTAL_BYTES_BEFORE_ACCEPTANCE / 100));

            TestEndpoint endpoint = hub.nextEndpoint();
            assertThat(endpoint.nextViolation().cause()).isEqualTo(Cause.TOO_LARGE);
            assertThat(endpoint.closeReason()).contains("before the link was accepted");
        }
    }

    @Test
    void largestValidHandshakeIsAccepted() throws IOException {
        String send = "SEND\ndestination:/coordination/tls\ncontent-length:8100\n\n" + "x".repeat(8_100) + "\0";
        connect(
                1,
                UPGRADE
                        + RawSocketClient.message("CONNECT\naccept-version:1.2\n\n\0"
                                + "SUBSCRIBE\nid:0\ndestination:/coordination/*\nack:client\n\n\0" + send.repeat(4)
                                + "SEND\ndestination:/coordination/proof\nreceipt:proof\n\n\0"));

        TestEndpoint endpoint = hub.nextEndpoint();
        assertThat(Stream.generate(endpoint::next).limit(6)).endsWith(new Frame.Proof(""));
        assertThat(endpoint.violations).isEmpty();
    }
}
