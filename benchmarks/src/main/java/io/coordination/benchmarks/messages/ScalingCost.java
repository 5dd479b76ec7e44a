package io.coordination.benchmarks.messages;

import com.sun.management.OperatingSystemMXBean;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SynchronizerBuilder;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/**
 * The cost of causal order as the number of members grows, measured in memory, without links. All members publish
 * concurrently, and each member receives all messages.
 *
 * @param micros the CPU time per message and receiver, in microseconds
 * @param bytes the overhead beyond the payload per message and receiver, including progress reports
 */
record ScalingCost(double micros, double bytes) {

    private static final int PAYLOAD_SIZE = 100;
    private static final double NANOS_PER_MICRO = 1_000;

    static ScalingCost of(int memberCount, Duration duration) throws Exception {
        LongAdder bytes = new LongAdder();
        ReceiptTracker receipts = new ReceiptTracker(memberCount);
        try (InMemoryGroup group = new InMemoryGroup(memberCount, receipts, bytes)) {
            double unused = new SaturationLoad(group, receipts, PAYLOAD_SIZE).run(duration);
            long receivedBefore = receipts.total();
            long cpuTimeBefore = processCpuTime();
            bytes.reset();
            unused = new SaturationLoad(group, receipts, PAYLOAD_SIZE).run(duration);
            double received = receipts.total() - receivedBefore;
            return new ScalingCost(
                    (processCpuTime() - cpuTimeBefore) / NANOS_PER_MICRO / received,
                    bytes.sum() / received - PAYLOAD_SIZE);
        }
    }

    private static long processCpuTime() {
        return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime();
    }

    /** Members that deliver to each other synchronously. */
    private static final class InMemoryGroup implements Group {

        private final List<CrossInstanceSynchronizer> members = new ArrayList<>();

        InMemoryGroup(int memberCount, MessageListener listener, LongAdder bytes) throws InterruptedException {
            for (CountingChannel channel : CountingChannel.of(memberCount, bytes::add)) {
                int memberIndex = members.size();
                CrossInstanceSynchronizer member = new SynchronizerBuilder(
                                channel.self(), CausalGroup.PASS_THROUGH_CODEC)
                        .channel(channel)
                        .build();
                member.subscribe(Subscriber.of(
                        CausalGroup.TOPIC,
                        byte[].class,
                        message -> listener.onMessage(memberIndex, ByteBuffer.wrap(message.payload()))));
                members.add(member);
            }
            CausalGroup.start(members);
        }

        @Override
        public void publish(int member, byte[] message) {
            var unused = members.get(member).publish(CausalGroup.TOPIC, message, CausalGroup.PUBLISH_OPTIONS);
        }

        @Override
        public void close() {
            members.forEach(CrossInstanceSynchronizer::close);
        }
    }
}
