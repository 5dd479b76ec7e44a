package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.election.InstanceCoordinator;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.jdbc.JdbcLeaseStore;
import io.coordination.jdbc.LockTable;
import io.coordination.jdbc.UnknownDataSource;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Lease;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockStatus;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import io.coordination.lock.ThreadedLeaseStore;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.spring.autoconfigure.internal.startup.CoordinationFailureAnalyzer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class JdbcLocksAutoConfigurationTests {

    private static final Resource SEAT = Resource.of("seat", "12");
    private static final LockOptions NO_WAIT = LockOptions.defaults().withWaitAtMost(Duration.ZERO);

    private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
            .withPropertyValues("coordination.store=jdbc", "coordination.node-id=here")
            .withConfiguration(AutoConfigurations.of(
                    CoordinationAutoConfiguration.class,
                    CoordinationElectionAutoConfiguration.class,
                    JdbcLocksAutoConfiguration.class,
                    RedisLocksAutoConfiguration.class,
                    DataSourceAutoConfiguration.class,
                    DataSourceTransactionManagerAutoConfiguration.class));

    @Test
    void sweeperIsCreatedWithLazyInitialization() {
        contextRunner
                .withInitializer(
                        app -> app.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
                .run(app -> assertThat(app.getBeanFactory().containsSingleton("coordinationJdbcLockRuntime"))
                        .isTrue());
    }

    @ParameterizedTest
    @CsvSource({"local, 0", "jdbc, 1"})
    void startupUsesAtMostOneConnection(String store, int connections, @TempDir Path folder) {
        String database = "jdbc:h2:file:" + folder.resolve("shop");
        ApplicationContextRunner application = contextRunner
                .withConfiguration(AutoConfigurations.of(
                        JdbcInboxAutoConfiguration.class,
                        JdbcFencingAutoConfiguration.class,
                        CoordinationStateAutoConfiguration.class,
                        SharedStatesAutoConfiguration.class))
                .withPropertyValues("coordination.store=" + store);
        application
                .withPropertyValues("coordination.jdbc.initialize-schema=always", "spring.datasource.url=" + database)
                .run(first -> assertThat(first).hasNotFailed());

        AtomicInteger connectionCount = new AtomicInteger();
        application
                .withBean(DataSource.class, () -> new HikariDataSource() {
                    {
                        setJdbcUrl(database);
                    }

                    @Override
                    public Connection getConnection() throws SQLException {
                        connectionCount.incrementAndGet();
                        return super.getConnection();
                    }
                })
                .run(second -> assertThat(second).hasNotFailed());
        assertThat(connectionCount).hasValue(connections);
    }

    private static String urlProperty(String name) {
        return "spring.datasource.url=jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1";
    }

    @Test
    void instancesSharingADatabaseExcludeEachOther() {
        ApplicationContextRunner sharedDatabaseRunner = contextRunner.withPropertyValues(urlProperty("shared"));
        sharedDatabaseRunner.run(first -> sharedDatabaseRunner
                .withPropertyValues("coordination.node-id=there")
                .run(second -> {
                    DistributedLockManager firstLocks = first.getBean(DistributedLockManager.class);
                    DistributedLockManager secondLocks = second.getBean(DistributedLockManager.class);
                    assertThat(first).hasSingleBean(ThreadedLeaseStore.class);
                    assertThat(first.getBean(CoordinationNode.class).scope()).isEqualTo("table coordination_lock");

                    Lease lease = firstLocks.acquire(SEAT);
                    assertThat(secondLocks.tryAcquire(SEAT, NO_WAIT)).isEmpty();
                    CompletableFuture<Lease> waiting = secondLocks.acquireAsync(SEAT, secondLocks.optionsFor(SEAT));
                    Awaitility.await()
                            .untilAsserted(
                                    () -> assertThat(secondLocks.status(SEAT).map(LockStatus::elsewhere))
                                            .contains(new LockStatus.Elsewhere(
                                                    lease.holder().process(), lease.token())));
                    lease.close();
                    try (Lease next = waiting.get()) {
                        assertThat(next.token()).isGreaterThan(lease.token());
                    }
                }));
    }

    @Test
    void leaderIsElectedWithoutMemberList() {
        contextRunner
                .withPropertyValues(urlProperty("leads"), "coordination.election.groups.expiry.priority=1")
                .run(app -> Awaitility.await()
                        .until(() -> app.getBean(InstanceCoordinator.class).isLeader("expiry")));
    }

    @Test
    void leaseIsRenewedWhileTransactionHoldsOnlyConnection() {
        contextRunner
                .withPropertyValues(
                        urlProperty("one"),
                        "spring.datasource.hikari.maximum-pool-size=1",
                        "coordination.locks.lease=4s")
                .run(app -> new TransactionTemplate(app.getBean(PlatformTransactionManager.class))
                        .executeWithoutResult(status -> {
                            Lease lease = app.getBean(DistributedLockManager.class)
                                    .acquireAsync(
                                            SEAT,
                                            app.getBean(DistributedLockManager.class)
                                                    .optionsFor(SEAT))
                                    .join();

                            Awaitility.await().until(() -> lease.remaining().toMillis() < 3_500);
                            Awaitility.await("a renewal")
                                    .until(() -> lease.remaining().toMillis() > 3_500);
                            assertThat(lease.closeAndWait()).isTrue();
                        }));
    }

    @Test
    void unknownPoolLogsWarningAndIsNamedWhenExhausted(CapturedOutput output) {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl("jdbc:h2:mem:unknown-pool");
            pool.setMaximumPoolSize(1);
            contextRunner
                    .withBean(DataSource.class, () -> new UnknownDataSource(() -> pool))
                    .run(app -> {
                        DistributedLockManager locks = app.getBean(DistributedLockManager.class);
                        locks.run(SEAT, lease -> {});

                        try (Connection onlyConnection = pool.getConnection()) {
                            assertThat(onlyConnection.isClosed()).isFalse();
                            assertThatExceptionOfType(LockNotAcquiredException.class)
                                    .isThrownBy(
                                            () -> locks.acquire(SEAT, NO_WAIT.withWaitAtMost(Duration.ofMillis(500))))
                                    .withMessageContainingAll(
                                            "The connection pool " + UnknownDataSource.class.getName(), "exhausted")
                                    .withMessageNotContaining("check the store");
                        }
                        assertThat(output.getAll()).containsOnlyOnce("Locks cannot open dedicated connections");
                    });
        }
    }

    @Test
    void exhaustedHikariPoolIsNamed() throws Exception {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl("jdbc:h2:mem:exhausted");
            pool.setPoolName("orders");
            pool.setMaximumPoolSize(1);
            JdbcLeaseStore store =
                    new JdbcLeaseStore(pool, new LockTable(LockTable.DEFAULT_NAME), Duration.ofMinutes(1), null);
            Connection onlyConnection = pool.getConnection();

            CompletableFuture<?> waiting = CompletableFuture.runAsync(store::warning);

            Awaitility.await()
                    .untilAsserted(() -> assertThat(store.bottleneck()).startsWith("The connection pool orders "));
            onlyConnection.close();
            waiting.join();
            assertThat(store.bottleneck()).isNull();
        }
    }

    @Test
    void namedDataSourceProvidesOnlyTheSettings() {
        AtomicInteger connectionCount = new AtomicInteger();
        contextRunner
                .withPropertyValues("coordination.jdbc.data-source=forLocks")
                .withBean(
                        "business",
                        DataSource.class,
                        () -> new DriverManagerDataSource("jdbc:h2:mem:business"),
                        bean -> bean.setPrimary(true))
                .withBean(
                        "forLocks",
                        DataSource.class,
                        () ->
                                new DelegatingDataSource(
                                        new DriverManagerDataSource("jdbc:h2:mem:aside;DB_CLOSE_DELAY=-1")) {
                                    @Override
                                    public Connection getConnection() throws SQLException {
                                        connectionCount.incrementAndGet();
                                        return super.getConnection();
                                    }
                                })
                .run(app -> {
                    connectionCount.set(0);
                    app.getBean(DistributedLockManager.class).run(SEAT, lease -> {});
                    assertThat(connectionCount).hasValue(0);
                });
    }

    @Test
    void connectionDetailsAreUsed(CapturedOutput output) {
        JdbcConnectionDetails details = new JdbcConnectionDetails() {
            @Override
            public String getUsername() {
                return "shop";
            }

            @Override
            public String getPassword() {
                return "secret";
            }

            @Override
            public String getJdbcUrl() {
                return "jdbc:h2:mem:details;DB_CLOSE_DELAY=-1";
            }
        };
        contextRunner
                .withPropertyValues(urlProperty("overridden"))
                .withBean(JdbcConnectionDetails.class, () -> details)
                .run(app -> {
                    app.getBean(DistributedLockManager.class).run(SEAT, lease -> {});

                    assertThat(new JdbcTemplate(app.getBean(DataSource.class))
                                    .queryForList("select lock_key from coordination_lock", String.class))
                            .containsExactly("12");
                    assertThat(output).doesNotContain("Locks cannot open dedicated connections");
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"always", "never"})
    void unsupportedDatabaseIsRejectedBeforeCreatingTables(String initialization) {
        String database = "jdbc:hsqldb:mem:unsupported";
        contextRunner
                .withConfiguration(
                        AutoConfigurations.of(JdbcFencingAutoConfiguration.class, JdbcInboxAutoConfiguration.class))
                .withPropertyValues(
                        "spring.datasource.url=" + database, "coordination.jdbc.initialize-schema=" + initialization)
                .run(failedApp -> assertThat(failedApp)
                        .getFailure()
                        .rootCause()
                        .isInstanceOfSatisfying(
                                InvalidConfigurationPropertyValueException.class,
                                e -> assertThat(e.getReason()).contains("not on HSQL Database Engine")));

        assertThat(new JdbcTemplate(new DriverManagerDataSource(database, "sa", ""))
                        .queryForList("select table_name from information_schema.tables where table_schema = 'PUBLIC'"))
                .isEmpty();
    }

    @Test
    void guardWorksOnDatabaseThatDoesNotSupportLocks() {
        contextRunner
                .withConfiguration(AutoConfigurations.of(JdbcFencingAutoConfiguration.class))
                .withPropertyValues("spring.datasource.url=jdbc:hsqldb:mem:guarded", "coordination.store=local")
                .run(app -> new TransactionTemplate(app.getBean(PlatformTransactionManager.class))
                        .executeWithoutResult(status -> {
                            JdbcFencingGuard guard = app.getBean(JdbcFencingGuard.class);
                            guard.check(SEAT, new FencingToken(9));
                            assertThatExceptionOfType(StaleTokenException.class)
                                    .isThrownBy(() -> guard.check(SEAT, new FencingToken(8)));
                        }));
    }

    @Test
    void missingDataSourceFailsStartup() {
        new ApplicationContextRunner()
                .withPropertyValues("coordination.store=jdbc")
                .withConfiguration(
                        AutoConfigurations.of(CoordinationAutoConfiguration.class, JdbcLocksAutoConfiguration.class))
                .run(failedApp -> assertThat(failedApp)
                        .getFailure()
                        .rootCause()
                        .isInstanceOfSatisfying(
                                InvalidConfigurationPropertyValueException.class,
                                e -> assertThat(e.getReason()).contains("There is no DataSource")));
    }

    @Test
    void unsupportedDatabaseModeFailsStartup() {
        contextRunner
                .withPropertyValues(urlProperty("oracle") + ";MODE=Oracle")
                .run(failedApp -> assertThat(failedApp)
                        .getFailure()
                        .rootCause()
                        .isInstanceOfSatisfying(InvalidConfigurationPropertyValueException.class, e -> {
                            var report = new CoordinationFailureAnalyzer().analyze(e);
                            assertThat(report.getDescription()).contains("MODE=Oracle", "coordination.store=local");
                            assertThat(report.getAction()).contains("coordination.store");
                        }));
    }

    @Test
    void missingTableFailsStartup() {
        contextRunner
                .withPropertyValues(urlProperty("missing"), "coordination.jdbc.initialize-schema=never")
                .run(failedApp -> assertThat(failedApp)
                        .getFailure()
                        .rootCause()
                        .isInstanceOfSatisfying(
                                InvalidConfigurationPropertyValueException.class,
                                e -> assertThat(e.getReason())
                                        .contains(
                                                "coordination_lock",
                                                "R__coordination_tables.sql",
                                                "initialize-schema")));
    }
}
