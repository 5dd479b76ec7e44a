package io.coordination.spring.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.election.InstanceCoordinator;
import io.coordination.journal.DurableOperations;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import io.coordination.spring.autoconfigure.EnableStarter;
import io.coordination.state.AtomicStateManager;
import io.coordination.test.network.Ports;
import io.coordination.timer.Timers;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.ResolvableType;
import org.springframework.transaction.support.TransactionTemplate;

/** Compares the manual's page of meters with the meters of running instances. */
@Tag("integration")
class MetersPageTests {

    private static final Pattern PREFIX_OR_SUFFIX = Pattern.compile("## `([a-z.]+)`|`(\\.[a-z.]+)`");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final ResolvableType SALE =
            ResolvableType.forClassWithGenerics(AtomicStateManager.class, String.class, String.class);

    @Test
    void pageListsExactlyTheExistingMetersAndNamesTheirTags() throws Exception {
        String page = Files.readString(Path.of("../docs/reference/meters.md"));

        try (ConfigurableApplicationContext voter = startVoter();
                ConfigurableApplicationContext office = startWithDatabase("office-a");
                ConfigurableApplicationContext otherOffice = startWithDatabase("office-b")) {
            useEachFeature(office);

            await().atMost(TIMEOUT).untilAsserted(() -> {
                List<Meter.Id> meters = metersOf(voter, office, otherOffice);
                assertThat(meters.stream().map(Meter.Id::getName).distinct())
                        .containsExactlyInAnyOrderElementsOf(namesOn(page));
                assertThat(meters)
                        .flatMap(Meter.Id::getTags)
                        .filteredOn(tag -> !page.contains("`" + tag.getKey() + "`"))
                        .isEmpty();
            });
        }
    }

    private static Set<String> namesOn(String page) {
        // The only meter whose whole name is a heading
        Set<String> names = new TreeSet<>(Set.of("coordination.operation"));
        String prefix = "";
        for (Matcher name = PREFIX_OR_SUFFIX.matcher(page); name.find(); ) {
            if (name.group(1) != null) {
                prefix = name.group(1);
            } else {
                names.add(prefix + name.group(2));
            }
        }
        return names;
    }

    private static List<Meter.Id> metersOf(ApplicationContext... instances) {
        return Stream.of(instances)
                .flatMap(instance -> instance.getBean(MeterRegistry.class).getMeters().stream())
                .map(Meter::getId)
                .filter(meter -> meter.getName().startsWith("coordination."))
                .toList();
    }

    private static void useEachFeature(ApplicationContext office) throws InterruptedException {
        waitForLock(office.getBean(DistributedLockManager.class));
        retryStuckRollback(office);
        holdElection(office);
        office.getBean(BackOffice.Clerk.class).writeFenced();
        office.getBean(TransactionTemplate.class)
                .executeWithoutResult(transaction ->
                        office.getBean(CrossInstanceSynchronizer.class).publish("shipments", "ticket 1"));
        office.getBean(Timers.class).publishAfter("shipments", "reminder", "ticket 2", Duration.ZERO);
        office.getBean(CacheManager.class).getCache("prices").clear();
        office.<AtomicStateManager<String, String>>getBeanProvider(SALE)
                .getObject()
                .transitionTo("closed")
                .orThrow();
    }

    private static void waitForLock(DistributedLockManager locks) {
        CompletableFuture<Lease> waiter;
        try (Lease holder = locks.acquireAsync(Resource.named("till")).join()) {
            waiter = locks.acquireAsync(holder.resource());
        }
        waiter.join().close();
    }

    /** The call is observed, because only then does a durable operation store a trace. */
    private static void retryStuckRollback(ApplicationContext office) {
        Runnable booking = office.getBean(BackOffice.Clerk.class)::book;
        Observation request = Observation.createNotStarted("request", office.getBean(ObservationRegistry.class));
        assertThatIllegalStateException().isThrownBy(() -> request.observe(booking));
        DurableOperations operations = office.getBean(DurableOperations.class);
        operations.retry(await().atMost(TIMEOUT)
                .until(() -> operations.stuck(1), stuck -> !stuck.isEmpty())
                .getFirst()
                .id());
    }

    /** An instance without links leads without an election. */
    private static void holdElection(ApplicationContext office) {
        Gauge linked = office.getBean(MeterRegistry.class)
                .get("coordination.peers.members")
                .tag("state", "up")
                .gauge();
        await().atMost(TIMEOUT).until(() -> linked.value() > 0);
        office.getBean(InstanceCoordinator.class).join("expiry");
    }

    private static ConfigurableApplicationContext startVoter() {
        return instance(Metrics.class, WithoutDatabase.class)
                .run(
                        "--coordination.node-id=voter",
                        "--coordination.peers.members.voter=ws://localhost:"
                                + new Ports(ProcessHandle.current().pid()).next(),
                        "--coordination.peers.address=localhost",
                        "--coordination.peers.secret=a secret for tests only",
                        "--coordination.peers.workers=false",
                        "--coordination.peers.fresh=true");
    }

    private static ConfigurableApplicationContext startWithDatabase(String nodeId) {
        return instance(Metrics.class, WithDatabase.class, BackOffice.class)
                .run(
                        "--coordination.node-id=" + nodeId,
                        "--coordination.peers.direct=false",
                        "--coordination.caches.names=prices",
                        "--coordination.messages.topics.shipments.publish=durable",
                        "--coordination.websocket.span-instances=true",
                        "--spring.datasource.url=jdbc:h2:mem:meters-page");
    }

    private static SpringApplicationBuilder instance(Class<?>... sources) {
        return new SpringApplicationBuilder(sources)
                .web(WebApplicationType.NONE)
                .properties("spring.application.name=box-office", "spring.main.banner-mode=off");
    }

    @EnableStarter
    static class WithoutDatabase {}

    @EnableStarter(with = {"DataSource", "DataSourceTransactionManager", "Transaction", "Jackson"})
    static class WithDatabase {}

    @Configuration(proxyBeanMethods = false)
    static class Metrics {

        @Bean
        MeterRegistry meterRegistry() {
            return new SimpleMeterRegistry();
        }

        @Bean
        @SuppressWarnings(
                "deprecation") // scripts/matrix runs it on versions of Micrometer whose handler has no builder
        ObservationRegistry observationRegistry(MeterRegistry meters) {
            ObservationRegistry registry = ObservationRegistry.create();
            registry.observationConfig().observationHandler(new DefaultMeterObservationHandler(meters));
            return registry;
        }
    }
}
