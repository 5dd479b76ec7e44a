package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.LeaderOnly;
import io.coordination.annotation.LeaderOnly.Elsewhere;
import io.coordination.election.GroupStatus;
import io.coordination.election.InstanceCoordinator;
import io.coordination.election.Leader;
import io.coordination.election.NotLeaderException;
import io.coordination.lock.DistributedLockManager;
import io.coordination.spring.event.LeaderChanged;
import io.coordination.spring.event.LeadershipGranted;
import io.coordination.spring.event.LeadershipRevoked;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;

/** Tests leader election among several instances in one JVM, over real WebSockets. */
@Timeout(300)
@Tag("integration")
class ElectionsTests {

    private static final String GROUP_PREFIX = "--coordination.election.groups.expiry.";

    private final Instances instances = new Instances(Application.class, WebApplicationType.NONE);

    @AfterEach
    void stopAll() {
        instances.close();
    }

    private InstanceCoordinator coordinator(String node) {
        return instances.instance(node).getBean(InstanceCoordinator.class);
    }

    private LeaderService leaderService(String node) {
        return instances.instance(node).getBean(LeaderService.class);
    }

    /** Waits until all running instances agree on a leader. */
    private Leader awaitLeader() {
        List<GroupStatus> statuses = new ArrayList<>();
        await("all instances agree on a leader").atMost(Duration.ofSeconds(60)).until(() -> {
            statuses.clear();
            instances
                    .all()
                    .forEach(instance -> statuses.addAll(
                            instance.getBean(InstanceCoordinator.class).groups()));
            return statuses.stream().map(GroupStatus::leader).distinct().count() == 1
                    && statuses.get(0).leader() != null;
        });
        return Objects.requireNonNull(statuses.get(0).leader());
    }

    @Test
    void highestPriorityInstanceLeadsAndRunsTheWork() throws Exception {
        // An election ends when all instances have responded, or when the window elapses, in which case late instances
        // are left out
        String window = GROUP_PREFIX + "window=5s";
        instances.start("box-a", GROUP_PREFIX + "priority=1", window);
        instances.start("box-b", GROUP_PREFIX + "priority=7", window);
        instances.start("box-c", GROUP_PREFIX + "priority=3", window);

        Leader leader = awaitLeader();
        assertThat(leader.process().nodeId()).isEqualTo("box-b");
        for (String node : Instances.VOTERS) {
            leaderService(node).runOrSkip();
            assertThat(leaderService(node).terms())
                    .hasSize(node.equals("box-b") ? 1 : 0)
                    .allSatisfy(term -> assertThat(term).isEqualTo(leader.term().toString()));
        }
        assertThat(leaderService("box-b").runOrFail()).isEqualTo("done");
        assertThat(catchThrowable(() -> leaderService("box-a").runOrFail()))
                .isInstanceOf(NotLeaderException.class)
                .hasMessageContaining(leader.process().toString());
    }

    @Test
    void leadershipMovesOnHandOverStepDownAndShutdown() {
        Instances.VOTERS.forEach(node -> instances.start(node, GROUP_PREFIX + "lease=5s"));
        Leader first = awaitLeader();
        String successor = Instances.VOTERS.stream()
                .filter(node -> !node.equals(first.process().nodeId()))
                .findFirst()
                .orElseThrow();
        coordinator(first.process().nodeId()).handOver("expiry", successor);
        Leader second = awaitLeaderAfter(first);
        assertThat(second.process().nodeId()).isEqualTo(successor);

        coordinator(successor).stepDown("expiry");
        Leader third = awaitLeaderAfter(second);
        // An instance that has given up its leadership is no candidate for one lease, unless it restarts
        ConfigurableApplicationContext paused = instances.instance(successor);
        paused.pause();
        paused.restart();
        instances.stop(third.process().nodeId());
        Leader fourth = awaitLeaderAfter(third);

        assertThat(List.of(first, second, third, fourth))
                .extracting(leader -> leader.term().value())
                .isSorted()
                .doesNotHaveDuplicates();
        await().untilAsserted(() -> {
            assertThat(leaderService(successor).events())
                    .containsSubsequence("granted " + second.term(), "revoked " + second.term());
            assertThat(leaderService(fourth.process().nodeId()).events())
                    .containsSubsequence("leader " + second, "leader " + third, "leader " + fourth);
        });
    }

    /** Waits until a different process is the leader. */
    private Leader awaitLeaderAfter(Leader previous) {
        await("a new leader")
                .atMost(Duration.ofSeconds(60))
                .until(() -> !awaitLeader().process().equals(previous.process()));
        return awaitLeader();
    }

    @Configuration(proxyBeanMethods = false)
    @Import(LocksAndLinks.class)
    @ImportAutoConfiguration(CoordinationElectionAutoConfiguration.class)
    static class Application {

        @Bean
        LeaderService work(DistributedLockManager locks) {
            return new LeaderService(locks);
        }
    }

    static class LeaderService {

        private final List<String> terms = new CopyOnWriteArrayList<>();
        private final List<String> events = new CopyOnWriteArrayList<>();
        private final DistributedLockManager locks;

        LeaderService(DistributedLockManager locks) {
            this.locks = locks;
        }

        /** Accessed through a method, because the fields of a proxy are null. */
        List<String> terms() {
            return terms;
        }

        List<String> events() {
            return events;
        }

        @LeaderOnly("expiry")
        public void runOrSkip() {
            terms.add(locks.current().orElseThrow().token().toString());
        }

        @LeaderOnly(value = "expiry", elsewhere = Elsewhere.FAIL)
        public String runOrFail() {
            return "done";
        }

        @EventListener
        public void onEvent(LeadershipGranted granted) {
            events.add("granted " + granted.leadership().term());
        }

        @EventListener
        public void onEvent(LeadershipRevoked revoked) {
            events.add("revoked " + revoked.leadership().term());
        }

        @EventListener
        public void onEvent(LeaderChanged changed) {
            events.add("leader " + changed.leader());
        }
    }
}
