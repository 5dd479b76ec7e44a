package io.coordination.benchmarks.timers;

import io.coordination.benchmarks.loopback.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;

/** The handler of both libraries. It inserts a row, and records how late it has begun. */
final class Expiries {

    final AtomicLong calls = new AtomicLong();
    final AtomicLong early = new AtomicLong();

    /** Null while the heap is measured. */
    volatile @Nullable Queue<Long> latenessNanos;

    private final JdbcTemplate jdbc;

    Expiries(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
        jdbc.execute("create table if not exists expiry (id bigint not null)");
    }

    void handle(Expiry expiry) {
        long lateness = Duration.between(Instant.ofEpochMilli(expiry.dueAtMillis()), Instant.now())
                .toNanos();
        if (lateness < 0) {
            early.incrementAndGet();
        }
        Queue<Long> recorded = latenessNanos;
        if (recorded != null) {
            recorded.add(lateness);
        }
        jdbc.update("insert into expiry values (?)", expiry.id());
        calls.incrementAndGet();
    }

    void requireHandledOnce(long count) throws InterruptedException {
        String query = "select 1 from expiry having count(*) = ? and count(distinct id) = ?";
        Await.until(() -> !jdbc.queryForList(query, count, count).isEmpty(), "each timer is handled once");
    }
}
