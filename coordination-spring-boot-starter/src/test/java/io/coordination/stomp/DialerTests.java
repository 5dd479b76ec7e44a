package io.coordination.stomp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.channel.Body;
import io.coordination.channel.Destination;
import io.coordination.channel.Frame;
import io.coordination.channel.Greeting;
import io.coordination.channel.LinkException;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a real dialer against a real hub, and against servers that are not hubs. */
class DialerTests {

    private final StompTransport dialer =
            new StompTransport(StompTransport.Settings.ofPort(0), (cause, reason, remote) -> {});

    @AfterEach
    void close() {
        dialer.close();
    }

    private TestEnd dial(URI address) {
        TestEnd end = TestEnd.dialing();
        dialer.dial(address, end);
        return end;
    }

    private TestEnd accepted(TestHub hub) {
        TestEnd end = dial(hub.address());
        end.pipe();
        end.say(new Frame.Hello(Greeting.of(Map.of("node", "a"))));
        assertThat(end.next()).isEqualTo(new Frame.Welcome(TestEnd.HUB, ""));
        assertThat(end.next()).isEqualTo(new Frame.Accepted());
        return end;
    }

    @Test
    void everyKindOfFrameArrivesBothWaysAsItWasAndInOrder() {
        try (TestHub hub = TestHub.trusting()) {
            TestEnd here = accepted(hub);
            TestEnd there = hub.nextEnd();
            there.next();
            there.next();
            Random random = new Random(11);
            List<Frame> up = new ArrayList<>();
            List<Frame> down = new ArrayList<>();
            for (int i = 0; i < 500; i++) {
                up.add(anything(random));
                down.add(anything(random));
                here.say(up.get(i));
                there.say(down.get(i));
            }
            up.forEach(frame -> assertThat(there.next()).isEqualTo(frame));
            down.forEach(frame -> assertThat(nextButAnswers(here)).isEqualTo(frame));
            assertThat(there.complaints).isEmpty();
            assertThat(here.complaints).isEmpty();
        }
    }

    /**
     * The test hub automatically replies to pings and data. Those replies are recognized by their content, and skipped.
     */
    private static Frame nextButAnswers(TestEnd end) {
        while (true) {
            Frame next = end.next();
            boolean answer = next instanceof Frame.Pong pong && pong.wallMicros() == 7
                    || next instanceof Frame.Acknowledged acknowledged && acknowledged.number() < 1_000_000;
            if (!answer) {
                return next;
            }
        }
    }

