package io.coordination.spring.adapter;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.jdbc.StoreBackedInstances;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.Resource;
import io.coordination.spring.autoconfigure.LocksAndLinks;
import io.coordination.test.VirtualTime;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.core.io.ClassPathResource;
import org.springframework.integration.channel.QueueChannel;
import org.springframework.integration.config.EnableIntegration;
import org.springframework.integration.dsl.IntegrationFlow;
import org.springframework.integration.endpoint.AbstractEndpoint;
import org.springframework.integration.jdbc.lock.DefaultLockRepository;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.leader.event.AbstractLeaderEvent;
import org.springframework.integration.store.SimpleMessageStore;
import org.springframework.integration.support.MessageBuilder;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.messaging.MessageChannel;

@SuppressWarnings("LockNotBeforeTry") // Locks are left to expire on purpose
@Tag("integration")
class SpringIntegrationTests {
    @RegisterExtension
    final StoreBackedInstances instances = new StoreBackedInstances();

    private final VirtualTime time = new VirtualTime();
    private final DistributedLockManager locks =
            new LockManagerBuilder().timeSource(time).scheduler(time).build();
    private final CoordinationLockRegistry registry = new CoordinationLockRegistry(locks, "orders");
    private final Lock lock = registry.obtain("7");

    /** An application written for Spring Integration. */
    @Configuration(proxyBeanMethods = false)
    @Import(LocksAndLinks.class)
    @ImportAutoConfiguration(DataSourceTransactionManagerAutoConfiguration.class)
    @EnableIntegration
    static class Orders {
        static final SimpleMessageStore AGGREGATOR_STORE = new SimpleMessageStore();
        static final SimpleMessageStore RESEQUENCER_STORE = new SimpleMessageStore();
        static final QueueChannel AGGREGATED = new QueueChannel();
        final List<String> events = new CopyOnWriteArrayList<>();

        @Bean
        IntegrationFlow parts(LockRegistry<?> locks) {
            return flow -> flow.resequence(spec -> spec.lockRegistry(locks)
                            .messageStore(RESEQUENCER_STORE)
                            .releasePartialSequences(true))
                    .aggregate(spec -> spec.lockRegistry(locks).messageStore(AGGREGATOR_STORE))
                    .handle(message -> AGGREGATED.send(message));
        }

        @Bean
        IntegrationFlow leaderOnly() {
            return flow -> flow.bridge(spec -> spec.id("poller").role("polling").autoStartup(false))
                    .nullChannel();
        }

        @Bean
        LockRegistryLeaderInitiator initiator(LockRegistry<?> locks) {
            var initiator = new LockRegistryLeaderInitiator(
                    locks, new DefaultCandidate(UUID.randomUUID().toString(), "polling"));
            initiator.setPublishFailedEvents(true);
            initiator.setHeartBeatMillis(100);
            return initiator;
        }

        @EventListener
        void on(AbstractLeaderEvent event) {
            events.add(
                    event.getClass().getSimpleName() + " " + event.getContext().getRole());
        }
    }

    static class BeforeMigration {
        @Bean
        DefaultLockRepository repository(DataSource database) {
            var schema = new ResourceDatabasePopulator(
                    new ClassPathResource("org/springframework/integration/jdbc/schema-postgresql.sql"));
            schema.setContinueOnError(true);
            schema.execute(database);
            return new DefaultLockRepository(database);
        }

        @Bean
        LockRegistry<?> orderLocks(DefaultLockRepository repository) {
            return new JdbcLockRegistry(repository);
        }
    }

    static class AfterMigration {
        @Bean
        LockRegistry<?> orderLocks(DistributedLockManager locks) {
            return new CoordinationLockRegistry(locks, "orderLocks");
        }
    }

    private ConfigurableApplicationContext start(String store, Class<?> configuration, String... arguments) {
        return instances.start(store, List.of(Orders.class, configuration), arguments);
    }

    @Test
    void resequencerAndAggregatorWorkAcrossInstances() {
        var contexts = List.of(start("REDIS", AfterMigration.class), start("REDIS", AfterMigration.class));
        IntStream.range(0, 2)
                .mapToObj(index -> CompletableFuture.runAsync(() -> {
                    for (int part = 1 + index; part <= 100; part += 2) {
                        contexts.get(index)
                                .getBean("parts.input", MessageChannel.class)
                                .send(MessageBuilder.withPayload(part)
                                        .setCorrelationId("order")
                                        .setSequenceNumber(part)
                                        .setSequenceSize(100)
                                        .build());
                    }
                }))
                .toList()
                .forEach(CompletableFuture::join);
        assertThat(Orders.AGGREGATED.clear())
                .singleElement()
                .satisfies(aggregate -> assertThat(aggregate.getPayload())
                        .isEqualTo(IntStream.rangeClosed(1, 100).boxed().toList()));
    }

