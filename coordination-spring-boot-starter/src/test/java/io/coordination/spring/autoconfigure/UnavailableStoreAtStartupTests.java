package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.support.server.FreePort;
import io.coordination.test.network.Wire;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import redis.embedded.RedisServer;

/** Tests an application that starts before the database or Redis that stores its locks. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("system")
class UnavailableStoreAtStartupTests {

    private static final Resource SEAT = Resource.named("seat");
    private static final LockOptions SHORT_WAIT = LockOptions.defaults().withWaitAtMost(Duration.ofSeconds(1));

    private final int port = FreePort.find();
    private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
            .withPropertyValues("spring.application.name=shop")
            .withConfiguration(AutoConfigurations.of(
                    CoordinationAutoConfiguration.class,
                    JdbcLocksAutoConfiguration.class,
                    RedisLocksAutoConfiguration.class,
                    DataSourceAutoConfiguration.class));

    @Test
    void locksWorkOnceTheDatabaseIsAvailable(CapturedOutput output) throws Exception {
        PGSimpleDataSource database = EmptyPostgres.createDatabase();
        assertLocksWorkOnceStoreStarts(
                contextRunner.withPropertyValues(
                        "coordination.store=jdbc",
                        "coordination.jdbc.initialize-schema=always",
                        "spring.datasource.url=jdbc:postgresql://localhost:" + port + "/" + database.getDatabaseName(),
                        "spring.datasource.username=postgres",
                        "spring.datasource.hikari.connection-timeout=250"),
                () -> new Wire(port, database.getPortNumbers()[0]));
        assertThat(output).contains("The store jdbc cannot be used, so no lock is granted for now");
    }

    @Test
    void databaseBecomesAvailableDuringStartup() throws Exception {
        assertLocksWorkOnceStoreStarts(
                contextRunner
                        .withPropertyValues("coordination.store=jdbc", "coordination.jdbc.initialize-schema=always")
                        .withBean(DataSource.class, InitiallyUnavailableDataSource::new),
                () -> () -> {});
    }

    /** Refuses the first connection, which would have created the table. */
    private static final class InitiallyUnavailableDataSource extends DelegatingDataSource {

        private final AtomicBoolean isAvailable = new AtomicBoolean();

        InitiallyUnavailableDataSource() {
            super(new DriverManagerDataSource("jdbc:h2:mem:comes;DB_CLOSE_DELAY=-1"));
        }

        @Override
        public Connection getConnection() throws SQLException {
            if (!isAvailable.getAndSet(true)) {
                throw new SQLTransientConnectionException("The database is not available yet");
            }
            return super.getConnection();
        }
    }

    @Test
    void locksWorkOnceRedisIsAvailable(CapturedOutput output) throws Exception {
        assertLocksWorkOnceStoreStarts(
                contextRunner
                        .withPropertyValues("coordination.store=redis")
                        .withBean(RedisConnectionFactory.class, () -> new LettuceConnectionFactory("localhost", port)),
                () -> {
                    RedisServer server = new RedisServer(port);
                    server.start();
                    return server::stop;
                });
        assertThat(output).contains("The store redis cannot be used, so no lock is granted for now");
    }

    private static void assertLocksWorkOnceStoreStarts(
            ApplicationContextRunner runner, Callable<AutoCloseable> storeStarter) throws Exception {
        AtomicReference<AutoCloseable> storeServer = new AtomicReference<>(() -> {});
        try {
            runner.run(startedContext -> {
                DistributedLockManager locks = startedContext.getBean(DistributedLockManager.class);
                storeServer.set(storeStarter.call());
                Awaitility.await()
                        .atMost(Duration.ofMinutes(1))
                        .ignoreExceptionsInstanceOf(LockNotAcquiredException.class)
                        .until(() -> {
                            try (Lease lease = locks.acquire(SEAT, SHORT_WAIT)) {
                                return lease.token().value() > 0;
                            }
                        });
            });
        } finally {
            storeServer.get().close();
        }
    }
}
