package io.coordination.election;

import io.coordination.ProcessId;
import io.coordination.channel.Channel;
import io.coordination.channel.Destination;
import io.coordination.channel.Lane;
import io.coordination.election.ElectionMessage.Answer;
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
 * Only {@link #term} is used outside of steps.
 */
final class GroupMember implements ElectionOutlet {

    static final Destination ELECTION = new Destination("election");

    /** A process that crashes while holding an election delays the next election by this time. */
    private static final Duration LOCK_LEASE = Duration.ofSeconds(2);

    /** Short, because few processes wait at a time and the group has no leader in the meantime. */
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(10);

    private static final long LOOK = Duration.ofSeconds(1).toNanos();

    final String group;
    private final Election election;
    private final GroupSettings settings;
    private final Participant participant;
    private final Stepper stepper;
    private final Listeners listeners;
    private final Observers<ElectionObserver> observers;
    private final long startedAt;
    private @Nullable WantedLease lock;
    private @Nullable WantedLease lease;
    private long lookAt;
    private long termFromStore;

    /** While this leader's work is stopping, the deadline for giving up the lease. */
    private long stopBy = Alarm.NEVER;

    private volatile @Nullable LeaderTerm term;

    GroupMember(
            String group,
            GroupSettings settings,
            Participant participant,
            Stepper stepper,
            Listeners listeners,
            Observers<ElectionObserver> observers) {
        this.group = group;
        this.settings = settings;
        this.participant = participant;
        this.stepper = stepper;
        this.listeners = listeners;
        this.observers = observers;
        this.lookAt = participant.channel() == null || participant.channel().discovers()
                ? participant.time().nanos()
                : Alarm.NEVER;
        this.startedAt = participant.time().now().micros() / 1_000;
        this.election = new Election(group, settings, participant.self(), this);
    }

    /** Returns the leadership of this instance, which may have ended, or null if it is not the leader. */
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

    /** Returns the time at which the next action is due. */
    long tick(long now) {
        if (election.due() <= now) {
            election.at(now).tick();
        }
        if (lookAt <= now) {
            lookAt = now + LOOK;
            lookForLeader();
        }
        LeaderTerm stopping = term;
        if (stopBy != Alarm.NEVER && stopping != null) {
            boolean isLate = stopBy <= now;
            if (isLate && !stopping.isIdle()) {
                Leader late = new Leader(participant.self(), stopping.term());
                int bodies = stopping.bodies.size();
                int open = stopping.listeners.size();
                tell(observer -> observer.notStopped(group, late, bodies, open));
            }
            if (isLate || stopping.isIdle() && !election.ballot.isOpen()) {
                LeaderTerm ended = endTerm();
                releaseLease();
                election.at(now).released();
                complete(ended);
            }
        }
        return Math.min(Math.min(election.due(), lookAt), stopBy);
    }

    /**
     * Queries the store for the leader, which may have no link to this process. The store reports the holder while this
     * process is waiting for the lease.
     */
    private void lookForLeader() {
        if (election.phase == Phase.DECIDED) {
            stepper.afterwards(() -> participant
                    .locks()
                    .status(leaderLease())
                    .map(LockStatus::elsewhere)
                    .ifPresent(leader -> stepper.act(now -> {
                        long its = leader.token().value();
                        // A previously linked leader is not assumed to be alive just because its lease is still valid
                        if (its > election.view.term() || its == termFromStore) {
                            termFromStore = its;
                            boolean unused = election.view.hear(leader.process(), its, now, now);
                        }
                    })));
        }
    }

    // ---- the leader's work

    /** Returns whether work may begin in this term. */
    boolean enter(LeaderTerm under, LeaderWork body) {
        return term == under && under.isHeld() && under.bodies.add(body);
    }

    void tellNow(Listeners.Registration listener, long now) {
        Leader currentLeader = status(now).leader();
        LeaderTerm own = term;
        stepper.afterwards(() -> listener.tell(each -> each.changed(group, currentLeader), () -> {}));
        if (own != null && own.isHeld()) {
            stepper.afterwards(() -> listener.tell(each -> each.elected(own), () -> {}));
        }
    }

    CompletableFuture<@Nullable Void> end() {
        LeaderTerm own = term;
        return own == null ? CompletableFuture.completedFuture(null) : own.end.copy();
    }

    private void leads(Lease taken, long now) {
        LeaderTerm begun = new LeaderTerm(group, taken);
        if (!begun.isHeld()) {
            // This process was paused when the lease was granted, and the lease has since expired
            releaseLease();
            election.at(now).leaseLost();
        } else if (!election.at(now).leaseTaken(taken.token().value())) {
            releaseLease();
        } else {
            term = begun;
            listeners.all().forEach(each -> stepper.afterwards(() -> each.tell(listener -> listener.elected(begun), () -> {})));
        }
    }

    private void lost(long now) {
        LeaderTerm ended = endTerm();
        revoke(ended);
        election.at(now).leaseLost();
        complete(ended);
    }

    /**
     * Ends the work of this term by interrupting its calls and notifying its listeners. Has no effect if called again.
     */
    private void revoke(@Nullable LeaderTerm ending) {
        if (ending != null && !ending.isOver) {
            ending.isOver = true;
            ending.bodies.forEach(body -> stepper.afterwards(body.stop));
            List<Listeners.Registration> told = List.copyOf(listeners.all());
            ending.listeners.addAll(told);
            for (Listeners.Registration each : told) {
                Runnable returned = () -> stepper.act(now -> ending.listeners.remove(each));
                stepper.afterwards(() -> each.tell(one -> one.revoked(ending), returned));
            }
        }
    }

    private @Nullable LeaderTerm endTerm() {
        LeaderTerm ended = term;
        term = null;
        stopBy = Alarm.NEVER;
        return ended;
    }

    private void complete(@Nullable LeaderTerm ended) {
        if (ended != null) {
            stepper.afterwards(() -> listeners.execute(() -> ended.end.complete(null)));
        }
    }

    // ---- effects

    @Override
    public void send(ProcessId to, ElectionMessage message) {
        Channel channel = participant.channel();
        if (channel != null) {
            ElectionWire.Envelope envelope = new ElectionWire.Envelope(group, message);
            stepper.afterwards(() -> channel.send(to.nodeId(), Lane.CONTROL, ELECTION, ElectionWire.write(envelope)));
        }
    }

    @Override
    public void takeLock() {
        lock = new WantedLease(stepper);
        lock.take(
                participant.locks(),
                Resource.of("election", group),
                options(LOCK_LEASE.plus(settings.window()), settings.window().multipliedBy(2)),
                (taken, now) -> election.at(now).lockTaken(taken.token().value()),
                now -> election.at(now).lockLost());
    }

    @Override
    public void giveLockUp() {
        if (lock != null) {
            lock.giveUp();
            lock = null;
        }
    }

    @Override
    public void takeLease(Duration waitAtMost) {
        releaseLease();
        lease = new WantedLease(stepper);
        lease.take(participant.locks(), leaderLease(), options(settings.lease(), waitAtMost), this::leads, this::lost);
    }

    private Resource leaderLease() {
        return Resource.of("leader", group);
    }

    private static LockOptions options(Duration lease, Duration waitAtMost) {
        return LockOptions.defaults()
                .withLease(lease)
                .withWaitAtMost(waitAtMost)
                .withRetryInterval(RETRY_INTERVAL)
                .withMaximumHold(LockOptions.LONGEST)
                .withOnLost(OnLost.INTERRUPT);
    }

    @Override
    public void giveLeaseUp() {
        LeaderTerm ended = endTerm();
        releaseLease();
        revoke(ended);
        complete(ended);
    }

    private void releaseLease() {
        if (lease != null) {
            lease.giveUp();
            lease = null;
        }
    }

    @Override
    public void stop() {
        stopBy = participant.time().nanos() + settings.stopWithin().toNanos();
        revoke(term);
    }

    @Override
    public Answer answer(long number, @Nullable Integer priority) {
        return new Answer(
                number,
                priority,
                participant.clock().get(),
                startedAt,
                participant.load().getAsInt());
    }

    @Override
    public void tell(Consumer<ElectionObserver> news) {
        stepper.afterwards(() -> observers.tell(news));
    }
}
