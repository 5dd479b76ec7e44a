package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.MemberChange;
import io.coordination.channel.MemberState;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import io.coordination.spring.actuate.CoordinationEndpoint;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.spring.actuate.LockHistory;
import io.coordination.spring.actuate.PeerReport;
import io.coordination.spring.actuate.PeerStatus;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.assertj.core.groups.Tuple;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;

/** Tests what Actuator shows about the other instances. */
@Tag("integration")
class PeersInActuatorTests {

    private static final Instances instances = new Instances(Application.class, WebApplicationType.NONE);

    @BeforeEach
    void startAll() {
        instances.startAll();
        awaitUp("box-a", 2);
    }

    @AfterAll
    static void stopAll() {
        instances.close();
    }

    @Test
    void endpointShowsOtherInstances() throws Exception {
        PeerReport peers = awaitUp("box-a", 2);

        assertThat(peers.voters()).containsExactlyElementsOf(Instances.VOTERS);
        assertThat(peers.state()).isEqualTo("ready");
        assertThat(peers.refusals()).isEmpty();
        assertThat(peers.members())
                .extracting(PeerReport.MemberRow::node, PeerReport.MemberRow::state)
                .containsExactly(Tuple.tuple("box-b", "up"), Tuple.tuple("box-c", "up"));
        assertThat(peers.members()).allSatisfy(member -> {
            assertThat(member.sameGroup()).isTrue();
            assertThat(member.problem()).isNull();
            assertThat(member.process()).startsWith(member.node() + "/");
        });
    }

    @Test
    void healthIsDownWithoutMajority() throws Exception {
        Health healthWithAllVoters = Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(
                        () -> health("box-a"),
                        health -> "3 of 3".equals(health.getDetails().get("votersUp")));
        assertThat(healthWithAllVoters.getStatus()).isEqualTo(Status.UP);
        assertThat(healthWithAllVoters.getDetails())
                .containsEntry("tokensRiseBy", "wall clocks")
                .containsEntry("state", "ready");

        instances.stop("box-b");
        instances.stop("box-c");

        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(() -> health("box-a").getStatus().equals(Status.DOWN));
        assertThat(health("box-a").getDetails())
                .containsEntry("votersUp", "1 of 3")
                .extractingByKey("problems", InstanceOfAssertFactories.list(String.class))
                .singleElement(InstanceOfAssertFactories.STRING)
                .contains("2 of 3 voters must agree", "Unreachable: box-b, box-c.");
    }

    @Test
    void peerMetersArePublished() throws Exception {
        MeterRegistry meters = instances.instance("box-a").getBean(MeterRegistry.class);
        try (Lease lease = instances.locks("box-a").acquire(Resource.named("metered"))) {
            lease.ensureHeld();
            assertThat(meters.get("coordination.peers.claims").gauge().value()).isEqualTo(1);
            assertThat(meters.get("coordination.peers.records").gauge().value()).isEqualTo(1);
        }

        assertThat(meters.get("coordination.peers.vote")
                        .tag("state", "ready")
                        .gauge()
                        .value())
                .isEqualTo(1);
        Gauge up = meters.get("coordination.peers.members").tag("state", "up").gauge();
        Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> up.value() == 2);
        assertThat(meters.get("coordination.peers.links").functionCounter().count())
                .isGreaterThanOrEqualTo(2);
        assertThat(meters.get("coordination.peers.refused")
                        .tag("cause", "secret")
                        .functionCounter()
                        .count())
                .isZero();
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(() -> meters.get("coordination.peers.round.trip")
                                .tag("node", "box-b")
                                .timeGauge()
                                .value()
                        > 0);
        Gauge queued =
                meters.get("coordination.peers.queued").tag("lane", "data").gauge();
        Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> queued.value() == 0);
    }

    @Test
    void memberChangesArePublishedAsEvents() {
        Queue<String> memberChanges = instances.instance("box-a").getBean(MemberChangeRecorder.class).received;
        memberChanges.clear();

        instances.stop("box-b");
        Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> memberChanges.contains("box-b GONE"));
        instances.start("box-b");

        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(memberChanges).containsSubsequence("box-b GONE", "box-b UP"));
    }

    /**
     * Returns the first report that shows the other instances as up. After a pause of this JVM, they are briefly
     * suspected.
     */
    private PeerReport awaitUp(String node, int expectedCount) {
        return Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(() -> report(node), peers -> countUp(peers) == expectedCount);
    }

    private static long countUp(PeerReport peers) {
        return peers.members().stream()
                .filter(member -> "up".equals(member.state()))
                .count();
    }

    private PeerReport report(String node) {
        return Objects.requireNonNull(instances
                .instance(node)
                .getBean(CoordinationEndpoint.class)
                .report(null, null)
                .peers());
    }

    private Health health(String node) {
        return Objects.requireNonNull(instances
                .instance(node)
                .getBean("coordinationHealthIndicator", HealthIndicator.class)
                .health());
    }

    @Configuration(proxyBeanMethods = false)
    @Import(LocksAndLinks.class)
    @ImportAutoConfiguration({CoordinationHealthAutoConfiguration.class, CoordinationMetricsAutoConfiguration.class})
    static class Application {

        @Bean
        MeterRegistry meters() {
            return new SimpleMeterRegistry();
        }

        @Bean
        CoordinationEndpoint coordinationEndpoint(
                CoordinationNode node, DistributedLockManager locks, PeerStatus peers) {
            return new CoordinationEndpoint(node, locks, new LockHistory(), peers, null, null, null, null);
        }

        @Bean
        MemberChangeRecorder memberChanges() {
            return new MemberChangeRecorder();
        }
    }

    static class MemberChangeRecorder {

        final Queue<String> received = new ConcurrentLinkedQueue<>();

        @EventListener
        void onMemberChange(MemberChange change) {
            MemberState state = change.now().state();
            received.add(change.now().node() + " " + state);
        }
    }
}
