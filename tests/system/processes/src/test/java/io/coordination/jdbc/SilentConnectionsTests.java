package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;
import io.coordination.redis.DedicatedRedisConnections;
import io.coordination.redis.RedisLeaseStore;
import io.coordination.redis.RedisWakeUps;
import io.coordination.support.server.RealRedis;
import io.coordination.test.network.Wire;
import java.net.URI;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Simulates a firewall that silently drops open connections while still allowing new ones. The clients use their
 * default timeouts.
 */
@Timeout(120)
@Execution(ExecutionMode.CONCURRENT)
class SilentConnectionsTests {

    private static final Resource SEAT = Resource.named("seat");

    /** After this time, a dedicated connection is no longer assumed to work. */
    private static final Duration IDLE_TIME = Duration.ofSeconds(1);

    /** A process that starts while Redis is being unpacked inherits the open file, which then cannot be executed. */
    @BeforeAll
    static void startServers() {
        RealRedis.connections();
        RealDatabase.POSTGRESQL.dataSource();
        RealDatabase.MARIADB.dataSource();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Lettuce", "Jedis"})
    void locksAndWakeUpsRecoverOnRedis(String client) throws Exception {
        try (Firewall firewall = new Firewall(RealRedis.connections().getPort())) {
            RedisStandaloneConfiguration address = new RedisStandaloneConfiguration("localhost", firewall.port());
            RedisConnectionFactory factory = client.equals("Jedis")
                    ? new JedisConnectionFactory(address)
                    : new LettuceConnectionFactory(address);
            ((SmartLifecycle) factory).start();
            try (DedicatedRedisConnections connections = new DedicatedRedisConnections(factory);
                    RedisWakeUps wakeUps = new RedisWakeUps(connections, client, new ProcessId("a", 1))) {
                RedisLeaseStore store = new RedisLeaseStore(connections, client, 0);
                LeaseRequest heldRequest = LeaseStoreFixture.request(SEAT, "a");
                // The first call also loads the client, which can take longer than its timeout
                awaitRecovery().until(() -> store.acquire(heldRequest) instanceof AcquireAnswer.Granted);
                awaitWakeUp(wakeUps, client);

                firewall.dropConnections();

                awaitLockRecovery(store, heldRequest);
                awaitWakeUp(wakeUps, client);
            } finally {
                ((DisposableBean) factory).destroy();
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB"})
    void databaseLocksRecoverAndOutboxCallTimesOut(RealDatabase database) throws Exception {
        String url = database.url();
        int port = URI.create(url.substring("jdbc:".length())).getPort();
        LockTable table = StoppedClock.newTable(database.dataSource());
        RealDatabase.runScript(database.dataSource(), OutboxTable.SCRIPT, sql -> sql);
        try (Firewall firewall = new Firewall(port)) {
            DataSource behindFirewall = new DriverManagerDataSource(url.replace(":" + port, ":" + firewall.port()));
            try (DedicatedConnections connections = new DedicatedConnections(behindFirewall, table);
                    Connection outboxConnection = behindFirewall.getConnection()) {
                JdbcLeaseStore store = new JdbcLeaseStore(connections, table, Duration.ofSeconds(5), null);
                JdbcOutbox outbox = new JdbcOutbox(
                        new SingleConnectionDataSource(outboxConnection, true),
                        new OutboxTable(OutboxTable.DEFAULT_NAME, "shop"));
                LeaseRequest heldRequest = LeaseStoreFixture.request(SEAT, "a");
                store.acquire(heldRequest);

                firewall.dropConnections();

                CompletableFuture<?> hangingCall = CompletableFuture.runAsync(outbox::senders);
                awaitLockRecovery(store, heldRequest);
                assertThatException().isThrownBy(hangingCall::join).withCauseInstanceOf(DataAccessException.class);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB"})
    void firstReadOfJobsSucceeds(RealDatabase database) {
        String url = database.url();
        int port = URI.create(url.substring("jdbc:".length())).getPort();
        RealDatabase.runScript(database.dataSource(), JobTable.SCRIPT, sql -> sql);
        try (Firewall firewall = new Firewall(port);
                DedicatedConnections connections = new DedicatedConnections(
                        new DriverManagerDataSource(url.replace(":" + port, ":" + firewall.port())),
                        new LockTable(LockTable.DEFAULT_NAME))) {
            JdbcJobStore store =
                    new JdbcJobStore(connections, new JobTable(JobTable.DEFAULT_NAME, "shop"), Duration.ofMinutes(1));
            Instant before = store.read(List.of("report")).now();
            long usedAt = System.nanoTime();
            awaitRecovery().until(() -> System.nanoTime() - usedAt > IDLE_TIME.toNanos());

            firewall.dropConnections();

            assertThat(store.read(List.of("report")).now()).isAfter(before);
        }
    }

    private static void awaitLockRecovery(BlockingLeaseStore store, LeaseRequest heldRequest) {
        awaitRecovery().until(() -> store.renew(heldRequest) instanceof RenewAnswer.Renewed);
        awaitRecovery().until(() -> store.acquire(LeaseStoreFixture.request(SEAT, "b")) instanceof AcquireAnswer.Busy);
    }

    private static void awaitWakeUp(RedisWakeUps wakeUps, String prefix) {
        Resource other = Resource.named(UUID.randomUUID().toString());
        List<Resource> received = new CopyOnWriteArrayList<>();
        wakeUps.subscribe(received::add);
        awaitRecovery().until(() -> {
            new StringRedisTemplate(RealRedis.connections())
                    .convertAndSend(prefix + ":wake-ups", SharedWakeUps.text(SharedWakeUps.EVERYBODY, other));
            return received.contains(other);
        });
    }

    private static ConditionFactory awaitRecovery() {
        return Awaitility.await().ignoreExceptions().atMost(Duration.ofSeconds(45));
    }

    private static final class Firewall implements AutoCloseable {

        private final Wire proxyForOldConnections;
        private final Wire frontProxy;
        private final int serverPort;
        private volatile boolean hasDropped;

        Firewall(int serverPort) {
            this.serverPort = serverPort;
            this.proxyForOldConnections = new Wire(0, serverPort);
            this.frontProxy = new Wire(0, this::targetPort);
        }

        private int targetPort() {
            return hasDropped ? serverPort : proxyForOldConnections.port();
        }

        int port() {
            return frontProxy.port();
        }

        void dropConnections() {
            hasDropped = true;
            proxyForOldConnections.silence(true, true);
        }

        @Override
        public void close() {
            frontProxy.close();
            proxyForOldConnections.close();
        }
    }
}
