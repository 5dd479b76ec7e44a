package io.coordination.stomp;

import static io.coordination.stomp.BareClient.UPGRADE;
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
import org.junit.jupiter.api.Test;

class PendingConnectionsTests {

    private final TestHub hub = TestHub.trusting();
    private final StompTransport dialer =
            new StompTransport(StompTransport.Settings.ofPort(0), (cause, reason, remote) -> {});
    private final List<BareClient> clients = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (BareClient client : clients) {
            client.close();
        }
        dialer.close();
        hub.close();
    }

    private void connect(int count, String input) throws IOException {
        for (int i = 0; i < count; i++) {
            clients.add(new BareClient(hub.transport.port(), input));
        }
    }

    private TestEndpoint dial(StompTransport from, URI address) {
        TestEndpoint end = TestEndpoint.dialing();
        from.dial(address, end);
        return end;
    }

    private static void link(TestEndpoint end) {
        end.pipe();
        end.send(new Frame.Hello(Greeting.of(Map.of())));
        end.next();
        assertThat(end.next()).isEqualTo(new Frame.Accepted());
    }

    @Test
    void newConnectionEvictsTheOldestPendingOneNotALink() throws IOException {
        TestEndpoint linked = dial(dialer, hub.address());
        link(linked);
        hub.nextEnd();
        connect(Limits.PENDING_CONNECTIONS, UPGRADE);
        Awaitility.await().until(() -> hub.ends.size() == Limits.PENDING_CONNECTIONS);
        assertThat(hub.refused).isEmpty();

        link(dial(dialer, hub.address()));

        assertThat(clients.get(0).readToEnd()).startsWith("HTTP/1.1 101 ");
        assertThat(hub.ends.stream().filter(end -> end.closeReason.isDone()).map(TestEndpoint::closeReason))
                .singleElement()
                .asString()
                .contains("more than 64 connections are waiting for authentication");
        assertThat(hub.refused).containsOnly(Cause.TOO_MANY);
        linked.send(TestEndpoint.message(1, "tell", "x"));
        assertThat(linked.next()).isEqualTo(new Frame.Acknowledged(1));
    }

    @Test
    void idleAndRefusedConnectionsAreAlsoEvicted() throws IOException {
        connect(Limits.PENDING_CONNECTIONS, "");
        connect(Limits.PENDING_CONNECTIONS, "GET / HTTP/1.1\r\n\r\n");

        link(dial(dialer, hub.address()));

        assertThat(clients.get(0).readToEnd()).isEmpty();
        assertThat(hub.refused).contains(Cause.TOO_MANY);
    }

    @Test
    void fiftyConcurrentDialsAreAccepted() {
        Stream.generate(() -> dial(dialer, hub.address())).limit(50).toList().forEach(PendingConnectionsTests::link);

        assertThat(hub.refused).isEmpty();
    }

    @Test
    void dialsToAnUnresponsiveServerAreAlsoBounded() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 100, InetAddress.getLoopbackAddress())) {
            List<TestEndpoint> ends = Stream.generate(
                            () -> dial(hub.transport, URI.create("ws://localhost:" + silent.getLocalPort())))
                    .limit(Limits.PENDING_CONNECTIONS + 1)
                    .toList();

            Awaitility.await().until(() -> ends.stream().anyMatch(end -> end.closeReason.isDone()));
            assertThat(hub.refused).containsExactly(Cause.TOO_MANY);
        }
    }

    @Test
    void oldestConnectionOfTheBusiestAddressIsClosedFirst() throws IOException {
        Optional<InetAddress> dialed = Optional.empty();
        Optional<InetAddress> firstAddress = Optional.of(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
        Optional<InetAddress> secondAddress = Optional.of(InetAddress.getByAddress(new byte[] {127, 0, 0, 2}));

        assertThat(PendingConnections.indexToClose(List.of(firstAddress, secondAddress, secondAddress)))
                .isEqualTo(1);
        assertThat(PendingConnections.indexToClose(List.of(dialed, dialed, secondAddress, firstAddress)))
                .isEqualTo(2);
        assertThat(PendingConnections.indexToClose(List.of(dialed, dialed))).isZero();
    }

    @Test
    void pingsAndBlankLinesBeforeAcceptanceAreBounded() throws IOException {
        for (String input : List.of(BareClient.frame(0x89, "x".repeat(100)), BareClient.message("\n".repeat(100)))) {
            connect(1, UPGRADE + input.repeat(Limits.TOTAL_BYTES_BEFORE_ACCEPTANCE / 100));

            TestEndpoint end = hub.nextEnd();
            assertThat(end.nextViolation().cause()).isEqualTo(Cause.TOO_LARGE);
            assertThat(end.closeReason()).contains("before the link was accepted");
        }
    }

    @Test
    void largestValidHandshakeIsAccepted() throws IOException {
        String send = "SEND\ndestination:/coordination/tls\ncontent-length:8100\n\n" + "x".repeat(8_100) + "\0";
        connect(
                1,
                UPGRADE
                        + BareClient.message("CONNECT\naccept-version:1.2\n\n\0"
                                + "SUBSCRIBE\nid:0\ndestination:/coordination/*\nack:client\n\n\0" + send.repeat(4)
                                + "SEND\ndestination:/coordination/proof\nreceipt:proof\n\n\0"));

        TestEndpoint end = hub.nextEnd();
        assertThat(Stream.generate(end::next).limit(6)).endsWith(new Frame.Proof(""));
        assertThat(end.violations).isEmpty();
    }
}