    @Test
    void endpointsFollowLeadershipChanges() {
        var first = start("H2", AfterMigration.class);
        awaitLeader(first);
        var second = start("H2", AfterMigration.class);
        eventually(
                () -> assertThat(second.getBean(Orders.class).events).contains("OnFailedToAcquireMutexEvent polling"));
        first.getBean(LockRegistryLeaderInitiator.class).getContext().yield();
        eventually(() -> assertThat(first.getBean(Orders.class).events)
                .containsSubsequence("OnGrantedEvent polling", "OnRevokedEvent polling"));
        instances.running.remove(0).close();
        awaitLeader(second);
        assertThat(second.getBean(DistributedLockManager.class).revoke(Resource.of("orderLocks", "polling")))
                .isPresent();
        eventually(() -> assertThat(second.getBean(Orders.class).events)
                .containsSubsequence("OnRevokedEvent polling", "OnGrantedEvent polling"));
    }

    private void awaitLeader(ConfigurableApplicationContext leader) {
        eventually(() -> assertThat(instances.running)
                .filteredOn(instance -> instance.getBean(LockRegistryLeaderInitiator.class)
                                .getContext()
                                .isLeader()
                        && instance.getBean("poller", AbstractEndpoint.class).isRunning())
                .containsExactly(leader));
    }

    @Test
    void sideBySideModeExcludesOldAndNewLockHolders() throws InterruptedException {
        LockRegistry<?> sideBySide = start("POSTGRESQL", BeforeMigration.class, "--coordination.side-by-side=true")
                .getBean(LockRegistry.class);
        assertThat(sideBySide.obtain("7")).isSameAs(sideBySide.obtain("7"));
        for (Class<?> migrationStage : List.of(BeforeMigration.class, AfterMigration.class)) {
            LockRegistry<?> other = start("POSTGRESQL", migrationStage).getBean(LockRegistry.class);
            assertThat((boolean) sideBySide.executeLocked("7", () -> {
                        return isFree(other.obtain("7"));
                    }))
                    .isFalse();
            assertThat((boolean) other.executeLocked("7", () -> {
                        return isFree(sideBySide.obtain("7"));
                    }))
                    .isFalse();
        }
    }

    static boolean isFree(Lock lock) {
        return CompletableFuture.supplyAsync(() -> {
                    boolean acquired = lock.tryLock();
                    if (acquired) {
                        lock.unlock();
                    }
                    return acquired;
                })
                .join();
    }

    @Test
    void lockIsReentrantPerThreadAndKey() {
        lock.lock();
        registry.obtain("7").lock();
        lock.unlock();
        registry.expireUnusedOlderThan(0);
        assertThat(isFree(lock)).isFalse();
        assertThat(isFree(registry.obtain("8\n".repeat(500)))).isTrue();
        assertThat(registry.lease("7")).isPresent();
        assertThatThrownBy(CompletableFuture.runAsync(lock::unlock)::join)
                .hasCauseInstanceOf(IllegalMonitorStateException.class);
        lock.unlock();
        assertThat(isFree(lock)).isTrue();
    }

    @Test
    void executeLockedPropagatesExceptionsAndTimesOut() {
        assertThatThrownBy(() -> registry.executeLocked("7", () -> {
                    Integer.parseInt("x");
                }))
                .isInstanceOf(NumberFormatException.class);
        assertThat(isFree(lock)).isTrue();
        CompletableFuture.runAsync(lock::lock).join();
        assertThatThrownBy(() -> registry.executeLocked("7", Duration.ZERO, () -> {}))
                .isInstanceOf(TimeoutException.class);
    }

    @Test
    void lockExpiresAtItsMaximumHoldUnlessRenewed() {
        Duration maximumHold = locks.optionsFor(Resource.of("orders", "7")).maximumHold();
        lock.lock();
        time.advance(maximumHold.minusSeconds(1));
        registry.renewLock("7");
        time.advance(maximumHold.minusSeconds(1));
        assertThat(isFree(lock)).isFalse();
        time.advance(Duration.ofSeconds(2));
        assertThat(isFree(lock)).isTrue();
    }

    @Test
    void springIntegration6RegistrySharesTheSameLocks() {
        Lock version6Lock = new LeaseLockRegistry(locks, "orders").obtain("7");
        lock.lock();
        assertThat(isFree(version6Lock)).isFalse();
        lock.unlock();
        assertThat(isFree(version6Lock)).isTrue();
    }

    @Test
    void lockObjectIsReusedWhileReferenced() {
        WeakReference<Lock> unreferenced = new WeakReference<>(registry.obtain("8"));

        eventually(() -> {
            System.gc();
            assertThat(unreferenced.get()).isNull();
        });

        assertThat(registry.obtain("7")).isSameAs(lock).isNotSameAs(registry.obtain("8"));
    }

    @Test
    void lockCanBeReacquiredAfterFailedReentry() {
        lock.lock();
        assertThat(locks.revoke(Resource.of("orders", "7"))).isPresent();
        assertThat(lock.tryLock()).isFalse();

        assertThat(lock.tryLock()).isTrue();
        lock.unlock();

        assertThat(isFree(lock)).isTrue();
    }

    @Test
    void onlyInterruptibleCallsRespondToInterrupts() {
        Thread.currentThread().interrupt();
        lock.lock();
        assertThatThrownBy(lock::lockInterruptibly).isInstanceOf(InterruptedException.class);
    }

    @Test
    void conditionsAndUnstableKeysAreRejected() {
        assertThatThrownBy(lock::newCondition).isInstanceOf(UnsupportedOperationException.class);
        assertThatIllegalArgumentException().isThrownBy(() -> registry.obtain(new Object()));
    }
}
