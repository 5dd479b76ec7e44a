package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;
import io.coordination.lock.Ticket;
import io.coordination.lock.internal.FreeLockPolling;
import io.coordination.redis.RedisLeaseStore;
import io.coordination.support.server.RealRedis;
import io.coordination.time.Moment;
import io.coordination.time.Scheduler;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;

/** How waiters find a free lock without a wake-up. The polls run on a clock that the test moves. */
@Tag("integration")
class PollingTests {

    private static final ProcessId HOLDER = new ProcessId("holder", 1);
    private static final ProcessId WAITER = new ProcessId("waiter", 1);

    private record Timer(long dueAt, Runnable task) {}

    private final String name = UUID.randomUUID().toString();
    private final AtomicLong now = new AtomicLong();
    private final BlockingQueue<Timer> timers = new LinkedBlockingQueue<>();
    private final List<Long> pollMillis = new CopyOnWriteArrayList<>();

    @Test
    void pauseGrowsFromTenToAHundredMilliseconds() throws Exception {
        await(SharedWakeUps.partial(WAITER), name, 1);

        runUntil(Duration.ofSeconds(10));

        assertThat(IntStream.range(1, pollMillis.size()).mapToLong(i -> pollMillis.get(i) - pollMillis.get(i - 1)))
                .startsWith(10L)
                .endsWith(100L)
                .allMatch(pause -> pause >= 10 && pause <= 100);
    }

    @Test
    void thousandLocksTakeTenPollsASecond() throws Exception {
        await(SharedWakeUps.partial(WAITER), name, 1_000);

        runUntil(Duration.ofSeconds(1));

        assertThat(pollMillis).hasSize(10);
    }

    @Test
    void pollsSpeedUpWhenWakeUpsStop() throws Exception {
        SharedWakeUps wakeUps = new SharedWakeUps(WAITER, text -> {});
        await(wakeUps, name, 1);

        runUntil(Duration.ofSeconds(2));
        wakeUps.setReceiving(false);
        runUntil(Duration.ofMillis(2_200));

        assertThat(pollMillis).containsExactly(1_000L, 2_000L, 2_100L, 2_200L);
    }

    @Test
    void followerOfALeaderPollsOnceASecond() throws Exception {
        await(SharedWakeUps.partial(WAITER), "leader", 1);

        runUntil(Duration.ofSeconds(2));

        assertThat(pollMillis).containsExactly(1_000L, 2_000L);
    }

    @ParameterizedTest
    @StoreSource({"H2", "POSTGRESQL", "MARIADB", "MYSQL"})
    void releasedLockIsAvailableOnlyToItsNextWaiter(RealDatabase database) throws Exception {
        JdbcLeaseStore store = store(database);
        List<Resource> lock = List.of(Resource.named(name));
        LeaseRequest held = request(lock.get(0), HOLDER);
        store.acquire(held);
        store.acquire(request(lock.get(0), WAITER));
        assertThat(store.availableTo(WAITER, lock)).isEmpty();
        store.release(held.resource(), held.ticket());
        assertThat(store.availableTo(WAITER, lock)).isEqualTo(lock);

        // The reservation may end before it is seen
        JdbcTemplate jdbc = new JdbcTemplate(database.dataSource());
        Awaitility.await().until(() -> {
            jdbc.update(
                    "update polled set lease_until = "
                            + jdbc.execute((Connection connection) ->
                                    Dialect.of(connection).now()) + " where lock_name = ?",
                    name);
            return store.free(lock).equals(lock)
                    && store.availableTo(HOLDER, lock).isEmpty();
        });
        Awaitility.await().until(() -> store.availableTo(HOLDER, lock).equals(lock));
    }

    @Test
    void redisReservesAReleasedLockToo() {
        try (RedisLeaseStore store = new RedisLeaseStore(RealRedis.connections(), "polled", 0)) {
            Awaitility.await().until(() -> {
                List<Resource> lock =
                        List.of(Resource.of(name, UUID.randomUUID().toString()));
                LeaseRequest held = request(lock.get(0), HOLDER);
                store.acquire(held);
                store.acquire(request(lock.get(0), WAITER));
                store.release(held.resource(), held.ticket());
                assertThat(store.availableTo(WAITER, lock)).isEqualTo(lock);
                return store.availableTo(HOLDER, lock).isEmpty();
            });
        }
    }

    private void await(SharedWakeUps wakeUps, String lockName, int keys) throws Exception {
        JdbcLeaseStore store = store(RealDatabase.H2);
        Scheduler scheduler = new Scheduler() {
            @Override
            public Scheduled at(long nanos, Runnable task) {
                timers.add(new Timer(nanos, task));
                return () -> {};
            }

            @Override
            public void close() {}
        };
        FreeLockPolling.Look query = awaited -> {
            pollMillis.add(TimeUnit.NANOSECONDS.toMillis(now.get()));
            return store.availableTo(WAITER, awaited);
        };
        FreeLockPolling polled = new FreeLockPolling(
                store, query, wakeUps, "poll", () -> new Moment(now.get(), now.get() / 1_000), scheduler);
        for (int key = 0; key < keys; key++) {
            Resource lock = Resource.of(lockName, name + key);
            store.acquire(request(lock, HOLDER));
            LeaseRequest waiting = request(lock, WAITER);
            assertThat(polled.track(waiting, store.acquire(waiting))).isInstanceOf(AcquireAnswer.Busy.class);
        }
    }

    /** Each run ends by setting the next timer. */
    private void runUntil(Duration end) throws InterruptedException {
        Timer next = timers.take();
        while (next.dueAt() <= end.toNanos()) {
            now.set(next.dueAt());
            next.task().run();
            next = Objects.requireNonNull(timers.poll(1, TimeUnit.MINUTES));
        }
        timers.add(next);
    }

    private static JdbcLeaseStore store(RealDatabase database) {
        RealDatabase.runScript(
                database.dataSource(), LockTable.SCRIPT, script -> script.replace(LockTable.DEFAULT_NAME, "polled"));
        return new JdbcLeaseStore(database.dataSource(), new LockTable("polled"), Duration.ofMinutes(1), null);
    }

    private static LeaseRequest request(Resource lock, ProcessId process) {
        return new LeaseRequest(
                lock, new Ticket(1, process), Duration.ofHours(1), new Holder(process, "main"), new Moment(0, 0));
    }
}
