package io.coordination.spring.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.SchedulerLock;
import io.coordination.annotation.WithLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.Subscriber;
import io.coordination.discovery.Discovery;
import io.coordination.election.InstanceCoordinator;
import io.coordination.jdbc.JdbcLeaseStore;
import io.coordination.jdbc.StoreBackedInstances;
import io.coordination.jdbc.internal.connection.Connections.Purpose;
import io.coordination.journal.DurableOperations;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockDeadlockException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.spring.actuate.CoordinationEndpoint;
import io.coordination.spring.actuate.CoordinationReport;
import io.coordination.spring.internal.lock.LockConnections;
import io.coordination.state.SharedStates;
import io.coordination.support.server.FreePort;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests that an application gets tables, connections, a port and links only for what it uses. */
@Tag("system")
class OnDemandTests {

    private static final Resource ORDER = Resource.named("order");

    @RegisterExtension
    final Applications applications = new Applications();

    private final int port = FreePort.find();
    private final String portSetting = "coordination.peers.port=" + port;

    @EnableScheduling
    static class Orders {

        @WithLock(name = "order", key = "#p0")
        public void ship(long id) {}

        @WithLock(name = "account", key = "#p0")
        public String transfer(String from, String to, CyclicBarrier barrier, DistributedLockManager locks)
                throws Exception {
            barrier.await();
            Resource target = Resource.of("account", to);
            return locks.call(target, locks.optionsFor(target), lease -> "done");
        }

        @Scheduled(cron = "0 0 3 29 2 *")
        @SchedulerLock(name = "invoices")
        public void invoice() {}
    }

    static class Board {

        final List<String> received = new CopyOnWriteArrayList<>();

        @CausalListener("orders")
        void onOrder(String text) {
            received.add(text);
        }
    }

    /** Uses each feature that has connections of its own. */
    static class Payments {

        final List<String> paid = new CopyOnWriteArrayList<>();

        @WithLock(name = "payment", key = "#p0")
        @AtomicOperation(name = "pay", rollback = "refund", durable = true)
        @Transactional
        public void pay(long id) {}

        void refund(long id) {}

        @CausalListener(topic = "paid", oncePerApplication = true)
        void onPaid(String id) {
            paid.add(id);
        }

        List<String> paid() {
            return paid;
        }
    }

    /** Routes by a tenant that new threads inherit. */
    static class Tenants extends AbstractRoutingDataSource {

        private static final ThreadLocal<String> CURRENT = new InheritableThreadLocal<>();

        Tenants(@Value("${spring.datasource.url}") String url, @Value("${tenant.url}") String tenantUrl) {
            setDefaultTargetDataSource(new DriverManagerDataSource(url));
            setTargetDataSources(Map.of("acme", new DriverManagerDataSource(tenantUrl)));
        }

        @Override
        protected Object determineCurrentLookupKey() {
            return CURRENT.get();
        }
    }

    private List<String> tables() {
        return applications
                .jdbc("POSTGRESQL")
                .queryForList("select tablename from pg_tables where schemaname = 'public'", String.class);
    }

    /** Returns the last statement of each other connection. */
    private List<String> sessions() {
        return applications
                .jdbc("POSTGRESQL")
                .queryForList(
                        "select query from pg_stat_activity where datname = current_database() and backend_type = 'client backend' and pid <> pg_backend_pid()",
                        String.class);
    }

    private boolean isListening() {
        return sessions().stream().anyMatch(query -> query.startsWith("listen"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"POSTGRESQL", "REDIS"})
    void lockAndJobStartNoOtherFeature(String store) {
        ConfigurableApplicationContext instance = applications.start(
                store, List.of(Orders.class), portSetting, "management.endpoints.web.exposure.include=coordination");

        instance.getBean(Orders.class).ship(1);
        CoordinationReport report = instance.getBean(CoordinationEndpoint.class).report(null, null);

        assertThat(report.scheduledJobs()).isNotNull();
        assertThat(report.peers()).isNull();
        assertThat(Applications.isOpen(port)).isFalse();
        assertThat(List.of(
                        Discovery.class,
                        CrossInstanceSynchronizer.class,
                        InstanceCoordinator.class,
                        AtomicOperationExecutor.class,
                        DurableOperations.class,
                        SharedStates.class))
                .noneMatch(UsedBeans.of(instance)::isUsed);
    }

    @Test
    void tablesAreCreatedWhenTheirFeatureIsUsed() {
        ApplicationContext instance = applications.start("POSTGRESQL", List.of(Orders.class));
        assertThat(tables()).containsExactlyInAnyOrder("coordination_lock", "coordination_fence", "coordination_job");

        assertThat(instance.getBean(SharedStates.class)).isNotNull();

        assertThat(tables()).contains("coordination_state").doesNotContain("coordination_inbox");
    }

    @Test
    void instanceListensForWakeUpsOnlyWhileCallersWait() throws Exception {
        DistributedLockManager holder =
                applications.start("POSTGRESQL", List.of()).getBean(DistributedLockManager.class);
        DistributedLockManager waiter =
                applications.start("POSTGRESQL", List.of()).getBean(DistributedLockManager.class);
        Lease lease = holder.acquire(ORDER);
        assertThat(isListening()).isFalse();

        CompletableFuture<Lease> waiting = waiter.acquireAsync(ORDER, LockOptions.defaults());
        StoreBackedInstances.eventually(() -> assertThat(isListening()).isTrue());
        lease.close();
        waiting.join().close();

        StoreBackedInstances.eventually(() -> assertThat(sessions()).noneMatch(query -> query.matches("listen.*|")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"POSTGRESQL", "REDIS", "MARIADB"})
    void firstMessageOpensTheLinksAndOutlivesAShutdown(String store) {
        List<String> received = applications.start(store, List.of(Board.class)).getBean(Board.class).received;
        ConfigurableApplicationContext publisher = applications.start(store, List.of(), portSetting);
        CrossInstanceSynchronizer messages = publisher.getBean(CrossInstanceSynchronizer.class);
        assertThat(Applications.isOpen(port)).isFalse();

        assertThat(messages.tryPublish("orders", "first")).isTrue();
        messages.publish("orders", "second");
        publisher.close();

        StoreBackedInstances.eventually(() -> assertThat(received).containsExactly("first", "second"));
    }

    @Test
    void lateSubscriberGetsEachLaterMessage() {
        ApplicationContext publisher = applications.start("H2", List.of(Board.class));
        ApplicationContext subscriber = applications.start("H2", List.of(), portSetting);
        List<String> received = new CopyOnWriteArrayList<>();

        subscriber
                .getBean(CrossInstanceSynchronizer.class)
                .subscribe(Subscriber.of("orders", String.class, message -> received.add(message.payload())));
        publisher.getBean(CrossInstanceSynchronizer.class).publish("orders", "later");

        assertThat(Applications.isOpen(port)).isTrue();
        StoreBackedInstances.eventually(() -> assertThat(received).containsExactly("later"));
    }

    @Test
    void firstUseByATenantCreatesTheTablesInTheDefaultDatabase() {
        Applications tenant = new Applications();
        ApplicationContext instance =
                applications.start("MARIADB", List.of(Tenants.class), "tenant.url=" + tenant.url("MARIADB"));

        Tenants.CURRENT.set("acme");
        try {
            instance.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
                instance.getBean(CrossInstanceSynchronizer.class)
                        .subscribe(Subscriber.of("orders", String.class, message -> {}));
                assertThat(instance.getBean(SharedStates.class)).isNotNull();
            });
        } finally {
            Tenants.CURRENT.remove();
        }

        assertThat(tenant.jdbc("MARIADB").queryForList("show tables", String.class))
                .isEmpty();
        assertThat(applications.jdbc("MARIADB").queryForList("show tables", String.class))
                .contains("coordination_mailbox", "coordination_state");
    }

