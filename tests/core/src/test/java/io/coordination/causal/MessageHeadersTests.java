package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.causal.Instances.Instance;
import io.coordination.channel.Channel;
import io.coordination.work.internal.Headers;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void instanceOfRelease03GetsTheMessageWithoutHeaders(boolean isFirstCopyLost) {
        Instance released = startListener("released");
        startListener("current");
        Instance sender =
                cluster.create("sender", builder -> builder.channel(withReleased("released", builder.channel)));
        sender.start();
        cluster.awaitJoin();
        AtomicBoolean isLosing = new AtomicBoolean(isFirstCopyLost);
        List<Integer> kinds = new ArrayList<>();
        cluster.links.extraLoss = (from, to, body) -> {
            int kind = body.bytes()[0];
            if (!to.equals(released.self) || kind == SyncWriter.DIGEST) {
                return false;
            }
            if (!from.equals(sender.self)) {
                return true;
            }
            kinds.add(kind);
            return isLosing.getAndSet(false);
        };

        sender.synchronizer.publish("topic", "message", OPTIONS);
        cluster.advance(Duration.ofSeconds(5));

        assertThat(kinds).containsOnly(SyncWriter.PUBLISHED);
        assertThat(headersByNode).isEqualTo(Map.of("released", Map.of(), "current", HEADERS));
    }

    /** Returns a channel on which one node has not announced that it reads headers. */
    private static Channel withReleased(String node, Channel channel) {
        return (Channel) Proxy.newProxyInstance(
                Channel.class.getClassLoader(),
                new Class<?>[] {Channel.class},
                (proxy, method, arguments) -> method.getName().equals("hasReceiver")
                        ? !arguments[0].equals(node)
                        : method.invoke(channel, arguments));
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
