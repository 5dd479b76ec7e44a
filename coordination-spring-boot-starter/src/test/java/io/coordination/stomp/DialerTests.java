package io.coordination.stomp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.channel.Body;
import io.coordination.channel.Destination;
import io.coordination.channel.Frame;
import io.coordination.channel.Greeting;
import io.coordination.channel.LinkException;
import io.coordination.support.server.FreePort;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a real dialer (the client side of a link) against a real hub (the server side), and against servers that are
 * not hubs.
 */
@Tag("integration")
class DialerTests {

    private final StompTransport dialer =
            new StompTransport(StompTransport.Settings.ofPort(0), (cause, reason, remote) -> {});

    @AfterEach
    void close() {
        dialer.close();
    }

    private TestEndpoint dial(URI address) {
        TestEndpoint endpoint = TestEndpoint.dialing();
        dialer.dial(address, endpoint);
        return endpoint;
    }

    private TestEndpoint dialAndHandshake(TestHub hub) {
        TestEndpoint endpoint = dial(hub.address());
        endpoint.pipe();
        endpoint.send(new Frame.Hello(Greeting.of(Map.of("node", "a"))));
        assertThat(endpoint.next()).isEqualTo(new Frame.Welcome(TestEndpoint.HUB_GREETING, ""));
        assertThat(endpoint.next()).isEqualTo(new Frame.Accepted());
        return endpoint;
    }

    @Test
    void allFrameKindsArriveIntactAndInOrderBothWays() {
        try (TestHub hub = TestHub.acceptingAll()) {
            TestEndpoint local = dialAndHandshake(hub);
            TestEndpoint remote = hub.nextEndpoint();
            remote.next();
            remote.next();
            Random random = new Random(11);
            List<Frame> framesToHub = new ArrayList<>();
            List<Frame> framesToDialer = new ArrayList<>();
            for (int i = 0; i < 500; i++) {
                framesToHub.add(randomFrame(random));
                framesToDialer.add(randomFrame(random));
                local.send(framesToHub.get(i));
                remote.send(framesToDialer.get(i));
            }
            framesToHub.forEach(frame -> assertThat(remote.next()).isEqualTo(frame));
            framesToDialer.forEach(
                    frame -> assertThat(nextIgnoringAutoReplies(local)).isEqualTo(frame));
            assertThat(remote.violations).isEmpty();
            assertThat(local.violations).isEmpty();
        }
    }

    /**
     * Returns the next frame, skipping the test hub's automatic replies to pings and data messages. These replies are
     * recognized by their content.
     */
    private static Frame nextIgnoringAutoReplies(TestEndpoint endpoint) {
        while (true) {
            Frame next = endpoint.next();
            boolean isAutoReply = next instanceof Frame.Pong pong && pong.wallMicros() == 7
                    || next instanceof Frame.Acknowledged acknowledged && acknowledged.number() < 1_000_000;
            if (!isAutoReply) {
                return next;
            }
        }
    }

    private static Frame randomFrame(Random random) {
        return switch (random.nextInt(5)) {
            case 0 -> new Frame.Acknowledged(1_000_000 + random.nextInt(1_000));
            case 1 -> new Frame.Ping(random.nextLong());
            case 2 -> new Frame.Pong(random.nextLong(), 8 + random.nextInt(1_000));
            default -> {
                byte[] body = new byte[random.nextInt(random.nextInt(10) == 0 ? Body.LONGEST + 1 : 300)];
                random.nextBytes(body);
                yield new Frame.Message(
                        random.nextBoolean() ? 0 : 1 + random.nextInt(999_998), new Destination("d"), Body.of(body));
            }
        };
    }

    @Test
    void slowDnsLookupDoesNotDelayOtherHosts() {
        CountDownLatch dnsResponds = new CountDownLatch(1);
        SocketLoop loop = new SocketLoop();
        Dialer slowDialer = new Dialer(
                () -> null,
                host -> {
                    if (!host.equals("localhost")) {
                        dnsResponds.await();
                        throw new UnknownHostException(host);
                    }
                    return InetAddress.getLoopbackAddress();
                },
                new PendingConnections((cause, reason, remote) -> {}),
                loop);
        try (TestHub hub = TestHub.acceptingAll()) {
            TestEndpoint unresolved = TestEndpoint.dialing();
            for (int i = 0; i < 4; i++) {
                slowDialer.dial(URI.create("ws://box-" + i + ":8090"), unresolved);
            }
            TestEndpoint local = TestEndpoint.dialing();
            slowDialer.dial(hub.address(), local);

            assertThat(local.pipe().remote()).isEqualTo(hub.webSocketUri().toString());
            dnsResponds.countDown();
            assertThat(unresolved.closeReason()).contains("there is no host named box-");
        } finally {
            slowDialer.close();
            loop.close();
        }
    }

