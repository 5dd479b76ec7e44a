package io.coordination.jdbc.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.ProcessId;
import io.coordination.lock.Deadlock;
import io.coordination.lock.Holder;
import io.coordination.lock.Resource;
import io.coordination.lock.internal.LeaseOwner;
import io.coordination.lock.internal.PoolGuard;
import io.coordination.lock.internal.Wait;
import java.sql.Connection;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.jdbc.core.JdbcTemplate;

/** The pool is full in each test, and a caller waits for the rollback's lock inside its transaction. */
@Timeout(60)
class PoolGuardTests {

    private final CompletableFuture<Boolean> answer = new CompletableFuture<>();
    private final HikariDataSource pool = new HikariDataSource();
    private final List<String> refusals = new CopyOnWriteArrayList<>();

    private final class WaitInTransaction extends Wait {

        WaitInTransaction() {
            super(
                    List.of(),
                    number -> new Deadlock.Wait(
                            new Holder(new ProcessId("a", 1), "main"), number, 0, List.of(Resource.named("seat"))));
        }

        @Override
        public void refuse(String explanation) {
            refusals.add(explanation);
        }

        @Override
        protected boolean blocksThread() {
            return true;
        }

        @Override
        public Collection<LeaseOwner> findBlockers(Resource wanted) {
            return List.of();
        }

        @Override
        public void abort(Deadlock deadlock) {
            throw new AssertionError(deadlock);
        }
    }

    @Test
    void rollbackThatWaitsForAConnectionGetsTheCallerRefused() throws Exception {
        checkWhileRollbackRuns(Duration.ofSeconds(30), this::query);

        assertThat(refusals).singleElement().asString().contains("sale-1", "exhausted pool");
    }

    @Test
    void rollbackThatWaitsForAnotherServiceLetsTheCallerWait() throws Exception {
        checkWhileRollbackRuns(Duration.ofSeconds(30), this::getConnection);

        assertThat(refusals).isEmpty();
    }

    @Test
    void rollbackThatWaitsForAnotherThreadGetsTheCallerRefusedWhenTheDoubtHasEnded() throws Exception {
        checkWhileRollbackRuns(
                Duration.ofSeconds(1),
                () -> CompletableFuture.runAsync(this::query).join());

        assertThat(refusals).hasSize(1);
    }

    private void query() {
        new JdbcTemplate(pool).execute("select 1");
    }

    /** The clients of Redis and HTTP have such a method too. */
    private void getConnection() {
        answer.join();
    }

    private void checkWhileRollbackRuns(Duration doubt, Runnable rollback) throws Exception {
        pool.setJdbcUrl("jdbc:h2:mem:");
        pool.setMaximumPoolSize(1);
        BlockingQueue<Runnable> checks = new LinkedBlockingQueue<>();
        try (pool;
                Wait wait = new WaitInTransaction()) {
            Connection kept = pool.getConnection();
            wait.begin(() -> true);
            Thread thread = Thread.ofPlatform().start(() -> {
                Runnable stop = new PoolGuard(
                                "sale-1",
                                doubt,
                                (_, check) -> {
                                    checks.add(check);
                                    return () -> {};
                                },
                                () -> 0,
                                wait::equals)
                        .start();
                rollback.run();
                stop.run();
            });
            while (answer.getNumberOfDependents() + pool.getHikariPoolMXBean().getThreadsAwaitingConnection() == 0) {
                Thread.yield();
            }
            // The first check only notes the progress
            checks.take().run();
            checks.take().run();
            answer.complete(true);
            kept.close();
            thread.join();
        }
    }
}
