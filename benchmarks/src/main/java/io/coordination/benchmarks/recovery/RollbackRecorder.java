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

    private final Map<Long, Long> begins = new ConcurrentHashMap<>();
    private final Map<Long, Long> commits = new ConcurrentHashMap<>();
    private final AtomicInteger calls = new AtomicInteger();

    /** Records the start of a rollback. Must be called within a transaction. */
    void began(Order order) {
        begins.putIfAbsent(order.id(), System.nanoTime());
        calls.incrementAndGet();
        AfterCommit.run(() -> commits.putIfAbsent(order.id(), System.nanoTime()));
    }

    /**
     * Waits until the rollbacks of the given number of orders have committed, and then resets the recorded times. Fails
     * if progress stops.
     */
    Times await(int orders) throws InterruptedException {
        for (int seen = commits.size(); seen < orders; seen = commits.size()) {
            int before = seen;
            Await.until(
                    () -> commits.size() > before, "more than " + before + " of " + orders + " orders are refunded");
        }
        Times times = new Times(range(begins).getMin(), range(commits).getMax(), calls.getAndSet(0));
        begins.clear();
        commits.clear();
        return times;
    }

    private static LongSummaryStatistics range(Map<Long, Long> times) {
        return times.values().stream().mapToLong(Long::longValue).summaryStatistics();
    }
}
