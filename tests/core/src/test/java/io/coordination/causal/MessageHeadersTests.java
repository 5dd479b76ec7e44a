package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.causal.Instances.Instance;
import io.coordination.work.internal.Headers;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the headers of messages on links. */
class MessageHeadersTests {

    private static final Map<String, String> HEADERS = Map.of("tenant", "Süd");
    private static final PublishOptions OPTIONS =
            PublishOptions.defaults().withHeader("tenant", "Süd").withWaitAtMost(Duration.ZERO);

    private final Instances cluster = new Instances();
    private final Map<String, Map<String, String>> headersByNode = new HashMap<>();

    private Instance startListener(String node) {
        return cluster.start(
                node, Subscriber.of("topic", String.class, message -> headersByNode.put(node, message.headers())));
    }

    @Test
    void headersSurviveTheRepairByAnotherInstance() {
        Instance sender = startListener("sender");
        startListener("other");
        Instance receiver = startListener("receiver");
        cluster.links.extraLoss = (from, to, body) -> from.equals(sender.self) && to.equals(receiver.self);

        sender.synchronizer.publish("topic", "last message", OPTIONS);
        cluster.advance(Duration.ofMillis(2));
        sender.crash();
        cluster.settle();

        assertThat(headersByNode).isEqualTo(Map.of("sender", HEADERS, "other", HEADERS, "receiver", HEADERS));
    }

    @Test
    void largestPayloadFitsWithTheLargestHeaders() {
        Instance sender = cluster.start("sender");
        startListener("receiver");
        PublishOptions largest = OPTIONS.withHeader("tenant", "x".repeat(Headers.MAX_BYTES - "tenant".length()));

        sender.synchronizer.publish("topic", "x".repeat(MessageSettings.LARGEST_PAYLOAD), largest);
        cluster.settle();

        assertThat(headersByNode).isEqualTo(Map.of("receiver", largest.headers()));
    }
}
