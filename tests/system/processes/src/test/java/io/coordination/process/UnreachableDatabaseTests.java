package io.coordination.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.jdbc.JdbcLeaseStore;
import io.coordination.jdbc.LockTable;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLoss;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.lock.ThreadedLeaseStore;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.test.network.Wire;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** Tests locks during and after a database outage or restart. */
class UnreachableDatabaseTests {

    private static final LockOptions OPTIONS =
            LockOptions.defaults().withLease(Duration.ofSeconds(2)).withWaitAtMost(Duration.ofSeconds(1));
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final Resource SEAT = Resource.named("seat");

    @TempDir
    private Path dataDirectory;

    private EmbeddedPostgres postgres;
    private Wire databaseProxy;
    private HikariDataSource pool;
    private ThreadedLeaseStore store;
    private DistributedLockManager locks;

    @BeforeEach
    void start() throws IOException {
        postgres = postgres().start();
        new ResourceDatabasePopulator(new ClassPathResource(LockTable.SCRIPT)).execute(postgres.getPostgresDatabase());
        databaseProxy = new Wire(0, postgres.getPort());
        pool = new HikariDataSource();
        pool.setJdbcUrl("jdbc:postgresql://localhost:" + databaseProxy.port() + "/postgres?user=postgres");
        pool.setConnectionTimeout(TIMEOUT.toMillis());
        SystemTimeSource time = new SystemTimeSource();
        store = new ThreadedLeaseStore(
                new JdbcLeaseStore(pool, new LockTable(LockTable.DEFAULT_NAME), TIMEOUT, null),
                "test",
                TIMEOUT,
                time,
                new SystemScheduler(time));
        locks = new LockManagerBuilder().store(store).timeSource(time).build();
    }

    private EmbeddedPostgres.Builder postgres() {
        return EmbeddedPostgres.builder()
                .setDataDirectory(dataDirectory.resolve("postgres"))
                .setCleanDataDirectory(false);
    }

    @AfterEach
    void stop() throws IOException {
        locks.close();
        store.close();
        pool.close();
        databaseProxy.close();
        postgres.close();
    }

    @Test
    void leaseIsLostDuringAnOutageAndLocksRecoverAfterIt() throws Exception {
        Lease lease = locks.acquire(SEAT, OPTIONS);
        List<LeaseLoss> losses = new CopyOnWriteArrayList<>();
        lease.onLost(losses::add);

        databaseProxy.silence(true, true);

        Awaitility.await().until(() -> lease.state() != LeaseState.HELD);
        Awaitility.await().until(() -> lease.state() == LeaseState.LOST);
        Awaitility.await("the listener is notified on another thread").until(() -> !losses.isEmpty());
        assertThat(losses).extracting(LeaseLoss::reason).containsExactly(LeaseLoss.Reason.EXPIRED);
        assertThatExceptionOfType(LockNotAcquiredException.class)
                .isThrownBy(() -> locks.acquire(SEAT, OPTIONS))
                .satisfies(exception ->
                        assertThat(exception.reason()).isEqualTo(LockNotAcquiredException.Reason.STORE_UNAVAILABLE))
                .withMessageContaining("the request to the store failed");
        assertThat(store.problem()).isNotNull();

        databaseProxy.heal();

        try (Lease nextLease = locks.acquire(SEAT, OPTIONS.withWaitAtMost(Duration.ofSeconds(60)))) {
            assertThat(nextLease.token()).isGreaterThan(lease.token());
        }
        assertThat(store.problem()).isNull();
    }

    @Test
    void heldLeaseSurvivesADatabaseRestart() throws Exception {
        LockOptions longLeaseOptions = OPTIONS.withLease(Duration.ofMinutes(1));
        Lease lease = locks.acquire(SEAT, longLeaseOptions);
        int port = postgres.getPort();

        postgres.close();
        postgres = postgres().setPort(port).start();

        try (DistributedLockManager otherManager =
                new LockManagerBuilder().nodeId("elsewhere").store(store).build()) {
            // Connections from before the restart fail first
            Awaitility.await()
                    .ignoreExceptionsInstanceOf(LockNotAcquiredException.class)
                    .until(() -> otherManager
                            .tryAcquire(SEAT, longLeaseOptions.withWaitAtMost(Duration.ZERO))
                            .isEmpty());
            assertThat(lease.state()).isEqualTo(LeaseState.HELD);
            lease.close();
            try (Lease nextLease =
                    otherManager.acquire(SEAT, longLeaseOptions.withWaitAtMost(Duration.ofSeconds(60)))) {
                assertThat(nextLease.token()).isGreaterThan(lease.token());
            }
        }
    }
}
