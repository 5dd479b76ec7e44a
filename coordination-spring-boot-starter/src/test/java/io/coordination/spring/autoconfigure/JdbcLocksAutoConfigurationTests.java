package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.election.InstanceCoordinator;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockStatus;
import io.coordination.lock.Resource;
import io.coordination.lock.ThreadedLeaseStore;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.time.Moment;
import io.coordination.time.TimeSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

@ExtendWith(OutputCaptureExtension.class)
class JdbcLocksAutoConfigurationTests {

    private static final Resource SEAT = Resource.of("seat", "12");
    private static final LockOptions ONCE = LockOptions.defaults().withWaitAtMost(Duration.ZERO);

    private final ApplicationContextRunner context = new ApplicationContextRunner()
            .withPropertyValues("coordination.store=jdbc", "coordination.node-id=here")
            .withConfiguration(AutoConfigurations.of(
                    CoordinationAutoConfiguration.class,
                    CoordinationElectionAutoConfiguration.class,
                    JdbcLocksAutoConfiguration.class,
                    RedisLocksAutoConfiguration.class,
                    DataSourceAutoConfiguration.class,
                    DataSourceTransactionManagerAutoConfiguration.class));

    @Test
    void oldRowsAreRemovedAlsoWhereAllBeansAreLazy() {
        context.withInitializer(
                        app -> app.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
                .run(app -> assertThat(app.getBeanFactory().containsSingleton("coordinationLockTableSweeper"))
                        .isTrue());
    }

    @ParameterizedTest
    @CsvSource({"local, 0", "jdbc, 1"})
    void theStartTakesOneConnectionAtMost(String store, int connections, @TempDir Path folder) {
        String database = "jdbc:h2:file:" + folder.resolve("shop");
        ApplicationContextRunner application = context.withConfiguration(AutoConfigurations.of(
                        JdbcInboxAutoConfiguration.class,
                        JdbcFencingAutoConfiguration.class,
                        CoordinationStateAutoConfiguration.class,
                        SharedStatesAutoConfiguration.class))
                .withPropertyValues("coordination.store=" + store);
        application
                .withPropertyValues("coordination.jdbc.initialize-schema=always", "spring.datasource.url=" + database)
                .run(first -> assertThat(first).hasNotFailed());

        AtomicInteger taken = new AtomicInteger();
        application
                .withBean(DataSource.class, () -> new HikariDataSource() {
                    {
                        setJdbcUrl(database);
                    }

                    @Override
                    public Connection getConnection() throws SQLException {
                        taken.incrementAndGet();
                        return super.getConnection();
                    }
                })
                .run(second -> assertThat(second).hasNotFailed());
        assertThat(taken).hasValue(connections);
    }

    private static String url(String name) {
        return "spring.datasource.url=jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1";
    }

    @Test
    void instancesWithOneDatabaseExcludeEachOther() {
        ApplicationContextRunner shared = context.withPropertyValues(url("shared"));
        shared.run(here -> shared.withPropertyValues("coordination.node-id=there")
                .run(there -> {
                    DistributedLockManager locksHere = here.getBean(DistributedLockManager.class);
                    DistributedLockManager locksThere = there.getBean(DistributedLockManager.class);
                    assertThat(here).hasSingleBean(ThreadedLeaseStore.class);
                    assertThat(here.getBean(CoordinationNode.class).scope()).isEqualTo("table coordination_lock");

                    Lease lease = locksHere.acquire(SEAT);
                    assertThat(locksThere.tryAcquire(SEAT, ONCE)).isEmpty();
                    CompletableFuture<Lease> waiting = locksThere.acquireAsync(SEAT, locksThere.optionsFor(SEAT));
                    Awaitility.await()
                            .untilAsserted(
                                    () -> assertThat(locksThere.status(SEAT).map(LockStatus::elsewhere))
                                            .contains(new LockStatus.Elsewhere(
                                                    lease.holder().process(), lease.token())));
                    lease.close();
                    try (Lease next = waiting.get()) {
                        assertThat(next.token()).isGreaterThan(lease.token());
                    }
                }));
    }

    @Test
    void whoeverTakesTheLeaseLeadsWhereNoInstancesAreListed() {
        context.withPropertyValues(url("leads"), "coordination.election.groups.expiry.priority=1")
                .run(started -> Awaitility.await()
                        .until(() -> started.getBean(InstanceCoordinator.class).isLeader("expiry")));
    }

    @Test
    void withOneConnectionALeaseIsLostInWordsDuringATransactionAndNothingHangs(CapturedOutput output) {
        // The short lease must not run out before the transaction has the connection
        StandingClock clock = new StandingClock();
        context.withPropertyValues(
                        url("one"), "spring.datasource.hikari.maximum-pool-size=1", "coordination.locks.lease=1s")
                .withBean(TimeSource.class, () -> clock)
                .run(started -> {
                    assertThat(output).contains("The pool has one connection");
                    TransactionTemplate transaction =
                            new TransactionTemplate(started.getBean(PlatformTransactionManager.class));
                    JdbcTemplate jdbc = new JdbcTemplate(started.getBean(DataSource.class));
                    AtomicReference<Lease> lost = new AtomicReference<>();

                    assertThatExceptionOfType(LeaseLostException.class)
                            .isThrownBy(() -> started.getBean(DistributedLockManager.class)
                                    .run(
                                            SEAT,
                                            lease -> transaction.executeWithoutResult(status -> {
                                                jdbc.queryForObject("select 1", Integer.class);
                                                lost.set(lease);
                                                clock.start();
                                                Awaitility.await().until(() -> lease.state() == LeaseState.LOST);
                                            })))
                            .withMessageContaining("seat");

                    try (Lease next =
                            started.getBean(DistributedLockManager.class).acquire(SEAT)) {
                        assertThat(next.token()).isGreaterThan(lost.get().token());
                    }
                });
    }

    @Test
    void withoutADatabaseItIsSaidWhatIsMissing() {
        new ApplicationContextRunner()
                .withPropertyValues("coordination.store=jdbc")
                .withConfiguration(
                        AutoConfigurations.of(CoordinationAutoConfiguration.class, JdbcLocksAutoConfiguration.class))
                .run(failed -> assertThat(failed)
                        .getFailure()
                        .rootCause()
                        .isInstanceOfSatisfying(
                                InvalidConfigurationPropertyValueException.class,
                                e -> assertThat(e.getReason()).contains("There is no DataSource")));
    }

    @Test
    void aDatabaseThatCannotKeepLocksIsSaidAtTheStart() {
        context.withPropertyValues(url("oracle") + ";MODE=Oracle")
                .run(failed -> assertThat(failed)
                        .getFailure()
                        .rootCause()
                        .isInstanceOfSatisfying(
                                InvalidConfigurationPropertyValueException.class,
                                e -> assertThat(e.getReason()).contains("MODE=Oracle", "coordination.store=local")));
    }

    @Test
    void aMissingTableIsSaidAtTheStart() {
        context.withPropertyValues(url("missing"), "coordination.jdbc.initialize-schema=never")
                .run(failed -> assertThat(failed)
                        .getFailure()
                        .rootCause()
                        .isInstanceOfSatisfying(
                                InvalidConfigurationPropertyValueException.class,
                                e -> assertThat(e.getReason())
                                        .contains("coordination_lock", "lock.sql", "initialize-schema")));
    }

    /** Stands still until it is started, and then runs as the clock of this machine. */
    private static final class StandingClock implements TimeSource {

        private final TimeSource real = new SystemTimeSource();
        private final Moment first = real.now();
        private volatile long startedAt = Long.MAX_VALUE;

        void start() {
            startedAt = real.nanos();
        }

        @Override
        public Moment now() {
            long now = real.nanos();
            long passed = now - Math.min(now, startedAt);
            return new Moment(first.nanos() + passed, first.micros() + passed / 1_000);
        }
    }
}
