package io.coordination.spring.internal.link;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessageSettings;
import io.coordination.connection.ConnectionStateSynchronizer;
import io.coordination.election.InstanceCoordinator;
import io.coordination.jdbc.StoreBackedInstances;
import io.coordination.jdbc.StoreSource;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockStatus;
import io.coordination.lock.Resource;
import io.coordination.lock.WakeUps;
import io.coordination.spring.actuate.CoordinationEndpoint;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.spring.actuate.PeerReport;
import io.coordination.spring.autoconfigure.CoordinationElectionAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationEndpointAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationMessagesAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationStateAutoConfiguration;
import io.coordination.spring.autoconfigure.LocksAndLinks;
import io.coordination.support.server.FreePort;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

/** Runs several instances of the same application, with only the store configured. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class IdenticalInstancesTests {
    @RegisterExtension
    final StoreBackedInstances fixture = new StoreBackedInstances();

    private final List<ConfigurableApplicationContext> instances = fixture.running;

    @Import(LocksAndLinks.class)
    @ImportAutoConfiguration({
        CoordinationMessagesAutoConfiguration.class,
        CoordinationElectionAutoConfiguration.class,
        CoordinationStateAutoConfiguration.class,
        CoordinationEndpointAutoConfiguration.class
    })
    static class Application {}

    static class Shop {
        final List<String> received = new CopyOnWriteArrayList<>();

        @CausalListener("prices")
        void onPrice(String price) {
            received.add(price);
        }
    }

    private ConfigurableApplicationContext start(String store, String... arguments) {
        return fixture.start(store, List.of(Application.class, Shop.class), arguments);
    }

    private static List<PeerReport.MemberRow> members(ConfigurableApplicationContext instance) {
        return instance.getBean(CoordinationEndpoint.class)
                .report(null, null)
                .peers()
                .members();
    }

    /**
     * Runs the "store" route on each store, because each store has its own mailbox implementation. Direct links work
     * the same way for all stores.
     */
    @ParameterizedTest
    @StoreSource(
            value = {
                "POSTGRESQL, direct, 3",
                "POSTGRESQL, store, 2",
                "MARIADB, store, 2",
                "MYSQL, store, 2",
                "REDIS, store, 2"
            },
            embeddedOnly = {"POSTGRESQL", "REDIS"})
    void instancesShareMessagesLeaderAndConnections(String store, String route, int count) {
        while (instances.size() < count) {
            start(store, "--coordination.peers.direct=" + route.equals("direct"));
        }

        // An instance receives everything published after it starts, even before its links are up
        instances.get(0).getBean(CrossInstanceSynchronizer.class).publish("prices", "4");
        for (var instance : instances) {
            eventually(() -> assertThat(instance.getBean(Shop.class).received).containsExactly("4"));
        }
        for (var instance : instances) {
            eventually(() -> assertThat(members(instance))
                    .extracting(PeerReport.MemberRow::way)
                    .isEqualTo(Collections.nCopies(count - 1, route)));
            eventually(() -> assertThat(
                            instance.getBean(ConnectionStateSynchronizer.class).connections())
                    .hasSize(count));
        }

        String largePayload = "9".repeat(MessageSettings.LARGEST_PAYLOAD);
        CrossInstanceSynchronizer messages = instances.get(count - 1).getBean(CrossInstanceSynchronizer.class);
        messages.publish("prices", largePayload);
        messages.publish("prices", "5");
        for (var instance : instances) {
            eventually(() -> assertThat(instance.getBean(Shop.class).received).containsExactly("4", largePayload, "5"));
        }
        awaitOneLeader();

        instances.remove(0).close();
        instances.forEach(
                instance -> eventually(() -> assertThat(members(instance)).hasSize(count - 2)));
        awaitOneLeader();
    }

    @Test
    void releaseWakesInstancesOverTheirLinks() throws InterruptedException {
        String store = "MARIADB";
        var holder = start(store);
        DistributedLockManager waiter = start(store).getBean(DistributedLockManager.class);
        // This instance is not waiting for the lock, so it does not poll
        List<Resource> received = new CopyOnWriteArrayList<>();
        start(store).getBean(WakeUps.class).subscribe(received::add);
        eventually(() -> assertThat(members(holder))
                .extracting(PeerReport.MemberRow::state)
                .containsExactly("up", "up"));
        Resource seat = Resource.named("seat");
        Lease held = holder.getBean(DistributedLockManager.class).acquire(seat);
        CompletableFuture<Lease> next = waiter.acquireAsync(seat, LockOptions.defaults());
        eventually(
                () -> assertThat(waiter.status(seat).map(LockStatus::elsewhere)).isPresent());

        held.close();

        next.join().close();
        eventually(() -> assertThat(received).contains(seat));
    }

    private void awaitOneLeader() {
        List<InstanceCoordinator> coordinators = instances.stream()
                .map(instance -> instance.getBean(InstanceCoordinator.class))
                .toList();
        eventually(() -> {
            assertThat(coordinators)
                    .filteredOn(coordinator -> coordinator.leadership("jobs").isPresent())
                    .hasSize(1);
            assertThat(coordinators.stream()
                            .map(coordinator -> coordinator.status("jobs").leader())
                            .distinct())
                    .hasSize(1);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"POSTGRESQL", "REDIS"})
    void applicationsSharingStoreAreIsolated(String store) {
        start(store);
        assertThat(members(start(store, "--spring.application.name=other-" + fixture.application)))
                .isEmpty();
        assertThat(members(start(store))).hasSize(1);
    }

    @Test
    void restartedInstanceReusesItsNodeId() {
        String first = nodeId(start("H2"));
        assertThat(nodeId(start("H2"))).isEqualTo(first + ".2");
        instances.remove(0).close();
        assertThat(nodeId(start("H2"))).isEqualTo(first);
    }

    private static String nodeId(ConfigurableApplicationContext instance) {
        return instance.getBean(CoordinationNode.class).id();
    }

    @Test
    void instancesFollowUnregisteredLeader() {
        start("H2", "--coordination.peers.enabled=false", "--coordination.node-id=apart");
        awaitOneLeader();
        start("H2");
        start("H2");
        awaitOneLeader();
        instances.remove(0).close();
        awaitOneLeader();
    }

    @Test
    void linkUsesStoreIfAddressBelongsToAnotherApplication(CapturedOutput output) {
        int port = FreePort.find();
        start("REDIS", "--spring.application.name=other", "--coordination.peers.port=" + port);
        start("REDIS", "--coordination.peers.advertise=127.0.0.1:" + port);
        var second = start("REDIS", "--coordination.peers.advertise=127.0.0.1:" + port);
        eventually(() -> assertThat(members(second).get(0).detour()).contains("belongs to another application"));
        eventually(() -> assertThat(output)
                .containsPattern("WARN.*Refused .*another application")
                .containsPattern("WARN.*No link with .*another application")
                .contains("is linked through the store"));
    }

    @Test
    void secondInstanceWithSamePortDialsTheFirst() {
        String port = "--coordination.peers.port=" + FreePort.find();
        var first = start("H2", port);
        start("H2", port);
        eventually(() ->
                assertThat(members(first)).extracting(PeerReport.MemberRow::way).containsExactly("direct"));
    }

    @Test
    void pausedContextIsDiscoveredAfterRestart() {
        var paused = start("REDIS");
        paused.pause();
        var other = start("REDIS");
        assertThat(members(other)).isEmpty();
        paused.restart();
        eventually(() -> assertThat(members(other))
                .extracting(PeerReport.MemberRow::state)
                .containsExactly("up"));
    }
}
