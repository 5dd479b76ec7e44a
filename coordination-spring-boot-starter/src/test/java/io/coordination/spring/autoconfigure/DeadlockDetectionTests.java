package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.WithLock;
import io.coordination.deadlock.DeadlockDetector;
import io.coordination.jdbc.StoreBackedInstances;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockDeadlockException;
import io.coordination.lock.Resource;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.page.CoordinationPageEndpoint;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Tag("integration")
class DeadlockDetectionTests {

    @RegisterExtension
    final StoreBackedInstances instances = new StoreBackedInstances();

    private final CyclicBarrier barrier = new CyclicBarrier(2);

    @Test
    void deadlockBetweenDiscoveredInstancesHasOneVictim() {
        String store = "POSTGRESQL";
        String directLinksArgument = "--coordination.peers.direct=false";
        assertOneVictim(
                instances.start(
                        store, List.of(BankApplication.class), directLinksArgument, "--coordination.node-id=left"),
                instances.start(
                        store,
                        List.of(BankApplication.class),
                        directLinksArgument,
                        "--coordination.node-id=right",
                        "--spring.main.lazy-initialization=true"));
    }

    @Test
    void deadlockBetweenVotersHasOneVictim() {
        try (Instances voters = new Instances(BankApplication.class, WebApplicationType.NONE)) {
            voters.startAll();

            assertOneVictim(voters.instance("box-a"), voters.instance("box-b"));
        }
    }

    @Test
    void dashboardShowsResolvedDeadlock() {
        ApplicationContext instance = instances.start(
                "H2",
                List.of(BankApplication.class, WholeStarter.class),
                "--management.endpoints.web.exposure.include=coordinationpage");

        CompletableFuture.allOf(transfer(instance, "1", "2"), transfer(instance, "2", "1"))
                .join();

        assertThat(instance.getBean(CoordinationPageEndpoint.class).overview(null))
                .asString()
                .containsPattern("A caller was refused account [12] to break a deadlock");
    }

    @Test
    void linkedInstancesWithLocalStoresHaveNoDetector() {
        try (Instances members =
                new Instances(BankApplication.class, WebApplicationType.NONE, "--coordination.store=local")) {
            assertThat(members.start("box-a")
                            .getBeanProvider(DeadlockDetector.class)
                            .getIfAvailable())
                    .isNull();
        }
    }

    private void assertOneVictim(ApplicationContext left, ApplicationContext right) {
        List<CompletableFuture<Object>> transfers = List.of(transfer(left, "1", "2"), transfer(right, "2", "1"));

        assertThat(transfers.stream().map(CompletableFuture::join).filter(outcome -> !outcome.equals("done")))
                .singleElement()
                .isInstanceOfSatisfying(
                        LockDeadlockException.class,
                        deadlock -> assertThat(deadlock)
                                .hasMessageContaining(
                                        left.getBean(LocalInstance.class).id().toString())
                                .hasMessageContaining(
                                        right.getBean(LocalInstance.class).id().toString()));
        assertThat(countDeadlocks(left) + countDeadlocks(right)).isEqualTo(1);
    }

    private CompletableFuture<Object> transfer(ApplicationContext instance, String from, String to) {
        Accounts accounts = instance.getBean(Accounts.class);
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return accounts.transfer(from, to, barrier);
                    } catch (Exception failure) {
                        return failure;
                    }
                },
                task -> new Thread(task).start());
    }

    private static double countDeadlocks(ApplicationContext instance) {
        return instance.getBean(MeterRegistry.class)
                .get("coordination.lock.deadlocks")
                .tag("name", "account")
                .counter()
                .count();
    }

    @EnableStarter
    static class WholeStarter {}

    static class Accounts {
        private final DistributedLockManager locks;

        Accounts(DistributedLockManager locks) {
            this.locks = locks;
        }

        @WithLock(name = "account", key = "#p0")
        public String transfer(String from, String to, CyclicBarrier barrier) throws Exception {
            barrier.await();
            Resource target = Resource.of("account", to);
            return locks.call(target, locks.optionsFor(target), lease -> "done");
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Import(LocksAndLinks.class)
    @ImportAutoConfiguration({DeadlockDetectionAutoConfiguration.class, CoordinationMetricsAutoConfiguration.class})
    static class BankApplication {
        @Bean
        Accounts accounts(DistributedLockManager locks) {
            return new Accounts(locks);
        }

        @Bean
        SimpleMeterRegistry registry() {
            return new SimpleMeterRegistry();
        }
    }
}
