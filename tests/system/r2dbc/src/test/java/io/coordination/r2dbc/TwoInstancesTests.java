package io.coordination.r2dbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.CausalListener;
import io.coordination.annotation.SchedulerLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.election.InstanceCoordinator;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.support.server.FreePort;
import io.coordination.test.network.Wire;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.TransactionManager;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Tests two WebFlux instances, each with a pool of 10 R2DBC connections to a PostgreSQL server with simulated latency.
 */
@Timeout(180)
class TwoInstancesTests {

    private static final Postgres DATABASE = Postgres.create("instances");

    private static Wire databaseProxy;
    private static List<ConfigurableApplicationContext> instances;

    @RestController
    @EnableScheduling
    static class CounterController {

        private final Accounts accounts;
        private final Set<String> news = ConcurrentHashMap.newKeySet();

        CounterController(Accounts accounts) {
            this.accounts = accounts;
        }

        /** Half of the requests acquire the lock inside their transaction. */
        @PostMapping("/{id}/{request}")
        public Mono<Void> increment(@PathVariable String id, @PathVariable int request) {
            return request % 4 < 2
                    ? accounts.runInLockedTransaction(id, accounts.incrementBalance(id))
                    : accounts.runInTransaction(
                            accounts.runInLockedTransaction(id + "-inside", accounts.incrementBalance(id + "-inside")));
        }

        @Scheduled(fixedDelay = 200)
        @SchedulerLock(name = "interest")
        public Mono<Void> payInterest() {
            return accounts.incrementBalance("interest");
        }

        @CausalListener(topic = "news")
        public void onNews(String text) {
            news.add(text);
        }

        public Set<String> news() {
            return news;
        }
    }

    @BeforeAll
    static void start() {
        DATABASE.openAccount("interest");
        databaseProxy = new Wire(FreePort.find(), Postgres.port());
        instances = Stream.of("a", "b")
                .map(name -> Bank.withUrl(
                                DATABASE.r2dbcUrl(databaseProxy.port()),
                                "spring.main.web-application-type=reactive",
                                "spring.r2dbc.pool.max-size=10",
                                "server.address=127.0.0.1",
                                "server.port=" + FreePort.find(),
                                "coordination.node-id=" + name,
                                "coordination.peers.enabled=true",
                                "coordination.election.groups.audit.priority=0")
                        .sources(CounterController.class)
                        .run())
                .toList();
        databaseProxy.delay(Duration.ofMillis(1));
    }

    @AfterAll
    static void stop() {
        instances.forEach(ConfigurableApplicationContext::close);
        databaseProxy.close();
    }

    @Test
    void noDataSourceOrSecondTransactionManagerIsAdded() {
        assertThat(instances.get(0).getBeanNamesForType(DataSource.class)).isEmpty();
        assertThat(instances.get(0).getBeanNamesForType(TransactionManager.class))
                .hasSize(1);
    }

    @Test
    void twoHundredConcurrentRequestsLoseNoUpdate() {
        Stream.of("hot", "hot-inside").forEach(DATABASE::openAccount);
        WebClient client = WebClient.create();

        Flux.range(0, 200)
                .flatMap(
                        requestNumber -> client.post()
                                .uri("http://127.0.0.1:{port}/hot/{request}", port(requestNumber % 2), requestNumber)
                                .retrieve()
                                .toBodilessEntity(),
                        200)
                .blockLast();

        assertThat(DATABASE.balance("hot")).isEqualTo(100);
        assertThat(DATABASE.balance("hot-inside")).isEqualTo(100);
    }

    @Test
    void unresponsiveDatabaseBlocksNoEventLoop() {
        Mono<String> call = instances.get(0).getBean(Accounts.class).runLocked("silent", Mono.just("done"));
        databaseProxy.silence(true, true);
        CompletableFuture<String> result;
        try {
            result = Mono.fromSupplier(call::toFuture)
                    .subscribeOn(Schedulers.single())
                    .block();
            assertThat(result).isNotDone();
        } finally {
            databaseProxy.heal();
        }
        assertThat(result.join()).isEqualTo("done");
    }

    @Test
    void permitsAreSharedByTheInstances() throws InterruptedException {
        Resource exports = Resource.named("exports");
        LockOptions twoPermits = LockOptions.defaults().withPermits(2);
        try (Lease first = locks(0).acquire(exports, twoPermits);
                Lease second = locks(1).acquire(exports, twoPermits)) {
            assertThat(first.resource()).isNotEqualTo(second.resource());
            assertThat(locks(0).tryAcquire(exports, twoPermits.withWaitAtMost(Duration.ZERO)))
                    .isEmpty();
        }
    }

    @Test
    void oneInstanceLeads() {
        await().until(() -> instances.stream()
                        .filter(instance ->
                                instance.getBean(InstanceCoordinator.class).isLeader("audit"))
                        .count()
                == 1);
    }

    @Test
    void jobsRunAndUseTheJobTable() {
        await().until(() -> DATABASE.balance("interest") >= 2);
        assertThat(DATABASE.jdbc().queryForObject("select count(*) from coordination_job", Integer.class))
                .isPositive();
    }

    @Test
    void instancesDiscoverEachOtherAndExchangeMessages() {
        await().atMost(Duration.ofSeconds(30)).until(() -> {
            instances.get(0).getBean(CrossInstanceSynchronizer.class).publish("news", "rates rise");
            return instances.get(1).getBean(CounterController.class).news().contains("rates rise");
        });
    }

    private static DistributedLockManager locks(int instance) {
        return instances.get(instance).getBean(DistributedLockManager.class);
    }

    private static String port(int instance) {
        return instances.get(instance).getEnvironment().getProperty("local.server.port");
    }
}
