package io.coordination.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Cause;
import io.coordination.channel.Frame;
import io.coordination.stomp.RawWebSocketClient.ReceivedMessage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Verifies that the hub (the server side of a link) meets each server requirement of STOMP 1.2, over a real WebSocket.
 */
@Tag("integration")
class HubConformanceTests {

    private static final String SUBSCRIBE_ALL =
            "SUBSCRIBE\nid:0\ndestination:/coordination/*\nack:client\nreceipt:s\n\n\0";

    private static TestHub hub;

    @BeforeAll
    static void start() {
        hub = TestHub.acceptingAll();
    }

    @AfterAll
    static void stop() {
        hub.close();
    }

    @BeforeEach
    void clearEndpoints() {
        hub.endpoints.clear();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.2", "1.0,1.1,1.2", "1.2,2.0", "1.1, 1.2"})
    void clientAcceptingVersion12IsConnected(String versions) {
        try (RawWebSocketClient client = new RawWebSocketClient(hub.webSocketUri())) {
            ReceivedMessage response = client.send("CONNECT\naccept-version:" + versions + "\nhost:x\n\n\0")
                    .next();
            assertThat(response.command()).isEqualTo("CONNECTED");
            assertThat(response.headers())
                    .containsEntry("version", "1.2")
                    .containsEntry("heart-beat", "0,0")
                    .containsEntry("coordination-node", "hub");
            assertThat(response.text()).isFalse();
        }
    }

    @Test
    void stompCommandConnects() {
        try (RawWebSocketClient client = new RawWebSocketClient(hub.webSocketUri())) {
            assertThat(client.send("STOMP\naccept-version:1.2\nhost:x\n\n\0")
                            .next()
                            .command())
                    .isEqualTo("CONNECTED");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"accept-version:1.1\n", "accept-version:1.0,1.1\n", ""})
    void unsupportedVersionErrorNamesSupportedVersion(String header) {
        try (RawWebSocketClient client = new RawWebSocketClient(hub.webSocketUri())) {
            ReceivedMessage response =
                    client.send("CONNECT\n" + header + "host:x\n\n\0").next();
            assertThat(response.command()).isEqualTo("ERROR");
            assertThat(response.headers()).containsEntry("version", "1.2");
            assertThat(response.headers().get("message")).contains("supports STOMP 1.2");
            assertThat(client.awaitCloseCode()).isEqualTo(1000);
            assertThat(hub.nextEndpoint().nextViolation().cause()).isEqualTo(Cause.VERSION);
        }
    }

    @Test
    void linesMayEndWithCarriageReturns() {
        try (RawWebSocketClient client = new RawWebSocketClient(hub.webSocketUri())) {
            assertThat(client.send("CONNECT\r\naccept-version:1.2\r\nhost:x\r\n\r\n\0\r\n")
                            .next()
                            .command())
                    .isEqualTo("CONNECTED");
        }
    }

    @Test
    void receiptIsSentForEachFrameThatRequestsOne() {
        try (RawWebSocketClient client = RawWebSocketClient.connectAndHandshake(hub.webSocketUri())) {
            assertThat(client.send(SUBSCRIBE_ALL).next())
                    .isEqualTo(new ReceivedMessage("RECEIPT\nreceipt-id:s\n\n\0", false));
            client.send("SEND\ndestination:/coordination/tell\nreceipt:a-1\n\nhello\0");
            assertThat(client.next().headers()).containsEntry("receipt-id", "a-1");
            client.send("ACK\nid:1\nreceipt:a-2\n\n\0");
            assertThat(client.next().headers()).containsEntry("receipt-id", "a-2");
            client.send("UNSUBSCRIBE\nid:0\nreceipt:a-3\n\n\0");
            assertThat(client.next().headers()).containsEntry("receipt-id", "a-3");
            client.send("DISCONNECT\nreceipt:a-4\n\n\0");
            assertThat(client.next().headers()).containsEntry("receipt-id", "a-4");
            assertThat(client.awaitCloseCode()).isEqualTo(1000);
        }
        assertThat(hub.nextEndpoint().closeReason()).isEqualTo("the other end disconnected");
    }

    @Test
    void dataIsAcknowledgedByNumberedReceipt() {
        try (RawWebSocketClient client = RawWebSocketClient.connectAndHandshake(hub.webSocketUri())) {
            client.send("SEND\ndestination:/coordination/tell\ncoordination-number:41\nreceipt:41\n\nhello\0");
            assertThat(client.next().content()).isEqualTo("RECEIPT\nreceipt-id:41\n\n\0");
            TestEndpoint endpoint = hub.nextEndpoint();
            endpoint.next();
            endpoint.next();
            assertThat(endpoint.next()).isEqualTo(TestEndpoint.message(41, "tell", "hello"));
        }
    }

    @Test
    void messagesCarrySubscriptionAndAckHeaders() {
        try (RawWebSocketClient client = RawWebSocketClient.connectAndHandshake(hub.webSocketUri())) {
            client.send(SUBSCRIBE_ALL).next();
            TestEndpoint endpoint = hub.nextEndpoint();
            endpoint.send(
                    TestEndpoint.message(5, "tell", "hello"),
                    TestEndpoint.message(0, "tell", "control"),
                    new Frame.Ping(9));
            String content = client.next().content();
            assertThat(content)
                    .isEqualTo("MESSAGE\ndestination:/coordination/tell\ncoordination-number:5\nsubscription:0\n"
                            + "message-id:1\nack:5\ncontent-length:5\n\nhello\0"
                            + "MESSAGE\ndestination:/coordination/tell\nsubscription:0\nmessage-id:2\nack:2/5\ncontent-length:7\n\ncontrol\0"
                            + "MESSAGE\ndestination:/coordination/ping\ncoordination-stamp:9\nsubscription:0\nmessage-id:3\nack:3/5\n"
                            + "content-length:0\n\n\0");
            endpoint.received.clear();
            client.send("ACK\nid:5\n\n\0");
            assertThat(endpoint.next()).isEqualTo(new Frame.Acknowledged(5));
        }
    }

    @Test
    void specificSubscriptionTakesPrecedenceOverWildcard() {
        try (RawWebSocketClient client = RawWebSocketClient.connectAndHandshake(hub.webSocketUri())) {
            client.send(SUBSCRIBE_ALL).next();
            client.send("SUBSCRIBE\nid:one\ndestination:/coordination/tell\nack:client\nreceipt:t\n\n\0")
                    .next();
            TestEndpoint endpoint = hub.nextEndpoint();
            endpoint.send(TestEndpoint.message(0, "tell", "x"));
            assertThat(client.next().headers()).containsEntry("subscription", "one");
            endpoint.send(TestEndpoint.message(0, "other", "x"));
            assertThat(client.next().headers()).containsEntry("subscription", "0");
        }
    }

    @Test
    void unsubscribedClientSkipsControlFramesButFailsOnData() {
        try (RawWebSocketClient client = RawWebSocketClient.connectAndHandshake(hub.webSocketUri())) {
            TestEndpoint endpoint = hub.nextEndpoint();
            endpoint.send(TestEndpoint.message(0, "tell", "control"));
            endpoint.send(TestEndpoint.message(1, "tell", "data"));
            ReceivedMessage response = client.next();
            assertThat(response.command()).isEqualTo("ERROR");
            assertThat(response.body()).contains("/coordination/tell").contains("Subscribe to /coordination/*");
            assertThat(endpoint.closeReason()).contains("has not subscribed");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SUBSCRIBE\nid:0\ndestination:/coordination/tell\nack:client\n\n\0",
                "SUBSCRIBE\nid:1\ndestination:/coordination/*\nack:client\n\n\0",
                "SUBSCRIBE\nid:1\ndestination:/coordination/tell\nack:auto\n\n\0",
                "SUBSCRIBE\nid:1\ndestination:/coordination/tell\n\n\0",
                "SUBSCRIBE\ndestination:/coordination/tell\nack:client\n\n\0",
                "SUBSCRIBE\nid:1\nack:client\n\n\0",
                "UNSUBSCRIBE\nid:7\n\n\0",
                "UNSUBSCRIBE\n\n\0",
                "ACK\nid:x\n\n\0",
                "ACK\nid:0\n\n\0",
                "ACK\nid:1/x\n\n\0",
                "ACK\n\n\0",
                "NACK\nid:1\n\n\0",
                "BEGIN\ntransaction:t\n\n\0",
                "COMMIT\ntransaction:t\n\n\0",
                "ABORT\ntransaction:t\n\n\0",
                "CONNECT\naccept-version:1.2\nhost:x\n\n\0",
                "CONNECTED\nversion:1.2\n\n\0",
                "RECEIPT\nreceipt-id:1\n\n\0",
                "MESSAGE\ndestination:/coordination/tell\nsubscription:0\nmessage-id:1\n\n\0",
                "ERROR\nmessage:no\n\n\0",
                "SEND\n\nno destination\0",
                "SEND\ndestination:/coordination/tell\ncoordination-number:0\n\n\0",
                "SEND\ndestination:/coordination/tell\ncoordination-number:-1\n\n\0",
                "SEND\ndestination:/coordination/tell\ncoordination-number:many\n\n\0",
                "SEND\ndestination:/coordination/tell\ncoordination-number:1\nreceipt:2\n\n\0",
                "SEND\ndestination:/coordination/proof\nreceipt:again\n\n\0",
                "SEND\ndestination:/coordination/ping\n\n\0",
                "send\ndestination:/coordination/tell\n\n\0",
                "HELLO\n\n\0",
                "SEND\ndestination:/coordination/tell\ncontent-length:3\n\nlonger\0",
                "SEND\ndestination:/coordination/tell\ncontent-length:-3\n\nabc\0",
                "SEND\ndestination:/coordination/tell\ncontent-length:99999999999\n\nabc\0",
                "SEND\ndestination:/coordination/tell\ncontent-type:nonsense\n\nabc\0",
                "SEND\nno colon\n\n\0",
                "SEND\n:no name\n\n\0",
                "SEND\ndestination:/coordination/t\\tx\n\n\0",
                "SEND\ndestination:/coordination/tell\\\n\n\0",
                "SEND\rdestination:/coordination/tell\n\n\0",
                "SUBSCRIBE\nid:1\ndestination:/coordination/tell\nack:client\n\nbody\0",
                "SEND\ndestination:/coordination/tell\0"
            })
    void invalidFrameGetsErrorAndClosesLink(String frame) {
        try (RawWebSocketClient client = RawWebSocketClient.connectAndHandshake(hub.webSocketUri())) {
            client.send(SUBSCRIBE_ALL).next();
            ReceivedMessage response = client.send(frame).next();
            assertThat(response.command()).isEqualTo("ERROR");
            assertThat(response.headers().get("message")).isNotEmpty();
            assertThat(response.body()).isNotEmpty();
            assertThat(client.awaitCloseCode()).isEqualTo(1000);
            TestEndpoint endpoint = hub.nextEndpoint();
            assertThat(endpoint.nextViolation().cause()).isIn(Cause.MALFORMED, Cause.TOO_LARGE);
            endpoint.closeReason();
            assertThat(endpoint.callbacksAfterClose).hasValue(0);
        }
    }

    @Test
    void webSocketPingsAreAnswered() {
        try (RawWebSocketClient client = RawWebSocketClient.connectAndHandshake(hub.webSocketUri())) {
            assertThat(client.ping("there?")).isEqualTo("there?");
        }
    }

    @Test
    void errorIncludesReceiptIdOfFailedFrame() {
        try (RawWebSocketClient client = RawWebSocketClient.connectAndHandshake(hub.webSocketUri())) {
            assertThat(client.send("BEGIN\ntransaction:t\nreceipt:b-1\n\n\0")
                            .next()
                            .headers())
                    .containsEntry("receipt-id", "b-1");
        }
    }

    @Test
    void oversizedReceiptIsNotEchoed() {
        try (RawWebSocketClient client = RawWebSocketClient.connectAndHandshake(hub.webSocketUri())) {
            client.send("BEGIN\ntransaction:t\nreceipt:" + "\\\\".repeat(4_000) + "\n\n\0");
            assertThat(client.next().headers()).doesNotContainKey("receipt-id");
        }
    }

    @Test
    void frameBeforeConnectIsRejected() {
        try (RawWebSocketClient client = new RawWebSocketClient(hub.webSocketUri())) {
            assertThat(client.send(SUBSCRIBE_ALL).next().headers().get("message"))
                    .contains("before CONNECT");
        }
    }

    @Test
    void unknownDestinationIsReportedWithoutClosingLink() {
        try (RawWebSocketClient client = RawWebSocketClient.connectAndHandshake(hub.webSocketUri())) {
            client.send("SEND\ndestination:/topic/prices\n\nx\0SEND\ndestination:/coordination/No\n\nx\0"
                    + "SUBSCRIBE\nid:5\ndestination:/topic/prices\nack:client\n\n\0"
                    + "SEND\ndestination:/coordination/tell\nreceipt:still\n\nx\0");
            assertThat(client.next().headers()).containsEntry("receipt-id", "still");
            TestEndpoint endpoint = hub.nextEndpoint();
            assertThat(List.of(endpoint.nextViolation(), endpoint.nextViolation(), endpoint.nextViolation()))
                    .allSatisfy(violation -> assertThat(violation.cause()).isEqualTo(Cause.DESTINATION));
        }
    }

    @Test
    void subscriptionsAreBounded() {
        try (RawWebSocketClient client = RawWebSocketClient.connectAndHandshake(hub.webSocketUri())) {
            for (int i = 0; i < Limits.MAX_SUBSCRIPTIONS; i++) {
                client.send(
                        "SUBSCRIBE\nid:" + i + "\ndestination:/coordination/d" + i + "\nack:client\nreceipt:r\n\n\0");
                assertThat(client.next().command()).isEqualTo("RECEIPT");
            }
            client.send("SUBSCRIBE\nid:more\ndestination:/coordination/more\nack:client\n\n\0");
            assertThat(client.next().command()).isEqualTo("ERROR");
            assertThat(hub.nextEndpoint().nextViolation().cause()).isEqualTo(Cause.TOO_MANY);
        }
    }

    @Test
    void bodyEndsAtContentLengthOrFirstNul() {
        try (RawWebSocketClient client = RawWebSocketClient.connectAndHandshake(hub.webSocketUri())) {
            TestEndpoint endpoint = hub.nextEndpoint();
            endpoint.next();
            endpoint.next();
            client.send("SEND\ndestination:/coordination/tell\ncontent-length:5\n\na\0b\0\n\0"
                    + "SEND\ndestination:/coordination/tell\n\nab\0\n\n"
                    + "SEND\ndestination:/coordination/tell\ncontent-length:0\n\n\0"
                    + "SEND\ndestination:/coordination/tell\ncontent-length:1\ncontent-length:9\n\nz\0");
            assertThat(endpoint.next()).isEqualTo(TestEndpoint.message(0, "tell", "a\0b\0\n"));
            assertThat(endpoint.next()).isEqualTo(TestEndpoint.message(0, "tell", "ab"));
            assertThat(endpoint.next()).isEqualTo(TestEndpoint.message(0, "tell", ""));
            assertThat(endpoint.next()).isEqualTo(TestEndpoint.message(0, "tell", "z"));
        }
    }

    @Test
    void headerEscapesAreDecoded() {
        try (RawWebSocketClient client = RawWebSocketClient.connectAndHandshake(hub.webSocketUri())) {
            client.send("SEND\ndestination:/coordination/tell\nreceipt:a\\cb\\nc\\\\d\\r\u00fc\n\n\0");
            assertThat(client.next().headers()).containsEntry("receipt-id", "a\\cb\\nc\\\\d\\r\u00fc");
        }
    }

    @Test
    void firstOfRepeatedHeadersIsUsed() {
        try (RawWebSocketClient client = RawWebSocketClient.connectAndHandshake(hub.webSocketUri())) {
            client.send("SEND\ndestination:/coordination/tell\nreceipt:first\nreceipt:second\n\n\0");
            assertThat(client.next().headers()).containsEntry("receipt-id", "first");
        }
    }

    @Test
    void framesSentOneByteAtATimeAreReassembled() {
        try (RawWebSocketClient client = new RawWebSocketClient(hub.webSocketUri())) {
            String frames = "CONNECT\naccept-version:1.2\nhost:x\n\n\0\n"
                    + "SEND\ndestination:/coordination/proof\nreceipt:p\n\n\0";
            for (byte singleByte : frames.getBytes(StandardCharsets.UTF_8)) {
                client.send(new byte[] {singleByte});
            }
            assertThat(client.next().command()).isEqualTo("CONNECTED");
            assertThat(client.next().headers()).containsEntry("receipt-id", "p");
        }
    }

    @Test
    void textClientGetsBinaryMessagesOnlyForFramesWithBody() {
        try (RawWebSocketClient client = new RawWebSocketClient(hub.webSocketUri())) {
            assertThat(client.sendText("CONNECT\naccept-version:1.2\nhost:x\n\n\0")
                            .next()
                            .text())
                    .isTrue();
            client.sendText("SEND\ndestination:/coordination/proof\nreceipt:p\u00e9\n\n\0");
            assertThat(client.next()).isEqualTo(new ReceivedMessage("RECEIPT\nreceipt-id:p\u00e9\n\n\0", true));
            client.sendText(SUBSCRIBE_ALL).next();
            client.sendText("SEND\ndestination:/coordination/echo\n\n\u00fcber\0");
            ReceivedMessage message = client.next();
            assertThat(message.text()).isFalse();
            assertThat(message.body()).isEqualTo("\u00fcber");
            assertThat(client.sendText("SEND\ndestination:/coordination/ping\ncoordination-stamp:3\n\n\0")
                            .next()
                            .headers())
                    .containsEntry("coordination-echo", "3")
                    .containsEntry("coordination-wall-micros", "7");
        }
    }

    @Test
    void heartBeatsAreSentOnRequest() {
        String connect = "CONNECT\naccept-version:1.2\nhost:x\nheart-beat:10,1\n\n\0";
        RecordingListener listener = new RecordingListener(new HubConversation());
        listener.read(connect.getBytes(StandardCharsets.UTF_8));
        assertThat(listener.heartbeatIntervals).containsExactly(Limits.MIN_HEART_BEAT);

        try (RawWebSocketClient client = new RawWebSocketClient(hub.webSocketUri())) {
            assertThat(client.send(connect).next().headers())
                    .as("the interval is raised to the minimum")
                    .containsEntry("heart-beat", Limits.MIN_HEART_BEAT.toMillis() + ",0");

            // Shorten the interval, because the minimum that a client can request is several seconds
            ((StompPipe) hub.nextEndpoint().pipe()).startHeartbeats(Duration.ofMillis(10));
            for (int i = 0; i < 3; i++) {
                assertThat(client.next().content()).isEqualTo("\n");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "1", "1,2,3", "-1,5", "1;2", "99999999999,1"})
    void malformedHeartBeatHeaderIsRejected(String value) {
        try (RawWebSocketClient client = new RawWebSocketClient(hub.webSocketUri())) {
            assertThat(client.send("CONNECT\naccept-version:1.2\nhost:x\nheart-beat:" + value + "\n\n\0")
                            .next()
                            .headers()
                            .get("message"))
                    .contains("heart-beat");
        }
    }
}
