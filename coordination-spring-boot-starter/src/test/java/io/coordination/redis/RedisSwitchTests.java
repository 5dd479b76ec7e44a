package io.coordination.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.discovery.Mailbox;
import io.coordination.job.JobStore;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.spring.autoconfigure.CoordinationAutoConfiguration;
import io.coordination.spring.autoconfigure.RedisLocksAutoConfiguration;
import io.coordination.spring.internal.lock.RedisLockRuntime;
import io.coordination.state.SharedStateStore;
import io.coordination.state.StoredState;
import io.coordination.store.StoreProvider;
import io.coordination.support.server.RealRedis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.HotSwappableTargetSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Tests that all features follow a connection factory that leads to another Redis from some point on. */
@Tag("system")
class RedisSwitchTests {

    private static final Resource SEAT = Resource.of("seat", "12");
    private static final LockOptions ONE_HOUR =
            LockOptions.defaults().withLease(Duration.ofHours(1)).withMaximumHold(Duration.ofHours(2));

    private final String prefix = "switch:" + UUID.randomUUID();
    private final List<DisposableBean> factories = new ArrayList<>();
    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withPropertyValues(
                    "coordination.store=redis",
                    "coordination.peers.enabled=false",
                    "coordination.redis.prefix=" + prefix)
            .withConfiguration(
                    AutoConfigurations.of(CoordinationAutoConfiguration.class, RedisLocksAutoConfiguration.class));

    @AfterEach
    void destroyFactories() throws Exception {
        for (DisposableBean factory : factories) {
            factory.destroy();
        }
    }

    private RedisConnectionFactory factory(String client, int database) {
        var address = new RedisStandaloneConfiguration(
                "localhost", RealRedis.connections().getPort());
        address.setDatabase(database);
        if (client.equals("Jedis")) {
            JedisConnectionFactory jedis = new JedisConnectionFactory(address);
            jedis.afterPropertiesSet();
            factories.add(jedis);
            return jedis;
        }
        LettuceConnectionFactory lettuce = new LettuceConnectionFactory(address);
        lettuce.afterPropertiesSet();
        factories.add(lettuce);
        return lettuce;
    }

    private void assertOutcomeOfSwitch(
            RedisConnectionFactory bean, Runnable change, int database, LeaseState expected) {
        application.withBean(RedisConnectionFactory.class, () -> bean).run(context -> {
            DistributedLockManager locks = context.getBean(DistributedLockManager.class);
            try (Lease old = locks.acquire(SEAT, ONE_HOUR)) {
                change.run();

                try (Lease next = locks.acquire(Resource.of("report", "1"))) {
                    assertThat(old.state()).isEqualTo(expected);
                    assertThat(next.state()).isEqualTo(LeaseState.HELD);
                    assertThat(new StringRedisTemplate(factory("Lettuce", database)).keys(prefix + ":*report*"))
                            .hasSize(1);
                }
            }
        });
    }

    @ParameterizedTest
    @CsvSource({
        "Lettuce, true, 1, LOST",
        "Lettuce, false, 1, LOST",
        "Jedis, true, 1, LOST",
        "Lettuce, true, 0, HELD",
        "Jedis, false, 0, HELD"
    })
    void replacedFactoryEndsLeasesOnlyIfItLeadsElsewhere(
            String client, boolean isClassProxy, int database, LeaseState expected) {
        HotSwappableTargetSource current = new HotSwappableTargetSource(factory(client, 0));
        ProxyFactory proxy = new ProxyFactory(RedisConnectionFactory.class, current);
        proxy.setProxyTargetClass(isClassProxy);

        assertOutcomeOfSwitch(
                (RedisConnectionFactory) proxy.getProxy(),
                () -> current.swap(factory(client, database)),
                database,
                expected);
    }