    @Test
    void firstMessageAfterTheShutdownHasBegunIsRefused() {
        ConfigurableApplicationContext instance = applications.start("H2", List.of());
        CrossInstanceSynchronizer messages = instance.getBean(CrossInstanceSynchronizer.class);
        List<Boolean> accepted = new ArrayList<>();
        ((DefaultListableBeanFactory) instance.getBeanFactory())
                .registerDisposableBean("farewell", () -> accepted.add(messages.tryPublish("orders", "late")));

        instance.close();

        assertThat(accepted).containsExactly(false);
    }

    @Test
    void stoppedContextLeavesTheConnectionsOfAnotherOneOpen() throws SQLException {
        ConfigurableApplicationContext stopped = applications.start("H2", List.of());
        Connection connection = applications
                .start("H2", List.of())
                .getBean(LockConnections.class)
                .dataSource()
                .connections()
                .execute(Purpose.OTHER, Duration.ofMinutes(1), used -> used);

        stopped.stop();

        assertThat(connection.isClosed()).isFalse();
    }

    @Test
    void deadlockOpensTheLinksAndHasOneVictim() {
        CyclicBarrier barrier = new CyclicBarrier(2);
        List<ConfigurableApplicationContext> instances = List.of(
                applications.start("H2", List.of(Orders.class)), applications.start("H2", List.of(Orders.class)));

        List<CompletableFuture<Object>> transfers = Stream.of(0, 1)
                .map(own -> CompletableFuture.<Object>supplyAsync(
                        () -> {
                            try {
                                return instances
                                        .get(own)
                                        .getBean(Orders.class)
                                        .transfer(
                                                "" + own,
                                                "" + (1 - own),
                                                barrier,
                                                instances.get(own).getBean(DistributedLockManager.class));
                            } catch (Exception failure) {
                                return failure.getClass();
                            }
                        },
                        task -> new Thread(task).start()))
                .toList();

        assertThat(transfers)
                .map(CompletableFuture::join)
                .containsExactlyInAnyOrder("done", LockDeadlockException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"POSTGRESQL", "REDIS"})
    void stopClosesThePortAndTheConnectionsAndStartReopensThem(String store) throws Exception {
        boolean isRedis = store.equals("REDIS");
        ConfigurableApplicationContext instance = applications.start(
                store,
                isRedis ? List.of(Orders.class, Board.class) : List.of(Orders.class, Board.class, Payments.class),
                portSetting,
                "coordination.store=" + (isRedis ? "redis" : "jdbc"));
        instance.getBean(Orders.class).ship(1);
        assertThat(Applications.isOpen(port)).isTrue();
        instance.getBeanProvider(Payments.class).ifAvailable(payments -> payments.pay(1));

        instance.stop();

        assertThat(Applications.isOpen(port)).isFalse();
        if (!isRedis) {
            // As a background task does that was about to begin
            assertThat(instance.getBean(JdbcLeaseStore.class).hasRows(1_000)).isFalse();
            HikariPoolMXBean pool = instance.getBean(HikariDataSource.class).getHikariPoolMXBean();
            pool.softEvictConnections();
            await().atMost(Duration.ofSeconds(15))
                    .untilAsserted(() -> assertThat(sessions()).hasSize(pool.getTotalConnections()));
        }

        instance.start();

        instance.getBean(Orders.class).ship(1);
        assertThat(Applications.isOpen(port)).isTrue();
        applications
                .start(store, List.of())
                .getBean(CrossInstanceSynchronizer.class)
                .publish("orders", "again");
        StoreBackedInstances.eventually(
                () -> assertThat(instance.getBean(Board.class).received).containsExactly("again"));
    }
}
