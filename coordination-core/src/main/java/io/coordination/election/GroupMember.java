package io.coordination.election;

import io.coordination.ProcessId;
import io.coordination.causal.VectorClock;
import io.coordination.channel.Channel;
import io.coordination.channel.Destination;
import io.coordination.channel.Lane;
import io.coordination.election.ElectionMessage.CallResponse;
import io.coordination.lock.Lease;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockStatus;
import io.coordination.lock.OnLost;
import io.coordination.lock.Resource;
import io.coordination.runtime.Observers;
import io.coordination.runtime.Stepper;
import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * This instance's membership in one group. Executes the effects of its {@link Election}, and stops the leader's work.
 * Except for {@link #term}, it is accessed only within a step of the {@link Stepper}.
 */
final class GroupMember implements ElectionEffects {

    static final Destination ELECTION_DESTINATION = new Destination("election");

    /**
     * The lease of the election lock. If a process crashes while running an election, the next election is delayed by
     * this time.
     */
    private static final Duration LOCK_LEASE = Duration.ofSeconds(2);

    /**
     * The retry interval for the lock and the lease. It is short, because few processes wait at a time and the group
     * has no leader in the meantime.
     */
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(10);

    private static final long LEADER_POLL_INTERVAL = Duration.ofSeconds(1).toNanos();

    final String group;
    private final Election election;
    private final GroupSettings settings;
    private final Participant participant;
    private final Stepper stepper;
    private final LeadershipListeners listeners;
    private final Observers<ElectionObserver> observers;
    private final long startedAt;
    private @Nullable RequestedLease lock;
    private @Nullable RequestedLease lease;
    private long nextLeaderPollAt;

    /** While this leader's work is stopping, the deadline for giving up the lease. */
    private long stopDeadline = Alarm.NEVER;

    private volatile @Nullable LeaderTerm term;

    GroupMember(
            String group,
            GroupSettings settings,
            Participant participant,
            Stepper stepper,
            LeadershipListeners listeners,
            Observers<ElectionObserver> observers) {
        this.group = group;
        this.settings = settings;
        this.participant = participant;
        this.stepper = stepper;
        this.listeners = listeners;
        this.observers = observers;
        this.nextLeaderPollAt = participant.time().nanos();
        this.startedAt = participant.time().now().micros() / 1_000;
        this.election = new Election(group, settings, participant.self(), this);
    }

    /** Returns this instance's term as leader, which may have ended, or null if it is not the leader. */
    @Nullable
    LeaderTerm term() {
        return term;
    }

    Election at(long now) {
        return election.at(now);
    }

    GroupStatus status(long now) {
        return election.view.status(election.phase, now);
    }

    /** Performs the actions that are due, and returns the time at which the next action is due. */
    long tick(long now) {
        if (election.nextDeadline() <= now) {
            election.at(now).tick();
        }
        if (nextLeaderPollAt <= now) {
            nextLeaderPollAt = now + LEADER_POLL_INTERVAL;
            pollStoreForLeader();
        }
        LeaderTerm stoppingTerm = term;
        if (stopDeadline != Alarm.NEVER && stoppingTerm != null) {
            boolean isTimedOut = stopDeadline <= now;
            if (isTimedOut && !stoppingTerm.isIdle()) {
                Leader timedOutLeader = new Leader(participant.self(), stoppingTerm.term());
                int runningCalls = stoppingTerm.runningWork.size();
                int listenerCount = stoppingTerm.pendingListeners.size();
                notifyObservers(observer -> observer.notStopped(group, timedOutLeader, runningCalls, listenerCount));
            }
            if (isTimedOut || stoppingTerm.isIdle() && !election.ballot.isOpen()) {
                LeaderTerm ended = endTerm();
                releaseLease();
                election.at(now).onLeaseReleased();
                completeTerm(ended);
            }
        }
        return Math.min(Math.min(election.nextDeadline(), nextLeaderPollAt), stopDeadline);
    }

    /**
     * Queries the store for the leader, which may have no link to this process. The store reports the holder while this
     * process is waiting for the lease.
     */
    private void pollStoreForLeader() {
        if (election.phase == Phase.DECIDED) {
            stepper.afterwards(() -> participant
                    .locks()
                    .status(leaderResource())
                    .map(LockStatus::elsewhere)
                    .ifPresent(holder -> stepper.act(now -> election.at(now)
                            .onLeaseHeldBy(holder.process(), holder.token().value()))));
        }
    }

    // ---- the leader's work

    /** Registers work with the term. Returns false if the term has already ended. */
    boolean tryEnter(LeaderTerm leaderTerm, LeaderWork work) {
        return term == leaderTerm && leaderTerm.isHeld() && leaderTerm.runningWork.add(work);
    }

    void notifyCurrentState(LeadershipListeners.Registration registration, long now) {
        Leader currentLeader = status(now).leader();
        LeaderTerm currentTerm = term;
        stepper.afterwards(() -> registration.enqueue(target -> target.changed(group, currentLeader), () -> {}));
        if (currentTerm != null && currentTerm.isHeld()) {
            stepper.afterwards(() -> registration.enqueue(target -> target.elected(currentTerm), () -> {}));
        }
    }

    CompletableFuture<@Nullable Void> termEndFuture() {
        LeaderTerm currentTerm = term;
        return currentTerm == null ? CompletableFuture.completedFuture(null) : currentTerm.endFuture.copy();
    }

    private void onLeaseAcquired(Lease acquired, long now) {
        LeaderTerm newTerm = new LeaderTerm(group, acquired);
        if (!newTerm.isHeld()) {
            // This process was paused when the lease was granted, and the lease has since expired
            releaseLease();
            election.at(now).onLeaseLost();
        } else if (!election.at(now).onLeaseAcquired(acquired.token().value())) {
            releaseLease();
        } else {
            term = newTerm;
            for (LeadershipListeners.Registration registration : listeners.registrations) {
                stepper.afterwards(() -> registration.enqueue(listener -> listener.elected(newTerm), () -> {}));
            }
        }
    }

    private void onLeaseLost(long now) {
        LeaderTerm ended = endTerm();
        revoke(ended);
        election.at(now).onLeaseLost();
        completeTerm(ended);
    }

    /**
     * Ends the work of this term by interrupting its calls and notifying its listeners. Has no effect if called again.
     */
    private void revoke(@Nullable LeaderTerm endingTerm) {
        if (endingTerm != null && !endingTerm.isEnded) {
            endingTerm.isEnded = true;
            endingTerm.runningWork.forEach(work -> stepper.afterwards(work.stopAction));
            List<LeadershipListeners.Registration> registrations = List.copyOf(listeners.registrations);
            endingTerm.pendingListeners.addAll(registrations);
            for (LeadershipListeners.Registration registration : registrations) {
                Runnable onReturn = () -> stepper.act(now -> endingTerm.pendingListeners.remove(registration));
                stepper.afterwards(() -> registration.enqueue(listener -> listener.revoked(endingTerm), onReturn));
            }
        }
    }

    private @Nullable LeaderTerm endTerm() {
        LeaderTerm ended = term;
        term = null;
        stopDeadline = Alarm.NEVER;
        return ended;
    }

    private void completeTerm(@Nullable LeaderTerm ended) {
        if (ended != null) {
            stepper.afterwards(() -> listeners.execute(() -> ended.endFuture.complete(null)));
        }
    }

    // ---- effects

    @Override
    public void send(ProcessId to, ElectionMessage message) {
        Channel channel = participant.channel();
        if (channel != null) {
            ElectionWire.Envelope envelope = new ElectionWire.Envelope(group, message);
            stepper.afterwards(
                    () -> channel.send(to.nodeId(), Lane.CONTROL, ELECTION_DESTINATION, ElectionWire.write(envelope)));
        }
    }

    @Override
    public void acquireLock() {
        lock = new RequestedLease(stepper, participant.locks());
        lock.acquire(
                Resource.of("election", group),
                createLockOptions(
                        LOCK_LEASE.plus(settings.window()), settings.window().multipliedBy(2)),
                (acquired, now) ->
                        election.at(now).onLockAcquired(acquired.token().value()),
                now -> election.at(now).onLockBusy(),
                now -> election.at(now).onLockLost());
    }

    @Override
    public void abandonLock() {
        if (lock != null) {
            lock.abandon();
            lock = null;
        }
    }

    /** The probe is a lock that nothing else needs. It does not matter whether it is granted or busy. */
    @Override
    public void probeStore() {
        RequestedLease probe = new RequestedLease(stepper, participant.locks());
        probe.acquire(
                Resource.of("election", group + " probe"),
                createLockOptions(LOCK_LEASE, Duration.ZERO),
                (acquired, now) -> {
                    probe.abandon();
                    election.at(now).onProbeResult(true);
                },
                now -> election.at(now).onProbeResult(true),
                now -> election.at(now).onProbeResult(false));
    }

    @Override
    public void acquireLease(Duration waitAtMost) {
        releaseLease();
        lease = new RequestedLease(stepper, participant.locks());
        boolean isFenced = participant.locks().optionsFor(leaderResource()).fenced();
        LockOptions options = createLockOptions(settings.lease(), waitAtMost).withFenced(isFenced);
        lease.acquire(leaderResource(), options, this::onLeaseAcquired, this::onLeaseLost, this::onLeaseLost);
    }

    private Resource leaderResource() {
        return Resource.of("leader", group);
    }

    private static LockOptions createLockOptions(Duration lease, Duration waitAtMost) {
        return LockOptions.builtIn()
                .withLease(lease)
                .withWaitAtMost(waitAtMost)
                .withRetryInterval(RETRY_INTERVAL)
                .withMaximumHold(LockOptions.LONGEST)
                .withOnLost(OnLost.INTERRUPT);
    }

    @Override
    public void abandonLease() {
        LeaderTerm ended = endTerm();
        releaseLease();
        revoke(ended);
        completeTerm(ended);
    }

    private void releaseLease() {
        if (lease != null) {
            lease.abandon();
            lease = null;
        }
    }

    @Override
    public void stopLeaderWork() {
        stopDeadline = participant.time().nanos() + settings.stopWithin().toNanos();
        revoke(term);
    }

    @Override
    public CallResponse createResponse(long number, @Nullable Integer priority) {
        VectorClock clock = participant.clock().get();
        int load = participant.load().getAsInt();
        return new CallResponse(number, priority, clock, startedAt, load);
    }

    @Override
    public void notifyObservers(Consumer<ElectionObserver> event) {
        stepper.afterwards(() -> observers.tell(event));
    }
}
