package io.coordination.spring.websocket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.ProcessId;
import io.coordination.channel.PeerChannel;
import io.coordination.channel.PeerChannelBuilder;
import io.coordination.channel.Secret;
import io.coordination.test.InMemoryNetwork;
import io.coordination.test.VirtualTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.messaging.MessageHeaders;

class FrameForwarderTests {
    private static final List<ProcessId> TARGETS = List.of(new ProcessId("b", 1));
    private static final MessageHeaders HEADERS = new MessageHeaders(Map.of());

    private final VirtualTime time = new VirtualTime();
    private final InMemoryNetwork network = new InMemoryNetwork(time, time, Duration.ofMillis(1), 1_000_000_000);
    private final CompletableFuture<Void> brokerUnblocked = new CompletableFuture<>();
    private final Map<String, PeerChannel> channels = new HashMap<>();
    private final FrameForwarder sender = start("a");
    private final FrameForwarder receiver = start("b");

    private FrameForwarder start(String node) {
        PeerChannel channel = new PeerChannelBuilder(new ProcessId(node, 1), network.transport(node), time, time)
                .members(Map.of("a", InMemoryNetwork.address("a"), "b", InMemoryNetwork.address("b")))
                .secret(Secret.of("a secret for tests only"))
                .build();
        FrameForwarder forwarder = new FrameForwarder(channel, message -> brokerUnblocked.join());
        forwarder.start();
        channel.start();
        channels.put(node, channel);
        time.advance(Duration.ofSeconds(3));
        return forwarder;
    }

    @Test
    void slowLinkDropsFramesWithoutBlockingSender() {
        IntStream.range(0, 500).forEach(i -> sender.forward(TARGETS, new byte[50_000], HEADERS));
        assertThat(sender.sent.sum()).isBetween(80L, 90L);
        assertThat(sender.dropped.sum()).isEqualTo(500 - sender.sent.sum());
    }

    @Test
    void slowBrokerDropsFramesWhenQueueIsFull() {
        for (int i = 0; i < 500; i++) {
            sender.forward(TARGETS, new byte[50_000], HEADERS);
            time.advance(Duration.ofMillis(3));
        }
        brokerUnblocked.complete(null);
        assertThat(receiver.dropped.sum()).isBetween(160L, 170L);
        await().until(() -> receiver.received.sum() + receiver.dropped.sum() == 500);
    }

    @Test
    void shutdownWaitsForFramesQueuedOnSlowLink() {
        brokerUnblocked.complete(null);
        IntStream.range(0, 40).forEach(i -> sender.forward(TARGETS, new byte[50_000], HEADERS));
        Thread shutdownThread =
                new Thread(() -> new BrokerShutdown(new StaticListableBeanFactory()).flush(channels.get("a")));

        shutdownThread.start();
        await().until(() -> shutdownThread.getState() == Thread.State.TIMED_WAITING || !shutdownThread.isAlive());
        await().pollInSameThread().until(() -> {
            boolean isWaiting = shutdownThread.isAlive();
            if (isWaiting) {
                time.advance(Duration.ofMillis(100));
            }
            return !isWaiting;
        });
        channels.get("a").close();
        time.advance(Duration.ofSeconds(1));

        await().until(() -> receiver.received.sum() == 40);
    }

    @Test
    void oversizedFrameIsCountedAsDropped() {
        sender.forward(TARGETS, new byte[BrokerFrame.MAX_LENGTH], HEADERS);
        assertThat(sender.dropped.sum()).isEqualTo(1);
    }
}
