package io.coordination.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Frame;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A STOMP 1.2 client may acknowledge any message, which also acknowledges the earlier messages of its subscription. */
class AcknowledgementsTests {

    private static final String SUBSCRIBE_ALL =
            "SUBSCRIBE\nid:0\ndestination:/coordination/*\nack:client\nreceipt:s\n\n\0";

    private final TestHub hub = TestHub.trusting();

    @AfterEach
    void close() {
        hub.close();
    }

    @Test
    void controlAckCoversEarlierDataOfSubscriptionOnce() {
        try (RawClient client = RawClient.accepted(hub.endpoint())) {
            client.send(SUBSCRIBE_ALL).next();
            client.send("SUBSCRIBE\nid:1\ndestination:/coordination/other\nack:client\nreceipt:t\n\n\0")
                    .next();
            TestEndpoint end = hub.nextEnd();
            String beforeData = ackOf(client, end, new Frame.Ping(1));
            String data = ackOf(client, end, TestEndpoint.message(1, "tell", "data"));
            String otherSubscription = ackOf(client, end, TestEndpoint.message(0, "other", "control"));
            String afterData = ackOf(client, end, TestEndpoint.message(0, "tell", "control"));
            String laterData = ackOf(client, end, TestEndpoint.message(2, "tell", "data"));
            String afterLaterData = ackOf(client, end, new Frame.Ping(2));

            assertThat(acknowledged(client, end, beforeData, otherSubscription)).isEmpty();
            assertThat(acknowledged(client, end, afterData, afterData, data))
                    .containsExactly(new Frame.Acknowledged(1));
            assertThat(acknowledged(client, end, laterData, afterLaterData)).containsExactly(new Frame.Acknowledged(2));
        }
    }

    @Test
    void bundleAckCoversItsData() {
        try (RawClient client = RawClient.accepted(hub.endpoint())) {
            String empty = client.send("SUBSCRIBE\nid:1\ndestination:" + Bundle.DESTINATION + "\nack:client\n\n\0")
                    .next()
                    .headers()
                    .get("ack");
            TestEndpoint end = hub.nextEnd();
            String bundle = ackOf(client, end, TestEndpoint.message(1, "tell", "data"));

            assertThat(acknowledged(client, end, empty)).isEmpty();
            assertThat(acknowledged(client, end, bundle)).containsExactly(new Frame.Acknowledged(1));
            // The same acknowledgement, sent as an entry of a bundle
            client.send("SEND\ndestination:" + Bundle.DESTINATION + "\nreceipt:r\n\n\2\1\0")
                    .next();
            assertThat(end.received).containsExactly(new Frame.Acknowledged(1));
        }
    }

    private static String ackOf(RawClient client, TestEndpoint end, Frame frame) {
        end.send(frame);
        return client.next().headers().get("ack");
    }

    /** Acknowledges the given ids, and returns the frames that the link receives. */
    private static List<Frame> acknowledged(RawClient client, TestEndpoint end, String... ids) {
        end.received.clear();
        for (String id : ids) {
            assertThat(client.send("ACK\nid:" + id + "\nreceipt:r\n\n\0").next().command())
                    .isEqualTo("RECEIPT");
        }
        return List.copyOf(end.received);
    }
}
