package io.coordination.benchmarks.messages;

import io.coordination.benchmarks.report.Cost;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Guarantee;
import io.coordination.causal.MessageSettings;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SynchronizerBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** Measures the heap used by messages that one member has sent and another has not yet handled. */
public final class WaitingMessages {

    /** The payload size of each message, in bytes. */
    public static final int PAYLOAD_SIZE = 100;

    private static final long BUFFER_BYTES = 256L << 20;

    private WaitingMessages() {}

    /**
     * Returns the memory that both members retain for the messages, including payloads, and the time to send and handle
     * them.
     */
    public static Cost measure(int count) throws Exception {
        CountDownLatch measurementDone = new CountDownLatch(1);
        List<CrossInstanceSynchronizer> members = new ArrayList<>();
        try (Links links = Links.withMemberList(2)) {
            MessageSettings settings = MessageSettings.defaults()
                    .withWindow(2 * count)
                    .withUnhandledBytes(BUFFER_BYTES)
                    .withBufferedBytes(BUFFER_BYTES);
            for (Links.Endpoint endpoint : links.endpoints()) {
                members.add(new SynchronizerBuilder(endpoint.self(), CausalGroup.PASS_THROUGH_CODEC)
                        .channel(endpoint.channel())
                        .timeSource(endpoint.time())
                        .scheduler(endpoint.timer())
                        .settings(settings)
                        .build());
            }
            CrossInstanceSynchronizer sender = members.get(0);
            CrossInstanceSynchronizer receiver = members.get(1);
            receiver.subscribe(Subscriber.of(CausalGroup.TOPIC, byte[].class, message -> measurementDone.await()));
            links.open();
            CausalGroup.start(members);
            awaitAll(sender, Guarantee.DELIVERED);
            return Cost.of(
                    count,
                    () -> {
                        publish(sender, count);
                        awaitAll(sender, Guarantee.DELIVERED);
                    },
                    () -> {
                        measurementDone.countDown();
                        awaitAll(sender, Guarantee.HANDLED);
                    });
        } finally {
            measurementDone.countDown();
            members.forEach(CrossInstanceSynchronizer::close);
        }
    }

    private static void publish(CrossInstanceSynchronizer sender, int count) {
        for (int i = 0; i < count; i++) {
            var unused = sender.publish(CausalGroup.TOPIC, new byte[PAYLOAD_SIZE], CausalGroup.PUBLISH_OPTIONS);
        }
    }

    private static void awaitAll(CrossInstanceSynchronizer sender, Guarantee guarantee) {
        sender.publish(CausalGroup.TOPIC, new byte[0], CausalGroup.PUBLISH_OPTIONS.withGuarantee(guarantee))
                .toCompletableFuture()
                .join();
    }
}
