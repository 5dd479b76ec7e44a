package io.coordination.jdbc.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.lock.internal.PoolCheck;
import java.sql.Connection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The pool has two connections. */
@Timeout(60)
class PoolWaitsTests {

    private final AtomicLong nanos = new AtomicLong();
    private final PoolWaits waits = new PoolWaits(nanos::get);
    private final HikariDataSource pool = createPool();
    private final HikariDataSource otherPool = createPool();
    private final PoolCheck caller = checkInTransactionOn(pool);

    @AfterEach
    void close() {
        pool.close();
        otherPool.close();
    }

    @Test
    void callersThatKeepAllConnectionsExhaustThePool() throws Exception {
        assertThat(isExhaustedWhileFull(caller, checkInTransactionOn(pool))).isTrue();
    }

    @Test
    void connectionThatIsAtWorkWillBeFreed() throws Exception {
        assertThat(isExhaustedWhileFull(caller)).isFalse();
    }

    @Test
    void callerOfAnotherPoolDoesNotCount() throws Exception {
        assertThat(isExhaustedWhileFull(caller, checkInTransactionOn(otherPool)))
                .isFalse();
    }

    @Test
    void callerThatHasWaitedLongSuspectsTheOtherConnections() throws Exception {
        nanos.set(PoolWaits.PATIENCE.toNanos() + 1);

        assertThat(caller.isExhaustedBy(List.of(caller)))
                .as("while nobody waits for the pool")
                .isFalse();
        assertThat(isExhaustedWhileFull(caller)).isTrue();
    }

    private static HikariDataSource createPool() {
        HikariDataSource created = new HikariDataSource();
        created.setJdbcUrl("jdbc:h2:mem:");
        created.setMaximumPoolSize(2);
        return created;
    }

    private PoolCheck checkInTransactionOn(HikariDataSource dataSource) {
        return Objects.requireNonNull(
                new TransactionTemplate(new JdbcTransactionManager(dataSource)).execute(_ -> waits.findPoolCheck()));
    }

    private boolean isExhaustedWhileFull(PoolCheck... waiting) throws Exception {
        Thread rollback = new Thread(() -> new JdbcTemplate(pool).execute("select 1"));
        try (Connection _ = pool.getConnection();
                Connection _ = pool.getConnection()) {
            rollback.start();
            while (pool.getHikariPoolMXBean().getThreadsAwaitingConnection() == 0) {
                Thread.yield();
            }
            return caller.isExhaustedBy(List.of(waiting));
        } finally {
            rollback.join();
        }
    }
}
