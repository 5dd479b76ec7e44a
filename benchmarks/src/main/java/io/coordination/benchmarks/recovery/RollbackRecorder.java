package io.coordination.benchmarks.recovery;

import io.coordination.benchmarks.listeners.AfterCommit;
import io.coordination.benchmarks.loopback.Await;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Records when the rollback of each order first begins and first commits, as readings of {@link System#nanoTime}. */
final class RollbackRecorder {

    /**
     * The recorded times.
     *
     * @param calls the number of rollback calls, including repeated ones
     */
    record Times(long firstBegin, long lastCommit, int calls) {}

    private final Map<Long, Long> beginTimes = new ConcurrentHashMap<>();
    private final Map<Long, Long> commitTimes = new ConcurrentHashMap<>();
    private final AtomicInteger calls = new AtomicInteger();

    /** Records the start of a rollback. Must be called within a transaction. */
    void onRollbackStarted(Order order) {
        beginTimes.putIfAbsent(order.id(), System.nanoTime());
        calls.incrementAndGet();
        AfterCommit.register(() -> commitTimes.putIfAbsent(order.id(), System.nanoTime()));
    }

    /**
     * Waits until the rollbacks of the given number of orders have committed, and then resets the recorded times. Fails
     * if progress stops.
     */
    Times awaitRollbacks(int orders) throws InterruptedException {
        for (int committedCount = commitTimes.size(); committedCount < orders; committedCount = commitTimes.size()) {
            int previousCount = committedCount;
            Await.until(
                    () -> commitTimes.size() > previousCount,
                    "more than " + previousCount + " of " + orders + " orders are refunded");
        }
        Times times =
                new Times(summarize(beginTimes).getMin(), summarize(commitTimes).getMax(), calls.getAndSet(0));
        beginTimes.clear();
        commitTimes.clear();
        return times;
    }

    private static LongSummaryStatistics summarize(Map<Long, Long> times) {
        return times.values().stream().mapToLong(Long::longValue).summaryStatistics();
    }
}
