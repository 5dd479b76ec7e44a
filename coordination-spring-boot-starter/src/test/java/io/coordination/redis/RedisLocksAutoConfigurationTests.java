package io.coordination.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockStatus;
import io.coordination.lock.Resource;
import io.coordination.lock.SharedWakeUps;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.spring.autoconfigure.CoordinationAutoConfiguration;
import io.coordination.spring.autoconfigure.RedisLocksAutoConfiguration;
import io.coordination.spring.internal.lock.RedisLockRuntime;
import io.coordination.support.server.RealRedis;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

@Tag("integration")
class RedisLocksAutoConfigurationTests {

    private static final Resource SEAT = Resource.of("seat", "12");

    private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
            .withPropertyValues("coordination.store=redis", "coordination.node-id=here", "spring.application.name=box")
            .withConfiguration(
                    AutoConfigurations.of(CoordinationAutoConfiguration.class, RedisLocksAutoConfiguration.class));

    static Stream<Supplier<RedisConnectionFactory>> clients() {
        RedisStandaloneConfiguration redis = new RedisStandaloneConfiguration(
                "localhost", RealRedis.connections().getPort());
        // The default Jedis timeout is only two seconds
        JedisClientConfiguration longTimeouts = JedisClientConfiguration.builder()
                .connectTimeout(Duration.ofMinutes(1))
                .readTimeout(Duration.ofMinutes(1))
                .usePooling()
                .build();
        return Stream.of(
                () -> new LettuceConnectionFactory(redis), () -> new JedisConnectionFactory(redis, longTimeouts));
    }

    @ParameterizedTest
    @MethodSource("clients")
    @Tag("servers")
    void instancesSharingRedisExcludeEachOther(Supplier<RedisConnectionFactory> client) {
        ApplicationContextRunner runnerWithClient = contextRunner.withBean(RedisConnectionFactory.class, client);
        runnerWithClient.run(first -> runnerWithClient
                .withPropertyValues("coordination.node-id=there")
                .run(second -> {
                    DistributedLockManager otherLocks = second.getBean(DistributedLockManager.class);
                    assertThat(first.getBean(CoordinationNode.class).scope()).isEqualTo("keys coordination:box:*");

                    Lease lease = first.getBean(DistributedLockManager.class)
                            .acquire(SEAT, LockOptions.defaults().withLease(Duration.ofHours(1)));
                    assertThat(otherLocks.tryAcquire(
                                    SEAT, LockOptions.defaults().withWaitAtMost(Duration.ZERO)))
                            .isEmpty();
                    CompletableFuture<Lease> waiting = otherLocks.acquireAsync(SEAT, otherLocks.optionsFor(SEAT));
                    Awaitility.await()
                            .untilAsserted(
                                    () -> assertThat(otherLocks.status(SEAT).map(LockStatus::elsewhere))
                                            .contains(new LockStatus.Elsewhere(
                                                    lease.holder().process(), lease.token())));
                    lease.close();
                    try (Lease next = waiting.get()) {
                        assertThat(next.token()).isGreaterThan(lease.token());
                    }
                }));
    }

    @ParameterizedTest
    @MethodSource("clients")
    void wakeUpsResumeAfterContextRestart(Supplier<RedisConnectionFactory> client) {
        contextRunner.withBean(RedisConnectionFactory.class, client).run(context -> {
            List<Resource> received = new CopyOnWriteArrayList<>();
            context.getBean(RedisWakeUps.class).subscribe(received::add);
            context.getBean(RedisLockRuntime.class).subscription.keep();

            context.getSourceApplicationContext(ConfigurableApplicationContext.class)
                    .stop();
            context.getSourceApplicationContext(ConfigurableApplicationContext.class)
                    .start();

            StringRedisTemplate redis = new StringRedisTemplate(RealRedis.connections());
            Awaitility.await().until(() -> {
                redis.convertAndSend(
                        RedisLeaseStore.wakeUpChannel("coordination:box"),
                        SharedWakeUps.text(SharedWakeUps.EVERYBODY, SEAT));
                return received.contains(SEAT);
            });
        });
    }

    /**
     * Each iteration closes at a different point during subscription. The factory waits for its threads when it is
     * destroyed.
     */
    @ParameterizedTest
    @MethodSource("clients")
    @Timeout(60)
    void closingWhileSubscribingDoesNotHang(Supplier<RedisConnectionFactory> client) throws Exception {
        ProcessId self = new ProcessId("box", 1);
        for (int i = 0; i < 20; i++) {
            RedisConnectionFactory connections = client.get();
            ((InitializingBean) connections).afterPropertiesSet();
            ((SmartLifecycle) connections).start();
            RedisWakeUps wakeUps = new RedisWakeUps(connections, "coordination:begins", self);
            for (int spins = 0; spins < i * 50_000; spins++) {
                Thread.onSpinWait();
            }
            wakeUps.close();
            ((DisposableBean) connections).destroy();
        }
    }

    @Test
    void missingConnectionFactoryIsReported() {
        contextRunner.run(context -> assertThat(context)
                .getFailure()
                .rootCause()
                .isInstanceOfSatisfying(
                        InvalidConfigurationPropertyValueException.class,
                        e -> assertThat(e.getReason()).contains("There is no RedisConnectionFactory")));
    }
}