    private static Frame anything(Random random) {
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
    void aSlowServerOfNamesHoldsUpOnlyTheHostsThatItIsAskedFor() {
        CountDownLatch answers = new CountDownLatch(1);
        SocketLoop loop = new SocketLoop();
        Dialer slow = new Dialer(
                () -> null,
                host -> {
                    if (!host.equals("localhost")) {
                        answers.await();
                        throw new UnknownHostException(host);
                    }
                    return InetAddress.getLoopbackAddress();
                },
                new PendingConnections((cause, reason, remote) -> {}),
                loop);
        try (TestHub hub = TestHub.trusting()) {
            TestEnd away = TestEnd.dialing();
            for (int i = 0; i < 4; i++) {
                slow.dial(URI.create("ws://box-" + i + ":8090"), away);
            }
            TestEnd here = TestEnd.dialing();
            slow.dial(hub.address(), here);

            assertThat(here.pipe().remote()).isEqualTo(hub.door().toString());
            answers.countDown();
            assertThat(away.end()).contains("there is no host named box-");
        } finally {
            slow.close();
            loop.close();
        }
    }

    @Test
    void bothEndsKnowWhereTheOtherIs() {
        try (TestHub hub = TestHub.trusting()) {
            TestEnd here = accepted(hub);
            assertThat(here.pipe().remote()).isEqualTo(hub.door().toString());
            assertThat(hub.nextEnd().pipe().remote()).startsWith("127.0.0.1:");
            assertThat(here.pipe().isMutuallyAuthenticated()).isFalse();
        }
    }

    @Test
    void closingFromEitherSideIsToldToBothOnceAndLast() {
        try (TestHub hub = TestHub.trusting()) {
            TestEnd here = accepted(hub);
            TestEnd there = hub.nextEnd();
            here.pipe().close();
            here.pipe().close();
            assertThat(here.end()).isEqualTo("closed locally");
            assertThat(there.end()).isEqualTo("the other end closed it");

            TestEnd second = accepted(hub);
            TestEnd secondThere = hub.nextEnd();
            secondThere.pipe().close();
            assertThat(secondThere.end()).isEqualTo("closed locally");
            assertThat(second.end()).isEqualTo("the other end closed it");

            assertThat(List.of(here, there, second, secondThere))
                    .allSatisfy(end -> assertThat(end.toldAfterTheEnd).hasValue(0));
        }
    }

    @Test
    void whatWasWrittenBeforeCloseArrives() {
        try (TestHub hub = TestHub.trusting()) {
            TestEnd here = accepted(hub);
            TestEnd there = hub.nextEnd();
            there.next();
            there.next();
            here.pipe().write(List.of(TestEnd.message(0, "d", "last words"), new Frame.Refused("enough")), () -> {});
            here.pipe().close();
            assertThat(there.next()).isEqualTo(TestEnd.message(0, "d", "last words"));
            assertThat(there.next()).isEqualTo(new Frame.Refused("enough"));
            there.end();
        }
    }

    @Test
    void aThreadThatWasInterruptedWritesAllTheSame() {
        try (TestHub hub = TestHub.trusting()) {
            TestEnd here = accepted(hub);
            TestEnd there = hub.nextEnd();
            there.next();
            there.next();
            Thread.currentThread().interrupt();
            here.say(TestEnd.message(0, "d", "from an interrupted thread"));
            assertThat(Thread.interrupted()).isTrue();
            assertThat(there.next()).isEqualTo(TestEnd.message(0, "d", "from an interrupted thread"));
            here.say(TestEnd.message(0, "d", "and after it"));
            assertThat(there.next()).isEqualTo(TestEnd.message(0, "d", "and after it"));
        }
    }

    @Test
    void whatCannotBeSaidClosesThePipeWithTheReasonForBoth() {
        try (TestHub hub = TestHub.trusting()) {
            TestEnd here = accepted(hub);
            here.pipe().write(List.of(new Frame.Accepted()), () -> {});
            assertThat(here.end()).contains("must not send Accepted");
            assertThat(hub.nextEnd().end()).contains("must not send Accepted");
        }
    }

    @Test
    void closingTheTransportClosesAllPipesAndCanBeRepeated() {
        TestHub hub = TestHub.trusting();
        TestEnd here = accepted(hub);
        TestEnd there = hub.nextEnd();
        hub.close();
        hub.close();
        assertThat(there.end.isDone()).isTrue();
        here.end();
        assertThat(dial(hub.door()).end()).contains("nothing is listening at");
    }

    @Test
    void closingTheDialersTransportClosesItsPipes() {
        try (TestHub hub = TestHub.trusting()) {
            TestEnd here = accepted(hub);
            dialer.close();
            assertThat(here.end()).isEqualTo("closed locally");
            assertThat(hub.nextEnd().end()).isEqualTo("the other end closed it");
            assertThat(dial(hub.address()).end()).contains("transport is closed");
        }
    }

    @Test
    void anOwnPathIsKept() {
        try (TestHub hub = TestHub.trusting()) {
            TestEnd end = dial(hub.address().resolve("/elsewhere"));
            assertThat(end.end())
                    .contains("/elsewhere responded with 404: there is no hub at this address")
                    .contains("coordination.peers.port");
            assertThat(Dialer.target(URI.create("ws://h:1"))).hasToString("ws://h:1/coordination");
            assertThat(Dialer.target(URI.create("wss://[::1]:2/"))).hasToString("wss://[::1]:2/coordination");
            assertThat(Dialer.target(URI.create("ws://h:1/x/y"))).hasToString("ws://h:1/x/y");
        }
    }

    @Test
    void unreachableAddressesAreExplained() throws IOException {
        int free;
        try (ServerSocket taken = new ServerSocket(0)) {
            free = taken.getLocalPort();
        }
        assertThat(dial(URI.create("ws://localhost:" + free)).end())
                .contains("nothing is listening at ws://localhost:" + free)
                .contains("check that the instance is running");
        assertThat(dial(URI.create("ws://no-such-host.invalid:7000")).end())
                .contains("there is no host named no-such-host.invalid");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://localhost:1", "localhost:7000", "ws:///x", "ws://under_score:70000000", "x"})
    void whatIsNoAddressIsExplained(String address) {
        assertThat(dial(URI.create(address)).end()).contains("it must have the form ws://host:port");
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
    void whatIsNoHubIsExplained(String statusLine, String words) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            TestEnd end = dial(URI.create("ws://localhost:" + server.getLocalPort()));
            try (Socket socket = server.accept();
                    OutputStream out = socket.getOutputStream()) {
                out.write((statusLine + "\r\nContent-Length: 0\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
                out.flush();
                assertThat(end.end()).contains(words).contains("localhost:" + server.getLocalPort());
                assertThat(end.told).hasValue(1);
            }
        }
    }

    @Test
    void aWebSocketThatSpeaksNoStompIsExplained() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            TestEnd end = dial(URI.create("ws://localhost:" + server.getLocalPort()));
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
                String answer = "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                        + "Sec-WebSocket-Accept: " + Base64.getEncoder().encodeToString(digest) + "\r\n\r\n";
                socket.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
                assertThat(end.end()).contains("is a WebSocket endpoint, but does not support STOMP 1.2");
                assertThat(end.told).hasValue(1);
            }
        }
    }

