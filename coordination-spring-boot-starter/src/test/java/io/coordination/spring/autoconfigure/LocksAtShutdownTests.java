package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Holder;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.redis.RedisLeaseStore;
import io.coordination.support.server.RealRedis;
import io.coordination.test.network.Wire;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Tests the shutdown of applications on Redis. A shutdown that waits for a lifecycle phase to time out or for a lease
 * to expire exceeds the test's timeout.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("system")
class LocksAtShutdownTests {

    private static final Resource EXPORT = Resource.named("export");
    private static final LockOptions NO_WAIT = LockOptions.defaults().withWaitAtMost(Duration.ZERO);

    private final int port = RealRedis.connections().getPort();
    private final String applicationName = "shop-" + UUID.randomUUID();
    private final List<ConfigurableApplicationContext> startedContexts = new ArrayList<>();

    @AfterEach
    void closeAll() {
        startedContexts.forEach(ConfigurableApplicationContext::close);
    }

    private ConfigurableApplicationContext start(RedisConnectionFactory redis, String... arguments) {
        ConfigurableApplicationContext app = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "coordination.store=redis",
                        "spring.application.name=" + applicationName,
                        "coordination.locks.lease=10m",
                        "coordination.operations.shutdown.timeout=5m",
                        "spring.lifecycle.timeout-per-shutdown-phase=10m")
                .initializers((GenericApplicationContext context) ->
                        context.registerBean(RedisConnectionFactory.class, () -> redis))
                .run(arguments);
        startedContexts.add(app);
        return app;
    }

    private LettuceConnectionFactory lettuceConnectionFactory() {
        return new LettuceConnectionFactory("localhost", port);
    }

    private static DistributedLockManager locks(ConfigurableApplicationContext app) {
        return app.getBean(DistributedLockManager.class);
    }

    @Test
    void shutdownDoesNotAwaitUnconfirmedRelease() throws InterruptedException {
        try (Wire proxy = new Wire(0, port)) {
            var app = start(new LettuceConnectionFactory("localhost", proxy.port()));
            Lease lease = locks(app).acquire(EXPORT);
            proxy.silence(true, true);
            lease.close();

            app.close();

            assertThat(app.isActive()).isFalse();
        }
    }

    @Test
    void minimumHoldOutlivesShutdown() throws InterruptedException {
        var app = start(lettuceConnectionFactory());
        locks(app)
                .run(
                        EXPORT,
                        NO_WAIT.withLease(Duration.ofSeconds(4)).withMinimumHold(Duration.ofHours(1)),
                        lease -> {});

        app.close();

        Ticket ticket = new Ticket(1, new ProcessId("other", 1));
        var request = new LeaseRequest(
                EXPORT, ticket, Duration.ofSeconds(4), new Holder(ticket.owner(), "test"), new Moment(0, 0));
        try (var store = new RedisLeaseStore(RealRedis.connections(), "coordination:" + applicationName, 0)) {
            assertThat(store.acquire(request))
                    .isInstanceOfSatisfying(
                            AcquireAnswer.Busy.class,
                            busy -> assertThat(busy.remaining()).isGreaterThan(Duration.ofMinutes(55)));
        }
    }

    @Test
    void operationThatClosesTheApplicationKeepsItsLock() throws InterruptedException {
        DistributedLockManager otherInstanceLocks = locks(start(lettuceConnectionFactory()));
        var app = start(lettuceConnectionFactory());
        AtomicBoolean isStillHeld = new AtomicBoolean();
        CountDownLatch checked = new CountDownLatch(1);

        app.getBean(AtomicOperationExecutor.class)
                .submit(Operation.of("export", operationContext -> {
                            app.close();
                            // Closing has cancelled this operation
                            Thread.interrupted();
                            isStillHeld.set(otherInstanceLocks
                                    .tryAcquire(EXPORT, NO_WAIT)
                                    .isEmpty());
                            checked.countDown();
                            return "closed";
                        })
                        .withTimeout(null)
                        .withLock(EXPORT, NO_WAIT.withLease(Duration.ofMinutes(10))));

        checked.await();
        assertThat(isStillHeld).isTrue();
    }

    @Test
    void shutdownAwaitsLeasePassedToAnotherThread() throws InterruptedException {
        var app = start(lettuceConnectionFactory());
        SmartLifecycle lifecycle = app.getBean("coordinationLockManagerLifecycle", SmartLifecycle.class);
        Lease lease = locks(app).acquire(EXPORT);
        CountDownLatch stopped = new CountDownLatch(1);

        app.publishEvent(new ContextClosedEvent(app));
        lifecycle.stop(stopped::countDown);

        assertThat(stopped.getCount()).isOne();
        lease.close();
        stopped.await();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Lettuce", "a subclass of Jedis"})
    void leaseIsRenewedAndReleasedAfterLastShutdownPhase(String client) throws Exception {
        RedisConnectionFactory redis = client.equals("Lettuce")
                ? lettuceConnectionFactory()
                : new JedisConnectionFactory(new RedisStandaloneConfiguration("localhost", port)) {};
        var app = start(
                redis,
                "--spring.lifecycle.timeout-per-shutdown-phase=200ms",
                "--spring.task.scheduling.shutdown.await-termination=true",
                "--spring.task.scheduling.shutdown.await-termination-period=60s");
        Lease lease = locks(app).acquire(EXPORT, NO_WAIT.withLease(Duration.ofSeconds(4)));
        CountDownLatch lastPhaseStopped = app.getBean(LastPhaseLifecycle.class).stopped;
        Future<?> job = app.getBean(ThreadPoolTaskScheduler.class).submit(() -> {
            try (lease) {
                lastPhaseStopped.await();
                Duration before = lease.remaining();
                await().atMost(Duration.ofSeconds(10))
                        .until(() -> lease.remaining().compareTo(before) > 0);
                return lease.closeAndWait();
            }
        });

        app.close();

        job.get();
        assertThat(((Lifecycle) redis).isRunning()).isFalse();
        assertThat(locks(start(lettuceConnectionFactory()))
                        .tryAcquire(EXPORT, NO_WAIT)
                        .map(Lease::closeAndWait))
                .isPresent();
    }

    @Test
    void locksDoNotRestartConnectionsOfStoppedApplication() {
        LettuceConnectionFactory redis = lettuceConnectionFactory();
        var app = start(redis);

        app.stop();

        assertThatExceptionOfType(LockNotAcquiredException.class)
                .isThrownBy(() -> locks(app).acquire(EXPORT, NO_WAIT));
        assertThat(redis.isRunning()).isFalse();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableStarter(with = "TaskScheduling")
    @EnableScheduling
    @Import(LastPhaseLifecycle.class)
    static class Application {}

    static final class LastPhaseLifecycle implements SmartLifecycle {

        final CountDownLatch stopped = new CountDownLatch(1);

        @Override
        public void start() {}

        @Override
        public void stop() {
            stopped.countDown();
        }

        @Override
        public boolean isRunning() {
            return true;
        }

        @Override
        public int getPhase() {
            return Integer.MIN_VALUE;
        }
    }
}
