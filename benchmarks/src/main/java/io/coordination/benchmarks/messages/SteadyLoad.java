package io.coordination.benchmarks.messages;

import io.coordination.benchmarks.loopback.Await;
import io.coordination.benchmarks.report.Latencies;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A load in which a single member publishes at a fixed rate. */
final class SteadyLoad {

    static final int MESSAGES_PER_SECOND = 500;

    private SteadyLoad() {}

    /** Returns the latencies from the publish call until the message is handled, for all other members. */
    static List<Latencies> run(Group group, ReceiptTracker receipts, int payloadSize, int perSecond, Duration duration)
            throws Exception {
        long published = receipts.receivedByAll(0);
        long start = System.nanoTime();
        for (long due = 0; due < duration.toNanos(); due += TimeUnit.SECONDS.toNanos(1) / perSecond) {
            for (long now = System.nanoTime(); now - start < due; now = System.nanoTime()) {
                LockSupport.parkNanos(due - (now - start));
            }
            group.publish(0, ReceiptTracker.message(0, payloadSize, System.nanoTime()));
            published++;
        }
        long expected = published;
        Await.until(() -> receipts.receivedByAll(0) == expected, "all messages have arrived");
        return receipts.drainLatencies();
    }
}
