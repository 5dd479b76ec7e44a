package io.coordination.spring.internal.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.jdbc.JdbcRegistry;
import io.coordination.jdbc.LockTable;
import io.coordination.jdbc.StoreBackedInstances;
import io.coordination.redis.RedisRegistry;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.spring.autoconfigure.CoordinationDiscoveryAutoConfiguration;
import io.coordination.spring.autoconfigure.LostWakeUpsTests;
import io.coordination.support.server.RealRedis;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag("integration")
class NodeIdClaimTests {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final String OTHER_CLAIMANT = "0".repeat(32);

    private final String prefix = "names-" + UUID.randomUUID();
    private final RedisRegistry registry = new RedisRegistry(RealRedis.connections(), prefix, prefix);
    private final ScheduledExecutorService executor = Executors.newScheduledThreadPool(5);
    private final List<AutoCloseable> toClose = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() throws Exception {
        executor.shutdownNow();
        for (AutoCloseable resource : toClose) {
            resource.close();
        }
    }

    /** Simulates a container. Each container has its own lock file. */
    private static HostNames containerHostNames(String host) {
        return new HostNames(host, UUID.randomUUID().toString());
    }

    private String claimName(HostNames names) {
        return claimName(new NodeIdClaim(registry, registry), names);
    }

    private String claimName(NodeIdClaim claim, HostNames names) {
        NodeName name = claim.acquire(names);
        toClose.addAll(List.of(claim, name));
        return name.name();
    }

    /** Registers without a reservation, as release 0.2 does. */
    private void keepRegistered(String nodeId) {
        Runnable renew = () -> registry.put(OTHER_CLAIMANT, new ProcessId(nodeId, 1), "details", HOUR);
        renew.run();
        Object unused = executor.scheduleWithFixedDelay(renew, 50, 50, TimeUnit.MILLISECONDS);
    }

    @Test
    void concurrentContainersGetLowestNodeIdSuffixes() {
        List<CompletableFuture<String>> names = Stream.generate(
                        () -> CompletableFuture.supplyAsync(() -> claimName(containerHostNames("host")), executor))
                .limit(4)
                .toList();
        assertThat(names.stream().map(CompletableFuture::join))
                .containsExactlyInAnyOrder("host", "host.2", "host.3", "host.4");
    }

    @Test
    void hostNameInUseOnAnotherMachineIsSkipped() {
        String host = NodeName.localHostName(System.getenv());
        keepRegistered(host);
        ApplicationContextRunner application = LostWakeUpsTests.CONTEXT_RUNNER
                .withConfiguration(AutoConfigurations.of(CoordinationDiscoveryAutoConfiguration.class))
                .withPropertyValues(
                        "coordination.store=redis",
                        "coordination.election.groups.any.priority=1",
                        "coordination.redis.prefix=" + prefix)
                .withBean(
                        RedisConnectionFactory.class,
                        () -> new LettuceConnectionFactory(
                                "localhost", RealRedis.connections().getPort()));

        application.run(instance ->
                assertThat(instance.getBean(CoordinationNode.class).id()).isEqualTo(host + ".2"));
        application
                .withPropertyValues("coordination.node-id=" + host)
                .run(instance -> assertThat(
                                instance.getBean(CoordinationNode.class).id())
                        .isEqualTo(host));
    }

    @Test
    void successorOfKilledInstanceGetsItsName() {
        HostNames machine = containerHostNames("host");
        toClose.add(machine.acquireLowest(name -> true));
        keepRegistered("host");
        registry.put("1".repeat(32), new ProcessId("host.2", 1), "killed", Duration.ofMillis(1_500));

        assertThat(claimName(machine)).isEqualTo("host.2");
    }

    @Test
    void successorOfInstanceKilledDuringStartupGetsItsName() {
        registry.reserve("host", OTHER_CLAIMANT, Duration.ofMillis(500));
        assertThat(claimName(containerHostNames("host"))).isEqualTo("host");
    }

    @Test
    void reservationIsReleasedOnClose() {
        NodeIdClaim claim = new NodeIdClaim(registry, registry);
        claimName(claim, containerHostNames("host"));
        assertThat(registry.reserve("host", OTHER_CLAIMANT, HOUR).claimant()).isNotEqualTo(OTHER_CLAIMANT);

        claim.close();

        StoreBackedInstances.eventually(
                () -> assertThat(registry.reserve("host", OTHER_CLAIMANT, HOUR).claimant())
                        .isEqualTo(OTHER_CLAIMANT));
    }

    @Test
    void onlyLocalhostGetsRandomSuffixWhenStoreIsDown() {
        JdbcRegistry unavailable = new JdbcRegistry(
                new DriverManagerDataSource("jdbc:h2:mem:absent;IFEXISTS=TRUE"),
                new LockTable(LockTable.DEFAULT_NAME),
                "shop",
                HOUR);
        HostNames machine = containerHostNames("host");

        assertThat(claimName(new NodeIdClaim(unavailable, unavailable), machine))
                .isEqualTo("host");
        assertThat(claimName(new NodeIdClaim(unavailable, unavailable), machine))
                .isEqualTo("host.2");
        assertThat(claimName(new NodeIdClaim(unavailable, unavailable), containerHostNames("localhost")))
                .matches("localhost\\.\\d{9}");
    }
}
