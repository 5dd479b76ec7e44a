package io.coordination.stomp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.channel.Cause;
import io.coordination.channel.Frame;
import io.coordination.channel.Greeting;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/**
 * Tests the invalid input that a hub (the WebSocket server that accepts links) may receive on an open port. The hub
 * must refuse and count it, log no stack traces, and keep serving other clients.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class BadInputTests {

    private final TestHub hub = TestHub.acceptingAll();
    private final StompTransport dialer =
            new StompTransport(StompTransport.Settings.ofPort(0), (cause, reason, remote) -> {});

    @AfterEach
    void assertHubStillServesAndLoggedNoStackTrace(CapturedOutput output) {
        hub.endpoints.clear();
        TestEndpoint validClient = TestEndpoint.dialing();
        dialer.dial(hub.address(), validClient);
        validClient.pipe();
        validClient.send(new Frame.Hello(Greeting.of(Map.of())));
        validClient.next();
        assertThat(validClient.next()).isEqualTo(new Frame.Accepted());
        validClient.send(TestEndpoint.message(1, "echo", "x"));
        assertThat(validClient.next()).isEqualTo(new Frame.Acknowledged(1));
        dialer.close();
        hub.close();
        // An earlier test's repeated failures are counted in a line that may appear ten seconds later
        assertThat(output.getAll().replaceAll(".* more with the same cause.*", ""))
                .doesNotContain("\tat io.coordination")
                .doesNotContain("\tat org.springframework")
                .doesNotContain("SEVERE")
                .doesNotContain("ERROR");
    }

    private static HttpResponse<String> get(URI address, String... headers) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(address);
        if (headers.length > 0) {
            request.headers(headers);
        }
        return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private URI httpUri(String path) {
        return URI.create("http://localhost:" + hub.transport.port() + path);
    }

    @Test
    void otherPathsReturnEmptyResponseWithoutServerName() throws Exception {
        for (String path : List.of("/", "/coordination/", "/coordination/x", "/index.html", "/COORDINATION")) {
            HttpResponse<String> response = get(httpUri(path));
            assertThat(response.statusCode()).as(path).isEqualTo(404);
            assertThat(response.body()).as(path).isEmpty();
            assertThat(response.headers().map()).as(path).doesNotContainKeys("server", "x-powered-by", "set-cookie");
        }
        assertThat(get(httpUri("/coordination")).statusCode()).isEqualTo(426);
        assertThat(get(httpUri("/coordination")).body()).isEmpty();
    }

    @Test
    void malformedHttpResponseDoesNotRevealServer() throws Exception {
        for (String request : List.of(
                "GARBAGE\r\n\r\n",
                "GET /%2e%2e/x HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n",
                "GET /a b HTTP/1.1\r\nHost: x\r\n\r\n",
                "GET / HTTP/1.1\r\n\r\n")) {
            try (Socket socket = new Socket("localhost", hub.transport.port())) {
                socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
                String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
                assertThat(response)
                        .containsPattern("^HTTP/1.1 40[04] ")
                        .doesNotContainIgnoringCase("tomcat")
                        .doesNotContain("<html");
            }
        }
    }

    @Test
    void browsersAreRefusedAndCounted() {
        assertThatThrownBy(() -> HttpClient.newHttpClient()
                        .newWebSocketBuilder()
                        .header("Origin", "http://localhost")
                        .subprotocols("v12.stomp")
                        .buildAsync(hub.webSocketUri(), new WebSocket.Listener() {})
                        .join())
                .isInstanceOf(CompletionException.class)
                .cause()
                .isInstanceOfSatisfying(
                        WebSocketHandshakeException.class,
                        e -> assertThat(e.getResponse().statusCode()).isEqualTo(403));
        assertThat(hub.refusals).containsExactly(Cause.ORIGIN);
        assertThat(hub.endpoints).isEmpty();
    }

    private void assertRefusedBeforeAcceptance(String frames, Cause cause) {
        try (RawWebSocketClient client = new RawWebSocketClient(hub.webSocketUri())) {
            client.send(frames);
            String response = client.next().content();
            while (!response.contains("ERROR\n")) {
                response = client.next().content();
            }
            TestEndpoint endpoint = hub.nextEndpoint();
            assertThat(endpoint.nextViolation().cause()).isEqualTo(cause);
            endpoint.closeReason();
        }
    }

    private static final String CONNECT = "CONNECT\naccept-version:1.2\nhost:x\n\n\0";

    @Test
    void inputIsStrictlyLimitedBeforeAcceptance() {
        assertRefusedBeforeAcceptance(
                "CONNECT\naccept-version:1.2\nx:" + "y".repeat(9_000) + "\n\n\0", Cause.TOO_LARGE);
        assertRefusedBeforeAcceptance(
                CONNECT + "SEND\ndestination:/coordination/x\n\n" + "y".repeat(9_000), Cause.TOO_LARGE);
        assertRefusedBeforeAcceptance(
                CONNECT + "SEND\ndestination:/coordination/x\ncontent-length:8200\n\n", Cause.TOO_LARGE);
        assertRefusedBeforeAcceptance("CONNECT\n" + "a:b\n".repeat(41) + "\n\0", Cause.TOO_MANY);
        assertRefusedBeforeAcceptance(CONNECT + "SEND\ndestination:/coordination/x\n\n\0".repeat(8), Cause.TOO_MANY);
        assertRefusedBeforeAcceptance("y".repeat(9_000), Cause.TOO_LARGE);
    }

    @Test
    void inputIsLimitedAfterAcceptance() {
        for (String frame : List.of(
                "SEND\ndestination:/coordination/x\ncontent-length:" + (Limits.MAX_BODY_BYTES + 1) + "\n\n",
                "SEND\ndestination:/coordination/x\n\n" + "y".repeat(Limits.MAX_BODY_BYTES + 1),
                "SEND\nx:" + "y".repeat(Limits.MAX_HEAD_BYTES))) {
            try (RawWebSocketClient client = RawWebSocketClient.connectAndHandshake(hub.webSocketUri())) {
                client.send(frame);
                assertThat(client.next().command()).isEqualTo("ERROR");
                assertThat(hub.nextEndpoint().nextViolation().cause()).isEqualTo(Cause.TOO_LARGE);
            }
        }
    }

    @Test
    void truncatedFrameClosesPipeWithoutViolation() {
        try (RawWebSocketClient client = RawWebSocketClient.connectAndHandshake(hub.webSocketUri())) {
            client.send("SEND\ndestination:/coordination/x\ncontent-length:100\n\nhalf");
        }
        TestEndpoint endpoint = hub.nextEndpoint();
        assertThat(endpoint.closeReason()).startsWith("the connection broke");
        assertThat(endpoint.violations).isEmpty();
    }

    @Test
    void garbageAfterUpgradeClosesPipe() throws Exception {
        Random random = new Random(3);
        for (int i = 0; i < 30; i++) {
            try (Socket socket = NonReadingClient.openUpgradedSocket(hub.transport.port(), "")) {
                byte[] garbage = new byte[300];
                random.nextBytes(garbage);
                OutputStream out = socket.getOutputStream();
                out.write(garbage);
                out.flush();
                assertThat(hub.nextEndpoint().closeReason())
                        .startsWith("the other end violated the WebSocket protocol");
            }
        }
    }

    @Test
    void compressionIsNotNegotiated() throws Exception {
        NonReadingClient.openUpgradedSocket(hub.transport.port(), "Sec-WebSocket-Extensions: permessage-deflate\r\n")
                .close();
    }

    @Test
    void hubLimitsPipesAndReusesSlotOfClosedPipe() throws Exception {
        List<RawWebSocketClient> clients = new ArrayList<>();
        for (int i = 0; i < Limits.MAX_LINKS; i++) {
            clients.add(RawWebSocketClient.connectAndHandshake(hub.webSocketUri()));
        }
        assertHubIsFull();

        TestEndpoint closedEndpoint = hub.nextEndpoint();
        clients.remove(0).close();
        closedEndpoint.closeReason();
        closedEndpoint.send(new Frame.Accepted());

        Awaitility.await()
                .ignoreExceptions()
                .until(() -> clients.add(RawWebSocketClient.connectAndHandshake(hub.webSocketUri())));
        assertHubIsFull();
        clients.forEach(RawWebSocketClient::close);
    }

    private void assertHubIsFull() {
        assertThatThrownBy(() -> new RawWebSocketClient(hub.webSocketUri()))
                .cause()
                .isInstanceOfSatisfying(
                        WebSocketHandshakeException.class,
                        e -> assertThat(e.getResponse().statusCode()).isEqualTo(503));
    }

    @Test
    @Tag("system")
    void clientThatReadsNoReceiptsIsDisconnected() throws Exception {
        try (NonReadingClient client = new NonReadingClient(hub.transport.port())) {
            String frames = ("SEND\ndestination:/coordination/x\nreceipt:" + "r".repeat(120) + "\n\n\0").repeat(300);
            TestEndpoint endpoint = hub.nextEndpoint();
            while (endpoint.violations.isEmpty()) {
                client.send(frames);
            }
            assertThat(endpoint.nextViolation().cause()).isEqualTo(Cause.TOO_MANY);
            endpoint.closeReason();
        }
    }
}
