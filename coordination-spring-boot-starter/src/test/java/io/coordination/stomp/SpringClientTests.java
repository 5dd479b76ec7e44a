package io.coordination.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Cause;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.messaging.converter.SimpleMessageConverter;
import org.springframework.messaging.simp.stomp.ConnectionLostException;
import org.springframework.messaging.simp.stomp.StompFrameHandler;
import org.springframework.messaging.simp.stomp.StompHeaders;
import org.springframework.messaging.simp.stomp.StompSession;
import org.springframework.messaging.simp.stomp.StompSessionHandlerAdapter;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.web.socket.WebSocketHttpHeaders;
import org.springframework.web.socket.client.standard.StandardWebSocketClient;
import org.springframework.web.socket.messaging.WebSocketStompClient;

/**
 * Tests the {@link Hub}, the WebSocket server for links, with Spring's standard STOMP client, which is unaware of the
 * link protocol.
 */
@Tag("integration")
class SpringClientTests {

    private record ReceivedFrame(StompHeaders headers, String body) {}

    /** Collects all frames. A frame without a destination is an ERROR frame. */
    private static final class Handler extends StompSessionHandlerAdapter implements StompFrameHandler {

        final BlockingQueue<ReceivedFrame> frames = new LinkedBlockingQueue<>();
        final CompletableFuture<StompHeaders> connected = new CompletableFuture<>();
        final CompletableFuture<Throwable> transportError = new CompletableFuture<>();

        @Override
        public void afterConnected(StompSession session, StompHeaders headers) {
            connected.complete(headers);
        }

        @Override
        public Type getPayloadType(StompHeaders headers) {
            return byte[].class;
        }

        @Override
        public void handleFrame(StompHeaders headers, Object payload) {
            frames.add(new ReceivedFrame(
                    headers, payload == null ? "" : new String((byte[]) payload, StandardCharsets.UTF_8)));
        }

        @Override
        public void handleTransportError(StompSession session, Throwable failure) {
            transportError.complete(failure);
        }

        ReceivedFrame next() throws InterruptedException {
            ReceivedFrame next = frames.poll(20, TimeUnit.SECONDS);
            assertThat(next).isNotNull();
            return next;
        }
    }

    private final TestHub hub = TestHub.acceptingAll();
    private final ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
    private final WebSocketStompClient client = new WebSocketStompClient(new StandardWebSocketClient());
    private final Handler handler = new Handler();
    private StompSession session;

    @BeforeEach
    void connect() throws Exception {
        scheduler.initialize();
        client.setTaskScheduler(scheduler);
        client.setMessageConverter(new SimpleMessageConverter());
        client.start();
        StompHeaders connectHeaders = new StompHeaders();
        connectHeaders.set("coordination-node", "spring");
        session = client.connectAsync(hub.webSocketUri(), new WebSocketHttpHeaders(), connectHeaders, handler)
                .get(20, TimeUnit.SECONDS);
        session.setAutoReceipt(true);
    }

    @AfterEach
    void close() {
        client.stop();
        scheduler.shutdown();
        hub.close();
    }

    private void awaitReceipt(StompSession.Receiptable sent) throws Exception {
        CompletableFuture<Void> received = new CompletableFuture<>();
        sent.addReceiptTask(() -> received.complete(null));
        sent.addReceiptLostTask(() -> received.completeExceptionally(new AssertionError("no receipt")));
        received.get(20, TimeUnit.SECONDS);
    }

    private StompHeaders headersFor(String destination) {
        StompHeaders headers = new StompHeaders();
        headers.setDestination(destination);
        return headers;
    }

    private void completeHandshake() throws Exception {
        awaitReceipt(session.send(headersFor("/coordination/proof"), new byte[0]));
        StompHeaders subscribeHeaders = headersFor("/coordination/*");
        subscribeHeaders.setAck("client");
        awaitReceipt(session.subscribe(subscribeHeaders, handler));
    }

    @Test
    void clientConnectsWithHeartbeatsAndGetsTheGreeting() throws Exception {
        StompHeaders headers = handler.connected.get(20, TimeUnit.SECONDS);
        assertThat(headers.getFirst("version")).isEqualTo("1.2");
        assertThat(headers.getHeartbeat()).containsExactly(10_000, 0);
        assertThat(headers.getFirst("coordination-node")).isEqualTo("hub");
    }

    @Test
    void clientSubscribesSendsAndReceives() throws Exception {
        completeHandshake();
        awaitReceipt(session.send(headersFor("/coordination/echo"), "\u00fcber\0".getBytes(StandardCharsets.UTF_8)));
        ReceivedFrame echoed = handler.next();
        assertThat(echoed.body()).isEqualTo("\u00fcber\0");
        assertThat(echoed.headers().getDestination()).isEqualTo("/coordination/echo");
    }

    @Test
    void dataIsAcknowledgedBothWays() throws Exception {
        completeHandshake();
        session.setAutoReceipt(false);
        StompHeaders dataHeaders = headersFor("/coordination/echo");
        dataHeaders.set("coordination-number", "1");
        session.send(dataHeaders, new byte[] {1});
        ReceivedFrame echoed = handler.next();
        assertThat(echoed.headers().getFirst("ack")).isEqualTo("1");
        TestEndpoint hubEndpoint = hub.nextEndpoint();
        hubEndpoint.next();
        hubEndpoint.next();
        hubEndpoint.next();
        StompHeaders ackHeaders = new StompHeaders();
        ackHeaders.setId("1");
        session.acknowledge(ackHeaders, true);
        assertThat(hubEndpoint.next()).isEqualTo(new io.coordination.channel.Frame.Acknowledged(1));
    }

    @Test
    void clientReceivesTheReasonForAnError() throws Exception {
        completeHandshake();
        StompHeaders nackHeaders = new StompHeaders();
        nackHeaders.setId("x");
        session.acknowledge(nackHeaders, false);
        ReceivedFrame error = handler.next();
        assertThat(error.headers().getFirst("message")).contains("NACK is not supported");
        assertThat(hub.nextEndpoint().nextViolation().cause()).isEqualTo(Cause.MALFORMED);
        assertThat(handler.transportError.get(20, TimeUnit.SECONDS)).isInstanceOf(ConnectionLostException.class);
    }

    @Test
    void clientDisconnects() {
        session.disconnect();
        assertThat(hub.nextEndpoint().closeReason()).isEqualTo("the other end disconnected");
    }
}
