package io.coordination.spring.autoconfigure;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.coordination.jdbc.UnknownDataSource;
import io.coordination.jdbc.internal.connection.BorrowedConnections;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.TableInitializer;
import io.coordination.jdbc.internal.schema.TableSet;
import io.coordination.job.JobStore;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.support.server.Postgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.HotSwappableTargetSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;

/** Tests that locks and states reach the right database, whatever the application does with its data sources. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("system")
class StoreConnectionsTests {

    private static final Resource SEAT = Resource.of("seat", "12");
    private static final LockOptions ONCE = LockOptions.defaults().withWaitAtMost(Duration.ZERO);
    private static final LockOptions ONE_HOUR =
            LockOptions.defaults().withLease(Duration.ofHours(1)).withMaximumHold(Duration.ofHours(2));
    private static final StateDefinition<String, String> ORDER = StateDefinition.<String, String>named("order")
            .initial("new")
            .ends("paid")
            .transition("new", "paid", transition -> transition.on("pay"))
            .build();

    private final ThreadLocal<String> tenant = new InheritableThreadLocal<>();
    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withPropertyValues(
                    "spring.application.name=shop",
                    "coordination.store=jdbc",
                    "coordination.peers.enabled=false",
                    "coordination.jdbc.initialize-schema=always")
            .withConfiguration(AutoConfigurations.of(
                    CoordinationAutoConfiguration.class,
                    JdbcLocksAutoConfiguration.class,
                    CoordinationStateAutoConfiguration.class,
                    SharedStatesAutoConfiguration.class,
                    JobsAutoConfiguration.class));

    /** The ways in which an application can lead its connections elsewhere. */
    enum Routing {
        SPRING_ROUTER,
        UNKNOWN_KIND
    }

    private DataSource route(Routing kind, Supplier<Boolean> isOther, DataSource main, DataSource other) {
        if (kind == Routing.UNKNOWN_KIND) {
            return new UnknownDataSource(() -> isOther.get() ? other : main);
        }
        AbstractRoutingDataSource router = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return isOther.get();
            }
        };
        router.setTargetDataSources(Map.of(true, other));
        router.setDefaultTargetDataSource(main);
        router.afterPropertiesSet();
        return router;
    }

    private static DriverManagerDataSource h2() {
        DriverManagerDataSource database =
                new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        Stream.of(Feature.LOCK, Feature.JOB)
                .forEach(feature -> new TableInitializer(BorrowedConnections.ofCaller(database), () -> {}, List.of())
                        .create(new TableSet(feature, feature.defaultName)));
        return database;
    }

    private static HikariDataSource pool(DataSource database) {
        HikariDataSource pool = new HikariDataSource();
        pool.setDataSource(database);
        pool.setMaximumPoolSize(1);
        return pool;
    }

    private static List<String> rows(DataSource database, String query) {
        return new JdbcTemplate(database).queryForList(query, String.class);
    }

    @ParameterizedTest
    @EnumSource
    void tenantOfTheCallerDoesNotMoveLocksOrJobs(Routing kind) {
        DataSource main = h2();
        DataSource red = h2();
        application
                .withBean(DataSource.class, () -> route(kind, () -> tenant.get() != null, main, red))
                .run(context -> {
                    DistributedLockManager locks = context.getBean(DistributedLockManager.class);
                    JobStore jobs = context.getBean(JobStore.class);
                    tenant.set("red");
                    try (Lease lease = locks.acquire(SEAT)) {
                        jobs.replace(List.of(new JobStore.Change("report", 0, new JobStore.Row(1, "state"), "")));

                        assertThat(jobs.read(List.of("report")).rows()).containsKey("report");
                        assertThat(lease.state()).isEqualTo(LeaseState.HELD);
                    } finally {
                        tenant.remove();
                    }
                });

        assertThat(rows(main, "select lock_name from coordination_lock")).containsExactly("seat");
        assertThat(rows(red, "select id from coordination_lock union select id from coordination_job"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"replaced pool", "changed URL", "SPRING_ROUTER", "UNKNOWN_KIND"})
    void locksFollowASwitchAndEndOldLeases(String way, CapturedOutput output) {
        DriverManagerDataSource blue = h2();
        DriverManagerDataSource green = h2();
        AtomicBoolean isGreen = new AtomicBoolean();
        HotSwappableTargetSource current = new HotSwappableTargetSource(blue);
        DataSource dataSource = switch (way) {
            case "replaced pool" -> ProxyFactory.getProxy(DataSource.class, current);
            case "changed URL" -> blue;
            default -> route(Routing.valueOf(way), isGreen::get, blue, green);
        };
        application.withBean(DataSource.class, () -> dataSource).run(context -> {
            DistributedLockManager locks = context.getBean(DistributedLockManager.class);
            Lease old = locks.acquire(SEAT, ONE_HOUR);

            isGreen.set(true);
            current.swap(green);
            if (way.equals("changed URL")) {
                blue.setUrl(green.getUrl());
            }

            try (Lease next = locks.acquire(Resource.named("report"))) {
                assertThat(old.state()).isEqualTo(LeaseState.LOST);
                assertThat(next.state()).isEqualTo(LeaseState.HELD);
                assertThat(rows(green, "select lock_name from coordination_lock"))
                        .containsExactly("report");
            }
        });
        assertThat(output.getAll()).containsOnlyOnce("Locks follow it, and the 1 leases");
    }

    @Test
    void newPoolForTheSameDatabaseKeepsLeases() {
        DriverManagerDataSource database = h2();
        HotSwappableTargetSource current = new HotSwappableTargetSource(database);
        application
                .withBean(DataSource.class, () -> ProxyFactory.getProxy(DataSource.class, current))
                .run(context -> {
                    DistributedLockManager locks = context.getBean(DistributedLockManager.class);
                    try (Lease held = locks.acquire(SEAT, ONE_HOUR)) {
                        current.swap(new DriverManagerDataSource(database.getUrl()));
                        locks.run(Resource.named("report"), lease -> {});

                        assertThat(held.state()).isEqualTo(LeaseState.HELD);
                    }
                });
    }

    @Test
    void namedPoolThatTheApplicationAlsoUsesStarvesNoLockAndRollsBackStates() {
        try (HikariDataSource writer = pool(Postgres.start())) {
            new TableInitializer(BorrowedConnections.ofCaller(writer), () -> {}, List.of())
                    .create(new TableSet(Feature.STATE, "coordination_state"));
            DataSource split = new LazyConnectionDataSourceProxy(writer);
            application
                    .withPropertyValues("coordination.jdbc.data-source=writer")
                    .withBean("writer", DataSource.class, () -> writer)
                    .withBean("split", DataSource.class, () -> split, definition -> definition.setPrimary(true))
                    .run(context -> {
                        JdbcTransactionManager transactions = new JdbcTransactionManager(split);
                        var transaction = transactions.getTransaction(null);
                        context.getBean(SharedStates.class)
                                .of(ORDER, "17")
                                .fire("pay")
                                .orThrow();
                        assertThat(rows(split, "select state from coordination_state"))
                                .containsExactly("paid");
                        context.getBean(DistributedLockManager.class)
                                .acquire(SEAT, ONCE)
                                .close();
                        transactions.rollback(transaction);

                        assertThat(rows(split, "select state from coordination_state"))
                                .isEmpty();
                    });
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    @Timeout(60)
    void missingTableFailsAtOnceAndNamesItsSchema(int permits) {
        DataSource database = h2();
        application.withBean(DataSource.class, () -> database).run(context -> {
            new JdbcTemplate(database)
                    .execute(
                            "create schema sales; create table sales.coordination_lock (id int); drop table coordination_lock");

            assertThatExceptionOfType(LockNotAcquiredException.class)
                    .isThrownBy(() -> context.getBean(DistributedLockManager.class)
                            .acquire(
                                    SEAT,
                                    LockOptions.defaults()
                                            .withWaitAtMost(Duration.ofHours(1))
                                            .withPermits(permits)))
                    .withMessageContainingAll(
                            "The table coordination_lock is missing",
                            "coordination.jdbc.lock-table=SALES.coordination_lock");
        });
    }

    @Test
    void startupNamesTheSchemaThatHasTheTable() {
        PGSimpleDataSource database = Postgres.start();
        new JdbcTemplate(database).execute("create schema sales; create table sales.coordination_lock (id int)");

        application
                .withPropertyValues("coordination.jdbc.initialize-schema=never")
                .withBean(DataSource.class, () -> database)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("coordination.jdbc.lock-table=sales.coordination_lock"));
    }

    @Test
    void databaseThatIsStartingGetsOneAttemptAndItsTablesLater() {
        DataSource database = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        AtomicBoolean isStarting = new AtomicBoolean(true);
        AtomicInteger attempts = new AtomicInteger();
        Thread startup = Thread.currentThread();
        DataSource starting = new DriverManagerDataSource(((DriverManagerDataSource) database).getUrl()) {
            @Override
            public Connection getConnection() throws SQLException {
                if (isStarting.get()) {
                    attempts.addAndGet(Thread.currentThread() == startup ? 1 : 0);
                    throw new SQLException("FATAL: the database system is starting up", "57P03");
                }
                return database.getConnection();
            }
        };

        application.withBean(DataSource.class, () -> starting).run(context -> {
            JobStore jobs = context.getBean(JobStore.class);
            context.getBean(SharedStates.class);
            assertThat(attempts).hasValue(1);

            isStarting.set(false);
            context.getBean(DistributedLockManager.class).run(SEAT, lease -> {});
            eventually(() -> assertThat(rows(database, "select TABLE_NAME from INFORMATION_SCHEMA.TABLES"))
                    .contains("COORDINATION_STATE", "COORDINATION_JOB"));
            assertThat(jobs.warning()).isNull();
        });
    }

    @Test
    void unknownErrorDoesNotMoveJobsIntoMemory() {
        PGSimpleDataSource database = Postgres.start();
        database.setStringType("unspecified");
        application.withBean(DataSource.class, () -> database).run(context -> {
            JobStore jobs = context.getBean(JobStore.class);
            jobs.replace(List.of(new JobStore.Change("report", 0, new JobStore.Row(1, "state"), "first\n")));
            assertThat(jobs.replace(
                            List.of(new JobStore.Change("report", 1, new JobStore.Row(2, "state"), "second\n"))))
                    .containsExactly("report");

            // The statement now fails with an error of the same class as a missing table
            new JdbcTemplate(database).execute("alter table coordination_job alter version type text");

            assertThatThrownBy(() ->
                            jobs.replace(List.of(new JobStore.Change("report", 2, new JobStore.Row(3, "state"), ""))))
                    .isInstanceOf(DataAccessException.class);
            assertThat(jobs.warning()).isNull();
        });
    }
}
