package io.coordination.compatibility.api.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coordination.ProcessId;
import io.coordination.causal.VectorClock;
import io.coordination.channel.PeerChannel;
import io.coordination.election.Candidate;
import io.coordination.election.CoordinatorBuilder;
import io.coordination.election.ElectionObserver;
import io.coordination.election.ElectionOutcome;
import io.coordination.election.ElectionResult;
import io.coordination.election.GroupSettings;
import io.coordination.election.GroupStatus;
import io.coordination.election.InstanceCoordinator;
import io.coordination.election.Leader;
import io.coordination.election.LeaderBody;
import io.coordination.election.Leadership;
import io.coordination.election.LeadershipListener;
import io.coordination.election.NotLeaderException;
import io.coordination.election.Phase;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockManagerBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Uses the election API: one of two instances is elected to expire reservations. */
class ElectionsTests {

    private static final String EXPIRY = "expiry";

    private final Cluster cluster = new Cluster();
    private final List<String> log = new ArrayList<>();
    private final DistributedLockManager locks = new LockManagerBuilder()
            .timeSource(cluster.time)
            .scheduler(cluster.time)
            .executor(cluster.workers)
            .build();
    private final PeerChannel firstChannel = cluster.channel(Cluster.ONE);
    private final PeerChannel secondChannel = cluster.channel(Cluster.TWO);
    private final InstanceCoordinator first = createCoordinator(Cluster.ONE, firstChannel, 1);
    private final InstanceCoordinator second = createCoordinator(Cluster.TWO, secondChannel, 2);

    private InstanceCoordinator createCoordinator(ProcessId self, PeerChannel channel, int priority) {
        return new CoordinatorBuilder(self, locks)
                .group(
                        GroupSettings.requireName(EXPIRY),
                        GroupSettings.defaults().withPriority(priority))
                .channel(channel)
                .clock(VectorClock::empty)
                .load(() -> 0)
                .observer(new RecordingObserver())
                .callbacks(cluster.workers)
                .timeSource(cluster.time)
                .scheduler(cluster.time)
                .build();
    }

    @Test
    void highestPriorityInstanceLeadsAndHandsOver() throws Exception {
        InstanceCoordinator.Subscription subscription = second.watch(new LeadershipListener() {
            @Override
            public void elected(Leadership leadership) {
                log.add("elected with " + leadership.lease().resource().key());
            }

            @Override
            public void revoked(Leadership leadership) {
                log.add("revoked " + leadership.group());
            }

            @Override
            public void changed(String group, Leader leader) {
                log.add("changed " + group);
            }
        });
        first.start();
        second.start();
        firstChannel.start();
        secondChannel.start();
        advanceTime();

        assertThat(second.isLeader(EXPIRY)).isTrue();
        LeaderBody<String, RuntimeException> expire = leadership -> {
            leadership.ensureHeld();
            return leadership.group() + " " + leadership.isHeld();
        };
        assertThat(second.callAsLeader(EXPIRY, expire)).isEqualTo("expiry true");
        assertThatExceptionOfType(NotLeaderException.class)
                .isThrownBy(() -> first.callAsLeader(EXPIRY, expire))
                .satisfies(notLeader -> assertThat(notLeader.group()).isEqualTo(EXPIRY));
        Leadership leadership = second.leadership(EXPIRY).orElseThrow();
        Leader leader = second.status(EXPIRY).leader();
        assertThat(leader).isEqualTo(new Leader(Cluster.TWO, leadership.term()));
        assertThat(leader.process() + " " + leader.term()).isEqualTo(Cluster.TWO + " " + leadership.term());
        assertCopyIsEqual(second.groups().get(0));

        second.handOver(EXPIRY, Cluster.ONE.nodeId());
        advanceTime();
        assertThat(first.isLeader(EXPIRY)).isTrue();
        first.stepDown(EXPIRY);
        advanceTime();
        subscription.close();
        first.shutDown();
        second.shutDown();
        advanceTime();
        first.close();
        second.close();

        assertThat(log)
                .contains(
                        "elected with expiry",
                        "revoked expiry",
                        "changed expiry",
                        "ended " + ElectionOutcome.ELECTED,
                        "two won: its priority 2 is the highest; the next is 1");
    }

    private void advanceTime() {
        for (int i = 0; i < 10; i++) {
            cluster.time.advance(Duration.ofSeconds(1));
        }
    }

    private static void assertCopyIsEqual(GroupStatus status) {
        assertThat(status)
                .isEqualTo(new GroupStatus(
                        status.group(),
                        status.phase(),
                        status.settings(),
                        status.leader(),
                        status.unchangedFor(),
                        status.last()));
        ElectionResult last = status.last();
        assertThat(last)
                .isEqualTo(new ElectionResult(
                        last.number(),
                        last.decidedBy(),
                        last.winner(),
                        last.candidates().stream()
                                .limit(ElectionResult.MOST_CANDIDATES)
                                .map(candidate -> new Candidate(
                                        candidate.process(),
                                        candidate.priority(),
                                        candidate.knowledge(),
                                        candidate.startedAt(),
                                        candidate.load()))
                                .toList()));
    }

    @Test
    void settingsAreUnchanged() {
        assertThat(GroupSettings.defaults())
                .isEqualTo(new GroupSettings(
                        0,
                        true,
                        GroupSettings.Preference.STICKY,
                        Duration.ofMillis(500),
                        Duration.ofSeconds(10),
                        Duration.ofSeconds(30)));
        GroupSettings settings = GroupSettings.defaults()
                .withPriority(GroupSettings.HIGHEST_PRIORITY)
                .withMayLead(false)
                .withPreference(GroupSettings.Preference.PRIORITY)
                .withWindow(Duration.ofSeconds(1))
                .withLease(Duration.ofSeconds(20))
                .withStopWithin(Duration.ofSeconds(3));
        assertThat(settings)
                .isEqualTo(new GroupSettings(
                        settings.priority(),
                        settings.mayLead(),
                        settings.preference(),
                        settings.window(),
                        settings.lease(),
                        settings.stopWithin()))
                .isEqualTo(new GroupSettings(
                        GroupSettings.HIGHEST_PRIORITY,
                        false,
                        GroupSettings.Preference.PRIORITY,
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(20),
                        Duration.ofSeconds(3)));
        assertThat(List.of(Phase.values()))
                .contains(
                        Phase.FOLLOWER,
                        Phase.CANDIDATE,
                        Phase.VOTING,
                        Phase.DECIDED,
                        Phase.LEADER,
                        Phase.STEPPING_DOWN);
        assertThat(List.of(ElectionOutcome.values()))
                .contains(
                        ElectionOutcome.LED_ALREADY,
                        ElectionOutcome.NO_CANDIDATE,
                        ElectionOutcome.NOT_TAKEN,
                        ElectionOutcome.LOCK_LOST);
    }

    private final class RecordingObserver implements ElectionObserver {

        @Override
        public void phase(String group, Phase before, Phase now, String reason) {
            log.add(before + " to " + now);
        }

        @Override
        public void leader(String group, Leader leader) {
            log.add(group + " is led by " + leader);
        }

        @Override
        public void ended(String group, ElectionOutcome outcome, Duration took) {
            log.add("ended " + outcome);
        }

        @Override
        public void decided(String group, ElectionResult result) {
            log.add(result.winner().nodeId() + " won: " + result.reason());
        }

        @Override
        public void notStopped(String group, Leader leader, int bodies, int listeners) {
            log.add(bodies + listeners + " still running");
        }
    }
}
