package io.coordination.benchmarks.messages;

import io.coordination.benchmarks.loopback.Await;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SynchronizerBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The protocol overhead of causal order, excluding link framing.
 *
 * @param perMessage the bytes of one message to one member, excluding its payload
 * @param perReport the bytes of one progress report from one member to another
 */
record Overhead(double perMessage, double perReport) {

    /** Larger than any progress report, so that messages and reports can be distinguished by size. */
    private static final int PAYLOAD_SIZE = 16 << 10;

    private static final int MESSAGE_COUNT = 200;

    /**
     * Measures the overhead while two members publish alternately. The other members publish once, and then only
     * receive.
     */
    static Overhead of(int members) throws InterruptedException {
        SizeStatistics messages = new SizeStatistics();
        SizeStatistics reports = new SizeStatistics();
        AtomicLong handled = new AtomicLong();
        List<CrossInstanceSynchronizer> synchronizers = new ArrayList<>();
        for (CountingChannel channel :
                CountingChannel.of(members, bytes -> (bytes < PAYLOAD_SIZE ? reports : messages).add(bytes))) {
            CrossInstanceSynchronizer member = new SynchronizerBuilder(channel.self(), CausalGroup.PASS_THROUGH_CODEC)
                    .channel(channel)
                    .build();
            member.subscribe(Subscriber.of(CausalGroup.TOPIC, byte[].class, message -> handled.incrementAndGet()));
            synchronizers.add(member);
        }
        try {
            CausalGroup.start(synchronizers);
            // Exclude the first message of each publisher, because it lists the earlier messages of all other members
            // as dependencies
            int warmUpMessages = members + 2;
            for (int i = 0; i < warmUpMessages + MESSAGE_COUNT; i++) {
                if (i == warmUpMessages) {
                    messages.clear();
                    reports.clear();
                }
                int publisher = i < members ? i : i % 2;
                var unused = synchronizers
                        .get(publisher)
                        .publish(CausalGroup.TOPIC, new byte[PAYLOAD_SIZE], CausalGroup.PUBLISH_OPTIONS);
                long expected = (i + 1L) * members;
                Await.until(() -> handled.get() == expected, "all members have handled the message");
            }
            return new Overhead(messages.mean() - PAYLOAD_SIZE, reports.mean());
        } finally {
            synchronizers.forEach(CrossInstanceSynchronizer::close);
        }
    }

    private static final class SizeStatistics {

        private final AtomicLong count = new AtomicLong();
        private final AtomicLong bytes = new AtomicLong();

        void add(int size) {
            count.incrementAndGet();
            bytes.addAndGet(size);
        }

        void clear() {
            count.set(0);
            bytes.set(0);
        }

        double mean() {
            return (double) bytes.get() / count.get();
        }
    }
}
