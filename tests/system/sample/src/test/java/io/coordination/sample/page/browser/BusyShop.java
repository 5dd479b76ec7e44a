package io.coordination.sample.page.browser;

import static io.coordination.sample.page.browser.ActuatorPage.awaitPage;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.CausalListener;
import io.coordination.annotation.SchedulerLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockStatus;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.shop.Shop;
import io.coordination.shop.Shop.Payments;
import io.coordination.shop.Tickets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/** Three instances that use every feature of the page. The third instance's page is read-only. */
final class BusyShop implements AutoCloseable {

    private static final LockOptions LONG_WAIT = LockOptions.defaults().withWaitAtMost(Duration.ofMinutes(5));

    private final List<ConfigurableApplicationContext> instances;
    private final ExecutorService executor = Executors.newCachedThreadPool(new CustomizableThreadFactory("http-"));
    private final CompletableFuture<String> shutdown = new CompletableFuture<>();

    @EnableScheduling
    static class Jobs {
        @Scheduled(fixedRate = 60_000)
        @SchedulerLock(name = "expire-carts")
        public void expireCarts() {}

        @Scheduled(cron = "0 0 3 * * *")
        @SchedulerLock(name = "nightly-report")
        public void report() {}
    }

    record OrderPaid(String order, int cents) {}

    static class Fulfilment {

        @CausalListener(
                topic = "payments",
                name = "accounting",
                oncePerApplication = true,
                key = "#paid.order",
                attempts = 1)
        public void book(OrderPaid paid) {
            throw new IllegalStateException("The ledger is closed");
        }

        /** Its message stays in the backlog, because its attempts last longer than the shop. */
        @CausalListener(topic = "payments", name = "courier", oncePerApplication = true)
        public void dispatch(OrderPaid paid) {
            throw new IllegalStateException("No van is free");
        }
    }

    BusyShop(Class<?>... extraBeans) {
        instances = Stream.of("web-1", "web-2", "web-3")
                .map(node -> start(node, extraBeans))
                .toList();
    }

    private static ConfigurableApplicationContext start(String node, Class<?>... extraBeans) {
        return new SpringApplicationBuilder(
                        Shop.class, Fulfilment.class, Tickets.class, Jobs.class, ConcurrentMapCacheManager.class)
                .sources(extraBeans)
                .properties(
                        "spring.config.name=shop",
                        "spring.sql.init.mode=never",
                        "spring.datasource.url=jdbc:h2:mem:busy-shop;DB_CLOSE_DELAY=-1",
                        "server.port=0",
                        "management.endpoints.web.exposure.include=coordinationpage,stuckoperations",
                        "management.endpoint.stuckoperations.access=read-only",
                        "management.endpoint.coordinationpage.access="
                                + (node.equals("web-3") ? "read-only" : "unrestricted"),
                        "coordination.store=jdbc",
                        "coordination.caches.names=*",
                        "coordination.node-id=" + node,
                        "coordination.peers.address=127.0.0.1",
                        "coordination.election.groups.billing.priority=0",
                        "coordination.page.actions=true",
                        "coordination.page.slow=3s",
                        "coordination.operations.durable.retry-backoff=15m",
                        "coordination.operations.queue-timeout=1h",
                        "coordination.messages.topics.payments.publish=durable")
                .run("--spring.application.version=2.4.1");
    }

    /** @param number the instance number, from 1 to 3 */
    ConfigurableApplicationContext instance(int number) {
        return instances.get(number - 1);
    }

    DistributedLockManager locks(int number) {
        return instance(number).getBean(DistributedLockManager.class);
    }

    void runInBackground(Callable<?> task) {
        Future<?> unused = executor.submit(task);
    }

    /** Makes the second instance hold the order's lock until the shop is closed, while the other two wait for it. */
    void holdOrderLock(String order) {
        runInBackground(() -> charge(2, order));
        awaitPage()
                .until(() -> locks(2).status(Resource.of("order", order))
                        .map(LockStatus::held)
                        .isPresent());
        List.of(1, 3).forEach(number -> runInBackground(() -> charge(number, order)));
    }

    private String charge(int number, String order) {
        instance(number).getBean(Payments.class).charge(order, shutdown);
        return order;
    }

    /** Starts three callers that compete for two permits. */
    void exhaustPermits(String customer) {
        List.of(1, 2, 3)
                .forEach(number -> runInBackground(() -> locks(number)
                        .call(Resource.of("export", customer), LONG_WAIT.withPermits(2), lease -> shutdown.join())));
    }

    /**
     * Starts an operation that runs until the shop is closed, and queues two more behind it. Any later operation on the
     * first instance also has to wait.
     */
    void queueOperations(String key) {
        for (int i = 0; i < 3; i++) {
            Object unused = instance(1)
                    .getBean(AtomicOperationExecutor.class)
                    .submit(Operation.of("import", context -> shutdown.join())
                            .withKey(key)
                            .withTimeout(null));
        }
    }

    /** Produces a stuck operation, a stored dead letter and a waiting message. */
    void simulateBankFailure(String order) {
        Payments.BANK_IS_DOWN.set(true);
        assertThatThrownBy(() -> instance(1).getBean(Tickets.class).sell(order)).hasMessage("No paper");
        instance(1).getBean(CrossInstanceSynchronizer.class).publish("payments", new OrderPaid(order, 4_990));
    }

    @Override
    public void close() {
        shutdown.complete("done");
        executor.shutdown();
        instances.forEach(ConfigurableApplicationContext::close);
        Payments.BANK_IS_DOWN.set(false);
        Payments.COMPLETED_ACTIONS.clear();
    }
}
