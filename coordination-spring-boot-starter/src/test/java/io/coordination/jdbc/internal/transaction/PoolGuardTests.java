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
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.jdbc.core.JdbcTemplate;

/** The pool is full in each test, and a caller waits for a lock inside its transaction. */
@Timeout(60)
class PoolGuardTests {

    private static final String DEADLOCK = "an ordinary deadlock";

    private final CompletableFuture<Boolean> answer = new CompletableFuture<>();
    private final HikariDataSource pool = new HikariDataSource();
    private final LeaseOwner lockHolder = new LeaseOwner();
    private LeaseOwner awaited = lockHolder;
    private Runnable whileStarved = () -> {};
    private final List<String> refusals = new CopyOnWriteArrayList<>();

    private final class LockedCaller extends Wait {

        private final LeaseOwner blocker;

        LockedCaller(LeaseOwner owner, LeaseOwner blocker, long deadline) {
            super(
                    List.of(owner),
                    number -> new Deadlock.Wait(
                            new Holder(new ProcessId("a", 1), "main"),
                            number,
                            deadline,
                            List.of(Resource.named("seat"))));
            this.blocker = blocker;
        }

        @Override
        public void abort(Deadlock deadlock, @Nullable String poolProblem) {
            refusals.add(poolProblem == null ? DEADLOCK : poolProblem);
        }

        @Override
        protected boolean blocksThread() {
            return true;
        }

        @Override
        public Collection<LeaseOwner> findBlockers(Resource wanted) {
            return List.of(blocker);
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

    @Test
    void callerThatWaitsForTheRollbackThroughAnotherOneIsRefused() throws Exception {
        awaited = new LeaseOwner();
        try (Wait between = new LockedCaller(awaited, lockHolder, 1)) {
            between.begin(null);
            checkWhileRollbackRuns(Duration.ofSeconds(30), this::query);
        }

        assertThat(refusals).singleElement().asString().contains("exhausted pool");
    }

    @Test
    void callerThatWaitsForAnotherHolderGoesOnWaiting() throws Exception {
        awaited = new LeaseOwner();
        checkWhileRollbackRuns(Duration.ofSeconds(30), this::query);

        assertThat(refusals).isEmpty();
    }

    @Test
    void victimOfAnotherDeadlockIsNotToldOfThePool() throws Exception {
        awaited = new LeaseOwner();
        LeaseOwner first = new LeaseOwner();
        LeaseOwner second = new LeaseOwner();
        whileStarved = () -> {
            try (Wait victim = new LockedCaller(first, second, 0);
                    Wait other = new LockedCaller(second, first, 1)) {
                victim.begin(_ -> true);
                other.begin(null);
                other.breakDeadlocks();
            }
        };
        checkWhileRollbackRuns(Duration.ofSeconds(30), this::query);

        assertThat(refusals).containsExactly(DEADLOCK);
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
                Wait wait = new LockedCaller(new LeaseOwner(), awaited, 0)) {
            Connection kept = pool.getConnection();
            wait.begin(_ -> true);
            Thread thread = Thread.ofPlatform().start(() -> {
                Runnable stop = new PoolGuard(
                                "sale-1",
                                List.of(lockHolder),
                                (_, check) -> {
                                    checks.add(check);
                                    return () -> {};
                                },
                                () -> 0)
                        .start(doubt, null);
                rollback.run();
                stop.run();
            });
            while (answer.getNumberOfDependents() + pool.getHikariPoolMXBean().getThreadsAwaitingConnection() == 0) {
                Thread.yield();
            }
            // The first check only notes the progress
            checks.take().run();
            checks.take().run();
            whileStarved.run();
            answer.complete(true);
            kept.close();
            thread.join();
            checks.take().run();
            assertThat(checks).as("the watch has ended").isEmpty();
        }
    }
}
