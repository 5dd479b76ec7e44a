package com.example.store;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.CausalListener;
import io.coordination.annotation.SchedulerLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.discovery.Mailbox;
import io.coordination.discovery.NodeIdReservations;
import io.coordination.discovery.Registry;
import io.coordination.job.JobStore;
import io.coordination.job.ScheduledJobs;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.spring.autoconfigure.EnableStarter;
import io.coordination.store.StoreProvider;
import io.coordination.test.BlockingStoreUnderTest;
import io.coordination.test.JobStoreContract;
import io.coordination.test.LeaseStoreContract;
import io.coordination.test.MailboxContract;
import io.coordination.test.RegistryContract;
import io.coordination.test.StoreUnderTest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Plugs in a store from outside the starter's packages, and runs the published contracts against it. */
@Tag("integration")
class MapStoreTests {

    private final MapStore store = new MapStore();

    @Test
    void oneBeanGivesLocksLinksNodeIdsAndJobs() throws Exception {
        try (var first = start(store.connect());
                var second = start(store.connect())) {
            CoordinationNode node = first.getBean(CoordinationNode.class);
            assertThat(node.store()).isEqualTo("maps");
            assertThat(second.getBean(CoordinationNode.class).id()).isNotEqualTo(node.id());

            Resource seat = Resource.of("seat", "12");
            LockOptions once = LockOptions.defaults().withWaitAtMost(Duration.ZERO);
            DistributedLockManager others = second.getBean(DistributedLockManager.class);
            first.getBean(DistributedLockManager.class)
                    .run(
                            seat,
                            lease -> assertThat(others.tryAcquire(seat, once)).isEmpty());

            first.getBean(CrossInstanceSynchronizer.class).publish("prices", "changed");
            eventually(() -> assertThat(second.getBean(Shop.class).received()).containsExactly("changed"));

            eventually(() -> assertThat(store.connect().jobs().orElseThrow().histories(List.of("report")))
                    .containsKey("report"));
            assertThat(first.getBean(ScheduledJobs.class).warning()).isEmpty();
        }
    }

    @Test
    void applicationWithoutANameIsRefused() {
        assertThatThrownBy(() -> start(store.connect(), "--spring.application.name="))
                .rootCause()
                .hasMessageContaining("spring.application.name must be set");
    }

    @Test
    void storeWithOnlyLeasesIsRefusedForLinksAndJobs() {
        StoreProvider onlyLeases = new StoreProvider() {
            @Override
            public String name() {
                return "leases";
            }

            @Override
            public BlockingLeaseStore leases() {
                return store.connect().leases();
            }
        };

        assertThatThrownBy(() -> start(onlyLeases))
                .rootCause()
                .hasMessageContaining("The store leases has no discovery");
        assertThatThrownBy(() -> start(onlyLeases, "--coordination.peers.enabled=false"))
                .rootCause()
                .hasMessageContaining("The store leases does not store jobs");
        try (var instance = start(onlyLeases, "--coordination.peers.enabled=false", "--report=-")) {
            assertThat(instance.getBean(CoordinationNode.class).store()).isEqualTo("leases");
            assertThat(instance.getBean(ScheduledJobs.class).statuses()).isEmpty();
        }
    }

    private static ConfigurableApplicationContext start(StoreProvider provider, String... arguments) {
        return new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .properties("spring.application.name=maps", "coordination.peers.direct=false")
                .initializers((GenericApplicationContext context) ->
                        context.registerBean(StoreProvider.class, () -> provider))
                .run(arguments);
    }

    @EnableStarter
    @EnableScheduling
    static class Shop {
        private final List<String> received = new CopyOnWriteArrayList<>();

        public List<String> received() {
            return received;
        }

        @CausalListener(topic = "prices")
        public void onPrice(String text) {
            received.add(text);
        }

        @Scheduled(cron = "${report:* * * * * *}")
        @SchedulerLock(name = "report")
        public void report() {}
    }

    @Nested
    class Leases extends LeaseStoreContract {
        @Override
        protected StoreUnderTest newStore() {
            AtomicLong clock = new AtomicLong();
            return new BlockingStoreUnderTest(new MapStore(clock::get).connect().leases(), null, clock::set);
        }
    }

    @Nested
    class Registrations extends RegistryContract {
        @Override
        protected Registry registry(String cluster) {
            return store.connect().discovery(cluster).orElseThrow().registry();
        }

        @Override
        protected NodeIdReservations reservations(String cluster) {
            return store.connect().discovery(cluster).orElseThrow().reservations();
        }
    }

    @Nested
    class Mailboxes extends MailboxContract {
        @Override
        protected Mailbox mailbox() {
            return store.connect().discovery("shop").orElseThrow().mailbox();
        }
    }

    @Nested
    class Jobs extends JobStoreContract {
        @Override
        protected JobStore store() {
            return store.connect().jobs().orElseThrow();
        }
    }
}
