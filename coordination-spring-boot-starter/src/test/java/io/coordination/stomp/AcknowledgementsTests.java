package io.coordination.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Frame;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests cumulative acknowledgments: a STOMP 1.2 client may acknowledge any message, which also acknowledges the earlier
 * messages of its subscription.
 */
class AcknowledgementsTests {

    private static final String SUBSCRIBE_ALL =
            "SUBSCRIBE\nid:0\ndestination:/coordination/*\nack:client\nreceipt:s\n\n\0";

    private final TestHub hub = TestHub.acceptingAll();

    @AfterEach
    void close() {
        hub.close();
    }

    @Test
    void ackOfControlFrameCoversEarlierDataOnlyOnce() {
        try (RawWebSocketClient client = RawWebSocketClient.connectAndHandshake(hub.webSocketUri())) {
            client.send(SUBSCRIBE_ALL).next();
            client.send("SUBSCRIBE\nid:1\ndestination:/coordination/other\nack:client\nreceipt:t\n\n\0")
                    .next();
            TestEndpoint endpoint = hub.nextEndpoint();
            String ackBeforeData = sendAndGetAckId(client, endpoint, new Frame.Ping(1));
            String dataAck = sendAndGetAckId(client, endpoint, TestEndpoint.message(1, "tell", "data"));
            String otherSubscriptionAck =
                    sendAndGetAckId(client, endpoint, TestEndpoint.message(0, "other", "control"));
            String ackAfterData = sendAndGetAckId(client, endpoint, TestEndpoint.message(0, "tell", "control"));
            String laterDataAck = sendAndGetAckId(client, endpoint, TestEndpoint.message(2, "tell", "data"));
            String ackAfterLaterData = sendAndGetAckId(client, endpoint, new Frame.Ping(2));

            assertThat(acknowledge(client, endpoint, ackBeforeData, otherSubscriptionAck))
                    .isEmpty();
            assertThat(acknowledge(client, endpoint, ackAfterData, ackAfterData, dataAck))
                    .containsExactly(new Frame.Acknowledged(1));
            assertThat(acknowledge(client, endpoint, laterDataAck, ackAfterLaterData))
                    .containsExactly(new Frame.Acknowledged(2));
        }
    }

    @Test
    void bundleAckCoversItsData() {
        try (RawWebSocketClient client = RawWebSocketClient.connectAndHandshake(hub.webSocketUri())) {
            String emptyBundleAckId = client.send(
                            "SUBSCRIBE\nid:1\ndestination:" + Bundle.DESTINATION + "\nack:client\n\n\0")
                    .next()
                    .headers()
                    .get("ack");
            TestEndpoint endpoint = hub.nextEndpoint();
            String bundleAck = sendAndGetAckId(client, endpoint, TestEndpoint.message(1, "tell", "data"));

            assertThat(acknowledge(client, endpoint, emptyBundleAckId)).isEmpty();
            assertThat(acknowledge(client, endpoint, bundleAck)).containsExactly(new Frame.Acknowledged(1));
            // The same acknowledgement, sent as an entry of a bundle
            client.send("SEND\ndestination:" + Bundle.DESTINATION + "\nreceipt:r\n\n\2\1\0")
                    .next();
            assertThat(endpoint.received).containsExactly(new Frame.Acknowledged(1));
        }
    }

    private static String sendAndGetAckId(RawWebSocketClient client, TestEndpoint endpoint, Frame frame) {
        endpoint.send(frame);
        return client.next().headers().get("ack");
    }

    /** Acknowledges the given ids, and returns the frames that the link receives. */
    private static List<Frame> acknowledge(RawWebSocketClient client, TestEndpoint endpoint, String... ids) {
        endpoint.received.clear();
        for (String id : ids) {
            assertThat(client.send("ACK\nid:" + id + "\nreceipt:r\n\n\0").next().command())
                    .isEqualTo("RECEIPT");
        }
        return List.copyOf(endpoint.received);
    }
}
