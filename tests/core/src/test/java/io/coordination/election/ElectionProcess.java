package io.coordination.election;

import io.coordination.ProcessId;
import io.coordination.causal.VectorClock;
import io.coordination.channel.PausingChannel;
import io.coordination.channel.SimulatedLinks;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.FencingToken;
import io.coordination.lock.LeaseState;
import io.coordination.lock.LockManagerBuilder;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One process of an {@link ElectionWalk} (a randomized simulation of elections), and the events that it observes. */
final class ElectionProcess {

    final ProcessId self;
    final int priority;
    final PausingTime time;
    final SimulatedLinks.Endpoint endpoint;
    RemoteStore.Cut storeCut = RemoteStore.Cut.NONE;

    /** Whether this process has begun to shut down. */
    boolean isLeaving;

    private final ElectionWalk walk;
    private final InstanceCoordinator coordinator;
    private final long seenMessageCount;
    private @Nullable Leader reportedLeader;
    private long lastTerm;

    /** Whether work that was asked to stop is still running although the lease has not been lost. */
    private boolean isStopping;

    ElectionProcess(ProcessId self, int priority, ElectionWalk walk) {
        this.self = self;
        this.priority = priority;
        this.walk = walk;
        this.time = new PausingTime(walk.time);
        this.endpoint = walk.links.join(self, false);
        this.seenMessageCount = walk.random.nextInt(3);
        DistributedLockManager locks = new LockManagerBuilder()
                .process(self)
                .store(new RemoteStore(walk.storeForProcess(), walk.time, time, walk.random.split(), () -> storeCut))
                .timeSource(time)
                .scheduler(time)
                .executor(time::execute)
                .build();
        CoordinatorBuilder builder = new CoordinatorBuilder(self, locks)
                .group(
                        ElectionWalk.GROUP,
                        GroupSettings.defaults()
                                .withPriority(priority)
                                .withPreference(walk.preference)
                                .withLease(walk.lease)
                                .withWindow(walk.window)
                                .withStopWithin(walk.defect.stopWithin()))
                .channel(new PausingChannel(endpoint, time::execute))
                .clock(() -> VectorClock.of(Map.of("all", seenMessageCount + 1)))
                .timeSource(time)
                .scheduler(time)
                .callbacks(time::execute)
                .observer(new CheckingObserver());
        coordinator = builder.build();
        SlowStoppingListener listener = new SlowStoppingListener();
        Object unused = coordinator.watch(listener);
    }

    void start() {
        coordinator.start();
    }

    boolean isLeader() {
        return coordinator.isLeader(ElectionWalk.GROUP);
    }

    FencingToken term() {
        return coordinator.leadership(ElectionWalk.GROUP).orElseThrow().term();
    }

    @Nullable
    Leader reportedLeader() {
        return reportedLeader;
    }

    boolean isStopping() {
        return isStopping;
    }

    void stepDown() {
        time.execute(() -> {
            if (isLeader()) {
                walk.addTrace(self + " steps down");
                walk.count("step-downs");
                walk.onFault();
            }
            Object unused = coordinator.stepDown(ElectionWalk.GROUP);
        });
    }

    void handOver(String node) {
        time.execute(() -> {
            try {
                Object unused = coordinator.handOver(ElectionWalk.GROUP, node);
                walk.addTrace(self + " hands over to " + node);
                walk.count("hand-overs");
                walk.onFault();
            } catch (NotLeaderException | IllegalArgumentException rejected) {
                walk.count("hand-overs refused");
            }
        });
    }

    /** Shuts down as an application does: other work ends before the election, and the links close after it. */
    void leave() {
        Runnable exit = () -> runLater(() -> walk.terminate(this));
        time.execute(() -> {
            if (!isLeaving) {
                isLeaving = true;
                coordinator.withdrawCandidacy();
                runLater(() -> {
                    walk.onFault();
                    Object unused = coordinator.shutDown().thenRun(exit);
                });
            }
        });
    }

    private void runLater(Runnable action) {
        time.at(
                walk.time.nanos()
                        + Duration.ofMillis(walk.random.nextInt(3_000)).toNanos(),
                action);
    }

    /** Whether nothing keeps this process from leading. */
    boolean isHealthy() {
        return storeCut == RemoteStore.Cut.NONE && !isLeaving && !time.isPaused();
    }

    void runLeaderWork() {
        time.execute(() -> {
            try {
                coordinator.callAsLeader(ElectionWalk.GROUP, leadership -> {
                    walk.count("work");
                    return null;
                });
            } catch (NotLeaderException rejected) {
                walk.count("work refused");
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
    }

    private final class SlowStoppingListener implements LeadershipListener {

        @Override
        public void revoked(Leadership leadership) {
            if (leadership.lease().state() != LeaseState.LOST) {
                // Simulate work that takes a while to stop
                isStopping = true;
                walk.time.advance(Duration.ofMillis(walk.random.nextInt(30)));
                isStopping = false;
            }
        }
    }

    private final class CheckingObserver implements ElectionObserver {
        private boolean holdsElectionLock;

        @Override
        public void phase(String group, Phase before, Phase now, String reason) {
            holdsElectionLock = now == Phase.VOTING;
            walk.addTrace(self + " goes from " + before + " to " + now + ", because " + reason);
        }

        @Override
        public void leader(String group, @Nullable Leader leader) {
            reportedLeader = leader;
            if (leader == null) {
                return;
            }
            long term = leader.term().value();
            if (leader.process().equals(self)) {
                if (!isLeader()) {
                    walk.reportProblem(self + " reports that it leads, but has no lease");
                }
                if (isLeaving) {
                    walk.reportProblem(self + " becomes the leader while it is shutting down");
                }
                walk.onElected(self, term);
            }
            walk.checkReportedLeader(self, leader);
            if (term < lastTerm) {
                walk.reportProblem(self + " shows a leader of term " + term + " after term " + lastTerm);
            }
            lastTerm = term;
        }

        @Override
        public void ended(String group, ElectionOutcome outcome, Duration duration) {
            walk.count(outcome.toString());
        }

        @Override
        public void decided(String group, ElectionResult result) {
            if (result.decidedBy().equals(self) && holdsElectionLock) {
                walk.onDecided(result);
            }
            if (result.decidedBy().equals(self)) {
                checkWinner(result);
            }
        }

        /** Checks that the winner is the first of the responding candidates in the documented order. */
        private void checkWinner(ElectionResult result) {
            Candidate best = result.candidates().stream()
                    .min(Comparator.<Candidate>comparingInt(candidate -> -candidate.priority())
                            .thenComparingLong(candidate -> -candidate.knowledge())
                            .thenComparing(candidate -> candidate.process().nodeId()))
                    .orElseThrow();
            if (!best.process().equals(result.winner())) {
                walk.reportProblem(result.winner() + " won instead of " + best);
            }
            if (walk.isHealed()
                    && walk.running().stream()
                            .anyMatch(process -> process.priority > best.priority()
                                    && !process.time.isPaused()
                                    && result.candidates().stream()
                                            .anyMatch(candidate ->
                                                    candidate.process().equals(process.self)))) {
                walk.reportProblem(result.winner() + " won although a candidate with a higher priority responded");
            }
        }
    }
}