    @Test
    void bothEndsKnowTheRemoteAddress() {
        try (TestHub hub = TestHub.acceptingAll()) {
            TestEndpoint local = dialAndHandshake(hub);
            assertThat(local.pipe().remote()).isEqualTo(hub.webSocketUri().toString());
            assertThat(hub.nextEndpoint().pipe().remote()).startsWith("127.0.0.1:");
            assertThat(local.pipe().isMutuallyAuthenticated()).isFalse();
        }
    }

    @Test
    void closeIsReportedOnceToBothEnds() {
        try (TestHub hub = TestHub.acceptingAll()) {
            TestEndpoint local = dialAndHandshake(hub);
            TestEndpoint remote = hub.nextEndpoint();
            local.pipe().close();
            local.pipe().close();
            assertThat(local.closeReason()).isEqualTo("closed locally");
            assertThat(remote.closeReason()).isEqualTo("the other end closed it");

            TestEndpoint second = dialAndHandshake(hub);
            TestEndpoint secondRemote = hub.nextEndpoint();
            secondRemote.pipe().close();
            assertThat(secondRemote.closeReason()).isEqualTo("closed locally");
            assertThat(second.closeReason()).isEqualTo("the other end closed it");

            assertThat(List.of(local, remote, second, secondRemote))
                    .allSatisfy(
                            endpoint -> assertThat(endpoint.callbacksAfterClose).hasValue(0));
        }
    }

    @Test
    void framesWrittenBeforeCloseArrive() {
        try (TestHub hub = TestHub.acceptingAll()) {
            TestEndpoint local = dialAndHandshake(hub);
            TestEndpoint remote = hub.nextEndpoint();
            remote.next();
            remote.next();
            local.pipe()
                    .write(
                            List.of(TestEndpoint.message(0, "d", "final message"), new Frame.Refused("enough")),
                            () -> {});
            local.pipe().close();
            assertThat(remote.next()).isEqualTo(TestEndpoint.message(0, "d", "final message"));
            assertThat(remote.next()).isEqualTo(new Frame.Refused("enough"));
            remote.closeReason();
        }
    }

    @Test
    void interruptedThreadCanStillWrite() {
        try (TestHub hub = TestHub.acceptingAll()) {
            TestEndpoint local = dialAndHandshake(hub);
            TestEndpoint remote = hub.nextEndpoint();
            remote.next();
            remote.next();
            Thread.currentThread().interrupt();
            local.send(TestEndpoint.message(0, "d", "from an interrupted thread"));
            assertThat(Thread.interrupted()).isTrue();
            assertThat(remote.next()).isEqualTo(TestEndpoint.message(0, "d", "from an interrupted thread"));
            local.send(TestEndpoint.message(0, "d", "and after it"));
            assertThat(remote.next()).isEqualTo(TestEndpoint.message(0, "d", "and after it"));
        }
    }

    @Test
    void invalidFrameClosesPipeWithReasonAtBothEnds() {
        try (TestHub hub = TestHub.acceptingAll()) {
            TestEndpoint local = dialAndHandshake(hub);
            local.pipe().write(List.of(new Frame.Accepted()), () -> {});
            assertThat(local.closeReason()).contains("must not send Accepted");
            assertThat(hub.nextEndpoint().closeReason()).contains("must not send Accepted");
        }
    }

    @Test
    void closingTransportClosesAllPipesAndIsIdempotent() {
        TestHub hub = TestHub.acceptingAll();
        TestEndpoint local = dialAndHandshake(hub);
        TestEndpoint remote = hub.nextEndpoint();
        hub.close();
        hub.close();
        assertThat(remote.closeReason.isDone()).isTrue();
        local.closeReason();
        assertThat(dial(hub.webSocketUri()).closeReason()).contains("nothing is listening at");
    }

    @Test
    void closingDialerTransportClosesItsPipes() {
        try (TestHub hub = TestHub.acceptingAll()) {
            TestEndpoint local = dialAndHandshake(hub);
            dialer.close();
            assertThat(local.closeReason()).isEqualTo("closed locally");
            assertThat(hub.nextEndpoint().closeReason()).isEqualTo("the other end closed it");
            assertThat(dial(hub.address()).closeReason()).contains("transport is closed");
        }
    }

    @Test
    void customPathIsPreserved() {
        try (TestHub hub = TestHub.acceptingAll()) {
            TestEndpoint endpoint = dial(hub.address().resolve("/elsewhere"));
            assertThat(endpoint.closeReason())
                    .contains("/elsewhere responded with 404: there is no hub at this address")
                    .contains("coordination.peers.port");
            assertThat(Dialer.target(URI.create("ws://h:1"))).hasToString("ws://h:1/coordination");
            assertThat(Dialer.target(URI.create("wss://[::1]:2/"))).hasToString("wss://[::1]:2/coordination");
            assertThat(Dialer.target(URI.create("ws://h:1/x/y"))).hasToString("ws://h:1/x/y");
        }
    }