    @Test
    void jobsStatesAndMessagesFollowAReplacedFactory() throws Exception {
        RedisConnectionFactory former = factory("Lettuce", 0);
        HotSwappableTargetSource current = new HotSwappableTargetSource(former);
        application
                .withBean(
                        RedisConnectionFactory.class,
                        () -> ProxyFactory.getProxy(RedisConnectionFactory.class, current))
                .withPropertyValues("coordination.peers.enabled=true")
                .run(context -> {
                    JobStore jobs = context.getBean(StoreProvider.class).jobs().orElseThrow();
                    SharedStateStore states = context.getBean(SharedStateStore.class);
                    Mailbox mailbox = context.getBean(Mailbox.class);
                    Set<Object> received = ConcurrentHashMap.newKeySet();
                    mailbox.open(received::add);
                    context.getBean(RedisWakeUps.class).subscribe(received::add);
                    context.getBean(RedisLockRuntime.class).subscription.keep();
                    assertThat(jobs.read(List.of("report")).rows()).isEmpty();
                    assertThat(states.load("order", "1")).isNull();

                    current.swap(factory("Lettuce", 1));
                    ((DisposableBean) former).destroy();
                    jobs.replace(List.of(new JobStore.Change("report", 0, new JobStore.Row(1, "state"), "")));
                    states.replace("order", "1", "", new StoredState("paid", 1, 1, "pay", "stamp", "", null));

                    RedisConnectionFactory green = factory("Lettuce", 1);
                    assertThat(new RedisJobStore(green, prefix)
                                    .read(List.of("report"))
                                    .rows())
                            .containsKey("report");
                    assertThat(new RedisStateStore(green, prefix).load("order", "1"))
                            .isNotNull();
                    await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                        mailbox.send(List.of(new Mailbox.Packet(mailbox.address(), "packet")));
                        new StringRedisTemplate(green).convertAndSend(prefix + ":wake-ups", "\nseat\n12");
                        assertThat(received).contains("packet", SEAT);
                    });
                });
    }

    @Test
    void lettuceThatRestartsWithOtherSettingsIsFollowed() {
        LettuceConnectionFactory lettuce = (LettuceConnectionFactory) factory("Lettuce", 0);

        assertOutcomeOfSwitch(
                lettuce,
                () -> {
                    lettuce.stop();
                    lettuce.getStandaloneConfiguration().setDatabase(1);
                    lettuce.start();
                },
                1,
                LeaseState.LOST);
    }

    @Test
    void dedicatedJedisPoolFollowsAnotherHost() {
        JedisConnectionFactory jedis = (JedisConnectionFactory) factory("Jedis", 0);

        assertOutcomeOfSwitch(
                jedis,
                () -> {
                    RedisStandaloneConfiguration address = Objects.requireNonNull(jedis.getStandaloneConfiguration());
                    address.setDatabase(1);
                    address.setHostName("127.0.0.1");
                },
                1,
                LeaseState.LOST);
    }

    @Test
    void factoryOfATenantIsNoSwitch() {
        ThreadLocal<RedisConnectionFactory> ofTenant = new ThreadLocal<>();
        ProxyFactory proxy =
                new ProxyFactory(RedisConnectionFactory.class, new HotSwappableTargetSource(factory("Lettuce", 0)) {
                    @Override
                    public synchronized Object getTarget() {
                        return Objects.requireNonNullElse(ofTenant.get(), super.getTarget());
                    }
                });
        AtomicInteger switches = new AtomicInteger();
        try (DedicatedRedisConnections connections =
                new DedicatedRedisConnections((RedisConnectionFactory) proxy.getProxy())) {
            connections.onSwitch(switches::incrementAndGet);
            ofTenant.set(factory("Lettuce", 1));

            connections.getConnection().close();

            assertThat(switches).hasValue(0);
        }
    }

    @Test
    void databaseOfATenantDoesNotMoveLocks() {
        LettuceConnectionFactory lettuce = (LettuceConnectionFactory) factory("Lettuce", 0);

        assertOutcomeOfSwitch(
                lettuce,
                () -> {
                    lettuce.getStandaloneConfiguration().setDatabase(1);
                    lettuce.resetConnection();
                },
                0,
                LeaseState.HELD);
    }
}
