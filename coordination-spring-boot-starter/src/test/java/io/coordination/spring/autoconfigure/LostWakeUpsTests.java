package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.support.server.RealRedis;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/** Tests that waiters detect a free lock without a notification, long before the lease would have expired. */
@Tag("system")
public class LostWakeUpsTests {

    private static final Resource SEAT = Resource.of("seat", "lost wake-ups");
    private static final LockOptions LONG_WAIT =
            LockOptions.defaults().withLease(Duration.ofHours(1)).withWaitAtMost(Duration.ofMinutes(1));

    public static final ApplicationContextRunner CONTEXT_RUNNER = new ApplicationContextRunner()
            .withPropertyValues("spring.application.name=box")
            .withConfiguration(AutoConfigurations.of(
                    CoordinationAutoConfiguration.class,
                    JdbcLocksAutoConfiguration.class,
                    RedisLocksAutoConfiguration.class,
                    DataSourceAutoConfiguration.class));

    @Test
    void waiterPollsDatabaseWithoutNotifications() {
        assertWaiterAcquiresReleasedLock(CONTEXT_RUNNER.withPropertyValues(
                "coordination.store=jdbc", "spring.datasource.url=jdbc:h2:mem:waiters;DB_CLOSE_DELAY=-1"));
    }

    @Test
    void waiterPollsRedisWithoutChannelPermission() {
        try (RedisConnection admin = RealRedis.connections().getConnection()) {
            Object unused = admin.execute("ACL", toArguments("SETUSER silent on >secret ~* +@all resetchannels"));
        }
        RedisStandaloneConfiguration restricted = new RedisStandaloneConfiguration(
                "localhost", RealRedis.connections().getPort());
        restricted.setUsername("silent");
        restricted.setPassword("secret");
        assertWaiterAcquiresReleasedLock(CONTEXT_RUNNER
                .withPropertyValues("coordination.store=redis")
                .withBean(RedisConnectionFactory.class, () -> new LettuceConnectionFactory(restricted)));
    }

    @Test
    void waiterPollsRedisCluster() {
        assertWaiterAcquiresReleasedLock(CONTEXT_RUNNER
                .withPropertyValues("coordination.store=redis")
                .withBean(RedisConnectionFactory.class, RealRedis.cluster()::connections));
    }

    private static byte[][] toArguments(String command) {
        return Arrays.stream(command.split(" ")).map(String::getBytes).toArray(byte[][]::new);
    }

    static void assertWaiterAcquiresReleasedLock(ApplicationContextRunner runner) {
        runner.withPropertyValues("coordination.node-id=here")
                .run(holderContext -> runner.withPropertyValues("coordination.node-id=there")
                        .run(waiterContext -> {
                            DistributedLockManager waiter = waiterContext.getBean(DistributedLockManager.class);
                            Lease held = holderContext
                                    .getBean(DistributedLockManager.class)
                                    .acquire(SEAT, LONG_WAIT);
                            CompletableFuture<Lease> next = waiter.acquireAsync(SEAT, LONG_WAIT);
                            Awaitility.await("refused")
                                    .until(() ->
                                            waiter.locks().stream().anyMatch(status -> status.heldElsewhere() != null));

                            held.close();

                            try (Lease lease = next.join()) {
                                assertThat(lease.token()).isGreaterThan(held.token());
                            }
                        }));
    }
}