    @Test
    void unreachableAddressesAreExplained() throws IOException {
        int freePort;
        try (ServerSocket serverSocket = new ServerSocket(0)) {
            freePort = serverSocket.getLocalPort();
        }
        assertThat(dial(URI.create("ws://localhost:" + freePort)).closeReason())
                .contains("nothing is listening at localhost:" + freePort)
                .contains("the instance has stopped");
        assertThat(dial(URI.create("ws://no-such-host.invalid:7000")).closeReason())
                .contains("there is no host named no-such-host.invalid");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://localhost:1", "localhost:7000", "ws:///x", "ws://under_score:70000000", "x"})
    void invalidAddressIsExplained(String address) {
        assertThat(dial(URI.create(address)).closeReason()).contains("it must have the form ws://host:port");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HTTP/1.1 401 No                     | requires credentials
            HTTP/1.1 403 No                     | requires credentials
            HTTP/1.1 404 No                     | there is no hub at this address
            HTTP/1.1 503 No                     | reached its maximum number of links
            HTTP/1.1 200 OK                     | responded with 200 instead of a WebSocket
            HTTP/1.1 302 Away                   | responded with 302 instead of a WebSocket
            SSH-2.0-OpenSSH_9.2                 | did not respond like a hub
            """)
    void responseFromNonHubIsExplained(String statusLine, String expectedMessage) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            TestEndpoint endpoint = dial(URI.create("ws://localhost:" + server.getLocalPort()));
            try (Socket socket = server.accept();
                    OutputStream out = socket.getOutputStream()) {
                out.write((statusLine + "\r\nContent-Length: 0\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
                out.flush();
                assertThat(endpoint.closeReason())
                        .contains(expectedMessage)
                        .contains("localhost:" + server.getLocalPort());
                assertThat(endpoint.callbackCount).hasValue(1);
            }
        }
    }

    @Test
    void webSocketWithoutStompIsExplained() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            TestEndpoint endpoint = dial(URI.create("ws://localhost:" + server.getLocalPort()));
            try (Socket socket = server.accept()) {
                BufferedReader in =
                        new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
                String key = in.lines()
                        .filter(line -> line.startsWith("Sec-WebSocket-Key: "))
                        .findFirst()
                        .orElseThrow()
                        .substring("Sec-WebSocket-Key: ".length());
                byte[] digest = MessageDigest.getInstance("SHA-1")
                        .digest((key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").getBytes(StandardCharsets.US_ASCII));
                String response = "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                        + "Sec-WebSocket-Accept: " + Base64.getEncoder().encodeToString(digest) + "\r\n\r\n";
                socket.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
                assertThat(endpoint.closeReason()).contains("is a WebSocket endpoint, but does not support STOMP 1.2");
                assertThat(endpoint.callbackCount).hasValue(1);
            }
        }
    }

    @Test
    void serverThatClosesTheConnectionIsExplained() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Thread closer = new Thread(() -> closeAllConnections(server));
            closer.start();
            TestEndpoint endpoint = dial(URI.create("ws://localhost:" + server.getLocalPort()));
            assertThat(endpoint.closeReason()).contains("did not respond like a hub");
        }
    }

    /** Closes every incoming connection, not just the first, because the client may retry. */
    private static void closeAllConnections(ServerSocket server) {
        try {
            while (true) {
                server.accept().close();
            }
        } catch (IOException e) {
            assertThat(server.isClosed()).isTrue();
        }
    }

    @Test
    @Tag("system")
    void unresponsiveServerTimesOut() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            TestEndpoint endpoint = dial(URI.create("ws://localhost:" + server.getLocalPort()));
            try (Socket unresponsiveSocket = server.accept()) {
                assertThat(endpoint.closeReason()).contains("did not respond within 5 s");
                unresponsiveSocket.setSoTimeout(20_000);
                assertThat(unresponsiveSocket.getInputStream().readAllBytes())
                        .as("all data received before the dialer closed the socket")
                        .asString(StandardCharsets.US_ASCII)
                        .startsWith("GET /coordination ");
            }
        }
    }

    @Test
    void portIsFreeWhenCloseReturns() {
        int port = FreePort.find();
        for (int i = 0; i < 20; i++) {
            try (StompTransport transport = new StompTransport(
                    new StompTransport.Settings(port, InetAddress.getLoopbackAddress(), null),
                    (cause, reason, remote) -> {})) {
                transport.listen(TestEndpoint::silent);
            }
        }
    }

    @Test
    void portInUseIsExplained() throws IOException {
        try (ServerSocket serverSocket = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                StompTransport transport = new StompTransport(
                        new StompTransport.Settings(
                                serverSocket.getLocalPort(), InetAddress.getLoopbackAddress(), null),
                        (cause, reason, remote) -> {})) {
            assertThatThrownBy(() -> transport.listen(TestEndpoint::silent))
                    .isInstanceOf(LinkException.class)
                    .hasMessageContaining("port " + serverSocket.getLocalPort())
                    .hasMessageContaining("coordination.peers.port");
        }
    }
}