    @Test
    void aServerThatHangsUpIsExplained() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Thread rude = new Thread(() -> hangUp(server));
            rude.start();
            TestEnd end = dial(URI.create("ws://localhost:" + server.getLocalPort()));
            assertThat(end.end()).contains("did not respond like a hub");
        }
    }

    /** Closes every connection, because the JDK retries. */
    private static void hangUp(ServerSocket server) {
        try {
            while (true) {
                server.accept().close();
            }
        } catch (IOException e) {
            assertThat(server.isClosed()).isTrue();
        }
    }

    @Test
    void aServerThatSaysNothingIsGivenUp() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            TestEnd end = dial(URI.create("ws://localhost:" + server.getLocalPort()));
            try (Socket silent = server.accept()) {
                assertThat(end.end()).contains("did not respond within 5 s");
                silent.setSoTimeout(20_000);
                assertThat(silent.getInputStream().readAllBytes())
                        .as("all data received before the dialer closed the socket")
                        .asString(StandardCharsets.US_ASCII)
                        .startsWith("GET /coordination ");
            }
        }
    }

    @Test
    void aPortIsFreeWhenCloseReturns() {
        int port = FreePort.find();
        for (int i = 0; i < 20; i++) {
            try (StompTransport transport = new StompTransport(
                    new StompTransport.Settings(port, InetAddress.getLoopbackAddress(), null),
                    (cause, reason, remote) -> {})) {
                transport.listen(TestEnd::silent);
            }
        }
    }

    @Test
    void aPortInUseIsExplained() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                StompTransport transport = new StompTransport(
                        new StompTransport.Settings(taken.getLocalPort(), InetAddress.getLoopbackAddress(), null),
                        (cause, reason, remote) -> {})) {
            assertThatThrownBy(() -> transport.listen(TestEnd::silent))
                    .isInstanceOf(LinkException.class)
                    .hasMessageContaining("port " + taken.getLocalPort())
                    .hasMessageContaining("coordination.peers.port");
        }
    }
}
