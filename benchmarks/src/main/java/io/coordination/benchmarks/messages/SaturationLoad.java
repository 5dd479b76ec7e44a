package io.coordination.benchmarks.messages;

import io.coordination.benchmarks.loopback.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A load in which all members publish, each on its own thread, as fast as the slowest receiver allows. */
final class SaturationLoad {

    /**
     * The maximum number of messages in flight per member, regardless of how many an implementation would accept before
     * blocking.
     */
    static final int WINDOW = 512;

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final double NANOS_PER_SECOND = 1e9;

    private final Group group;
    private final ReceiptTracker receipts;
    private final int payloadSize;
    private volatile boolean isStopped;

    SaturationLoad(Group group, ReceiptTracker receipts, int payloadSize) {
        this.group = group;
        this.receipts = receipts;
        this.payloadSize = payloadSize;
    }

    /**
     * Returns the number of messages received per second by all members together. Blocks until all messages have
     * arrived.
     */
    double run(Duration duration) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(receipts.members());
        try {
            List<Future<Long>> publishers = new ArrayList<>();
            for (int i = 0; i < receipts.members(); i++) {
                int member = i;
                publishers.add(threads.submit(() -> publish(member)));
            }
            TimeUnit.NANOSECONDS.sleep(duration.toNanos() / 10); // Wait for the steady state
            long before = receipts.total();
            long start = System.nanoTime();
            TimeUnit.NANOSECONDS.sleep(duration.toNanos());
            double perSecond = (receipts.total() - before) * NANOS_PER_SECOND / (System.nanoTime() - start);
            isStopped = true;
            for (int member = 0; member < publishers.size(); member++) {
                int sender = member;
                long published = publishers.get(member).get();
                Await.until(() -> receipts.receivedByAll(sender) == published, "all messages have arrived");
            }
            return perSecond;
        } finally {
            isStopped = true;
            threads.shutdownNow();
        }
    }

    private long publish(int member) throws Exception {
        long published = receipts.receivedByAll(member);
        long windowEnd = published + WINDOW;
        while (!isStopped) {
            if (published < windowEnd) {
                group.publish(member, ReceiptTracker.message(member, payloadSize));
                published++;
            } else {
                windowEnd = receipts.receivedByAll(member) + WINDOW;
                if (published >= windowEnd) {
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            }
        }
        return published;
    }
}
