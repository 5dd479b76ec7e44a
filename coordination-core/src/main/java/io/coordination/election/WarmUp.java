package io.coordination.election;

import io.coordination.ProcessId;
import io.coordination.causal.VectorClock;
import io.coordination.channel.MalformedMessageException;
import io.coordination.election.ElectionMessage.Answer;
import io.coordination.election.ElectionMessage.Call;
import io.coordination.election.ElectionMessage.Decided;
import io.coordination.lock.LocalLeaseStore;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.time.Scheduler;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs one change of the leader in memory. A real one happens about once in the life of a process, and would spend most of its time
 * loading classes while the group has no leader.
 */
final class WarmUp {

    private static final String GROUP = "warm-up";
    private static final AtomicBoolean IS_DONE = new AtomicBoolean();

    private WarmUp() {}

    static void once() {
        if (IS_DONE.compareAndSet(false, true)) {
            boolean unused = run();
        }
    }

    /** Returns whether the leadership went away and came back. It uses no thread, store or observer of the application. */
    static boolean run() {
        ProcessId self = new ProcessId("self", 1);
        ProcessId other = new ProcessId("other", 1);
        Scheduler never = new Scheduler() {
            @Override
            public Scheduled at(long nanos, Runnable task) {
                return () -> {};
            }

            @Override
            public void close() {}
        };
        try (var locks = new LockManagerBuilder()
                // With clocks of its own it is asked as a remote store is
                .store(new LocalLeaseStore(new SystemTimeSource()))
                .scheduler(never)
                .executor(Runnable::run)
                .build()) {
            Participant participant =
                    new Participant(self, locks, null, VectorClock::empty, () -> -1, new SystemTimeSource());
            LeaseCoordinator coordinator = new LeaseCoordinator(
                    participant, Map.of(GROUP, GroupSettings.defaults()), never, Runnable::run, List.of());
            Object unused = coordinator.watch(new LeadershipListener() {});
            coordinator.start();
            coordinator.linksChanged(null, other);
            CompletionStage<?> steppedDown = coordinator.stepDown(GROUP);
            for (ElectionMessage message : List.of(
                    new Answer(1, 0, VectorClock.empty(), 0, 0),
                    new Call(2),
                    new Decided(2, List.of(new Candidate(self, 0, 0, Instant.EPOCH, 0)), 0))) {
                coordinator.received(other, ElectionWire.write(new ElectionWire.Envelope(GROUP, message)));
            }
            return steppedDown.toCompletableFuture().isDone() && coordinator.isLeader(GROUP);
        } catch (MalformedMessageException e) {
            throw new IllegalStateException("An election cannot read its own messages.", e);
        }
    }
}
