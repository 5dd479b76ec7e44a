package io.coordination.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Holder;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.lock.ThreadedLeaseStore;
import io.coordination.lock.Ticket;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.support.server.FreePort;
import io.coordination.support.server.RealRedis;
import io.coordination.test.network.Wire;
import io.coordination.time.Moment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.Properties;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.Jedis;
import redis.embedded.RedisServer;

/** Tests with a Redis server that is flushed, restarted, or has too few replicas. */
@Tag("servers")
@Tag("integration")
class RedisLeaseStoreTests {

    private static final Resource SEAT = Resource.of("seat", "12");

    private int port;
    private RedisServer server;
    private LettuceConnectionFactory connections;

    @BeforeEach
    void start() throws IOException {
        port = FreePort.find();
        server = RealRedis.serverBuilder(port).build();
        server.start();
        connections = new LettuceConnectionFactory("localhost", port);
        connections.afterPropertiesSet();
        connections.start();
    }

    @AfterEach
    void stop() throws IOException {
        connections.destroy();
        server.stop();
    }

    @Test
    void tokensIncreaseAfterRedisIsFlushed() {
        RedisLeaseStore store = new RedisLeaseStore(connections, "test", 0);
        long tokenBaseBeforeFlush = ((AcquireAnswer.Granted) store.acquire(request(1))).tokenBase();

        new StringRedisTemplate(connections)
                .getRequiredConnectionFactory()
                .getConnection()
                .serverCommands()
                .flushAll();

        assertThat(((AcquireAnswer.Granted) store.acquire(request(2))).tokenBase())
                .isGreaterThan(tokenBaseBeforeFlush);
    }

    @Test
    void leaseAcknowledgedByTooFewReplicasIsReleased() {
        assertThatExceptionOfType(IllegalStateException.class)
                .isThrownBy(() -> new RedisLeaseStore(connections, "test", 1).acquire(request(1)))
                .withMessageContaining(
                        "Only 0 of 1 replicas acknowledged the lease on \"seat\" [12], so it was released");
        assertThat(new RedisLeaseStore(connections, "test", 0).acquire(request(2)))
                .isInstanceOf(AcquireAnswer.Granted.class);
    }

    @Test
    void unresponsiveReplicaIsDetectedWhenScriptIsFirstLoaded() throws IOException {
        try (Wire wire = new Wire(0, port);
                Jedis admin = new Jedis("localhost", port, 60_000)) {
            RedisServer replica = RealRedis.serverBuilder(FreePort.find())
                    .slaveOf("localhost", wire.port())
                    .build();
            replica.start();
            try {
                Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> admin.waitReplicas(1, 100) == 1);
                wire.silence(true, true);

                assertThatException()
                        .isThrownBy(() -> new RedisLeaseStore(connections, "test", 1).acquire(request(1)))
                        .withMessageContaining("Only 0 of 1 replicas");
            } finally {
                replica.stop();
            }
        }
    }

    @Test
    void leaseAcknowledgedByEnoughReplicasIsGranted() throws IOException {
        RedisServer replica = RealRedis.serverBuilder(FreePort.find())
                .slaveOf("localhost", port)
                .build();
        replica.start();
        try {
            RedisLeaseStore store = new RedisLeaseStore(connections, "test", 1);
            Awaitility.await()
                    .ignoreExceptionsInstanceOf(IllegalStateException.class)
                    .until(() -> store.acquire(request(1)) instanceof AcquireAnswer.Granted);
        } finally {
            replica.stop();
        }
    }

    @Test
    void locksRecoverAfterRedisRestart() throws Exception {
        SystemTimeSource time = new SystemTimeSource();
        LockOptions longWait = LockOptions.defaults().withWaitAtMost(Duration.ofSeconds(60));
        try (ThreadedLeaseStore store = new ThreadedLeaseStore(
                        new RedisLeaseStore(connections, "test", 0),
                        "test",
                        Duration.ofMillis(300),
                        time,
                        new SystemScheduler(time));
                DistributedLockManager locks =
                        new LockManagerBuilder().store(store).timeSource(time).build()) {
            Lease lease = locks.acquire(SEAT, longWait.withLease(Duration.ofMillis(500)));
            server.stop();
            Awaitility.await().until(() -> lease.state() == LeaseState.LOST);
            assertThatExceptionOfType(LockNotAcquiredException.class)
                    .isThrownBy(() -> locks.acquire(
                            SEAT, longWait.withLease(Duration.ofMillis(500)).withWaitAtMost(Duration.ofMillis(100))))
                    .satisfies(refused ->
                            assertThat(refused.reason()).isEqualTo(LockNotAcquiredException.Reason.STORE_UNAVAILABLE));

            server.start();

            try (Lease next = locks.acquire(SEAT, longWait)) {
                assertThat(next.token()).isGreaterThan(lease.token());
            }
        }
    }

    @Test
    void evictionIsReportedAndMissingStateIsNotRecreated() {
        RedisStateStore states = new RedisStateStore(connections, "test");
        assertThat(new RedisLeaseStore(connections, "test", 0).warning()).isNull();
        assertThat(states.load("order", "17")).isNull();

        try (RedisConnection redis = connections.getConnection()) {
            Properties memoryInfo =
                    Objects.requireNonNull(redis.serverCommands().info("memory"));
            redis.serverCommands().setConfig("maxmemory-policy", "allkeys-random");
            redis.serverCommands()
                    .setConfig(
                            "maxmemory",
                            Long.toString(Long.parseLong(memoryInfo.getProperty("used_memory")) + 1_000_000));
            for (int i = 0; i < 200; i++) {
                redis.stringCommands().set(("filler" + i).getBytes(StandardCharsets.UTF_8), new byte[20_000]);
            }
        }

        assertThat(new RedisLeaseStore(connections, "test", 0).warning()).contains("allkeys-random", "noeviction");
        assertThatExceptionOfType(IllegalStateException.class)
                .isThrownBy(() -> states.load("order", "17"))
                .withMessageContaining("may have evicted it");
    }

    @Test
    void wakeUpsUseTheVersion1Channel() {
        assertThat(RedisLeaseStore.wakeUpChannel("coordination:shop")).isEqualTo("coordination:shop:wake-ups");
    }

    private static LeaseRequest request(long micros) {
        Ticket ticket = new Ticket(micros, new ProcessId("a", 1));
        return new LeaseRequest(
                SEAT, ticket, Duration.ofSeconds(30), new Holder(ticket.owner(), "test"), new Moment(0, 0));
    }
}
