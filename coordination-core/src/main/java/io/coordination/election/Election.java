package io.coordination.election;

import io.coordination.ProcessId;
import io.coordination.election.ElectionMessage.Call;
import io.coordination.election.ElectionMessage.CallResponse;
import io.coordination.election.ElectionMessage.Decided;
import io.coordination.election.ElectionMessage.Declined;
import io.coordination.election.ElectionMessage.LeaderReport;
import io.coordination.election.ElectionMessage.Resigned;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Elects the leader of one group, from the point of view of one process. A pure state machine: {@link #at} sets the
 * time of the steps that follow, and effects go to an {@link ElectionEffects}. Not thread-safe.
 *
 * <p>FOLLOWER: another process leads or is about to. Becomes CANDIDATE if there is no leader after the backoff, or
 * DECIDED on a handover to this process, or if the winner has not used its head start.
 *
 * <p>CANDIDATE: waits for the election lock. Becomes VOTING once it holds the lock, FOLLOWER if the store fails or
 * another process calls for candidates, or DECIDED if the lock stays busy without such a call.
 *
 * <p>VOTING: collects responses. Becomes DECIDED when all have arrived or on timeout, or FOLLOWER if there is no
 * candidate.
 *
 * <p>DECIDED: the winner acquires the lease. Becomes LEADER if this process acquires it, or FOLLOWER if another process
 * does or on timeout.
 *
 * <p>LEADER: holds the lease. Becomes STEPPING_DOWN on request or when a better candidate joins, or FOLLOWER if the
 * lease is lost.
 *
 * <p>STEPPING_DOWN: ends its work and elects a successor. Becomes FOLLOWER when the lease is released or lost.
 *
 * <p>An election only chooses which process requests the lease first, so a lost or incorrect message causes a delay but
 * never two leaders. If the winner is late, all processes request the lease, because the winner may be unable to reach
 * the store, and would win the next election too.
 */
final class Election {

    private final String group;
    private final GroupSettings settings;
    private final ProcessId self;
    private final ElectionEffects effects;
    final GroupView view;
    private final ElectionBackoff backoff;
    final Ballot ballot;
    private final StoreProbe probe;
    private final long windowNanos;

    Phase phase = Phase.FOLLOWER;
    private boolean mayLead;
    private long now;

    /** Whether this process requests the lease as soon as the store has answered the probe. */
    private boolean isAwaitingProbe;

    /** The number of the latest election known to this process. */
    private long number;

    /** While this process is stepping down, the process that it was asked to hand over to. */
    private @Nullable ProcessId successor;

    /** While this process is stepping down, the ranked candidates of the election that it ran to find a successor. */
    private List<Candidate> pendingCandidates = List.of();

    Election(String group, GroupSettings settings, ProcessId self, ElectionEffects effects) {
        this.group = group;
        this.settings = settings;
        this.self = self;
        this.effects = effects;
        mayLead = settings.mayLead();
        windowNanos = settings.window().toNanos();
        view = new GroupView(group, self, settings, effects);
        backoff = new ElectionBackoff(settings, view);
        ballot = new Ballot(group, view, effects);
        probe = new StoreProbe(effects);
    }

    // ---- time

    Election at(long nanos) {
        now = nanos;
        return this;
    }

    /**
     * Starts participating in elections.
     *
     * @param knowsAllProcesses whether all processes are already known, so that no further link is expected
     */
    void start(boolean knowsAllProcesses, boolean hasOthers) {
        view.start(knowsAllProcesses, now);
        backoff.start(knowsAllProcesses && !hasOthers, now);
        tick();
    }

    long nextDeadline() {
        long nextDeadline = Math.min(view.nextDeadline(), ballot.deadline());
        nextDeadline = mayLead ? Math.min(nextDeadline, probe.retryAt()) : nextDeadline;
        nextDeadline = isLeaderMissing() ? Math.min(nextDeadline, backoff.endsAt()) : nextDeadline;
        return phase == Phase.DECIDED ? Math.min(nextDeadline, backoff.reservedUntil()) : nextDeadline;
    }

    void tick() {
        view.tick(now);
        if (mayLead && probe.retryAt() <= now) {
            probe.send();
        }
        if (isLeaderMissing() && backoff.endsAt() <= now) {
            startElection();
        } else if (ballot.isOpen()) {
            countResponses();
        } else if (phase == Phase.DECIDED && backoff.reservedUntil() <= now) {
            onWinnerLate();
        } else if (phase == Phase.LEADER) {
            ProcessId preferredSuccessor = view.preferredSuccessor(now);
            if (preferredSuccessor != null) {
                stepDown(preferredSuccessor, preferredSuccessor + " has a higher priority");
            }
        }
        view.sendHeartbeatIfDue(candidacyPriority(), now);
    }

    /**
     * Whether this process should start an election. Without a link to the leader, it keeps competing for the lease,
     * because only the store can tell when that leader stops.
     */
    private boolean isLeaderMissing() {
        return phase == Phase.FOLLOWER
                && mayLead
                && (view.isAlone() || view.leader() == null || view.isLeaderOnlyInStore());
    }

    private boolean hasLease() {
        return phase == Phase.LEADER || phase == Phase.STEPPING_DOWN;
    }

    /** Whether this process has won and is waiting for the lease. */
    private boolean isAcquiringLease() {
        return phase == Phase.DECIDED && backoff.isReservedFor(self);
    }

    /** Returns the priority of this process as a candidate, or null if it is not willing or able to lead. */
    private @Nullable Integer candidacyPriority() {
        boolean isWilling = mayLead && phase != Phase.STEPPING_DOWN && !backoff.isCoolingDown(now);
        return isWilling && !probe.hasFailed() ? settings.priority() : null;
    }

    // ---- running an election

    private void startElection() {
        ProcessId lateWinner = backoff.winner();
        if (view.isAlone() || lateWinner != null || view.leader() != null) {
            backoff.reserve(self, now);
            acquireLease(lateWinner == null ? "it has no link to a leader" : lateWinner + " is late");
        } else {
            transitionTo(Phase.CANDIDATE, "there is no leader");
            effects.acquireLock();
        }
    }

    /** Called when the election lock has been acquired. The fencing token of the lock serves as the election number. */
    void onLockAcquired(long token) {
        if (phase == Phase.CANDIDATE) {
            ballot.markLocked(now);
            transitionTo(Phase.VOTING, "it holds the lock of election " + token);
            openBallot(token);
        }
    }

    private void openBallot(long electionNumber) {
        number = Math.max(number, electionNumber);
        ballot.open(electionNumber, self, candidacyPriority(), now + windowNanos);
        countResponses();
    }

    /** Called when the holder of the election lock has not called for candidates. It may not know that it holds it. */
    void onLockBusy() {
        if (phase == Phase.CANDIDATE) {
            ballot.abandon();
            backoff.reserve(self, now);
            acquireLease("the holder of the election lock runs no election");
        }
    }

    /** Called when the store has not answered the request for the election lock, or the lock was lost. */
    void onLockLost() {
        if (ballot.isLocked()) {
            failElection(ElectionOutcome.LOCK_LOST, "the election lock was lost");
        } else if (phase == Phase.CANDIDATE) {
            abandon("the election lock was not acquired");
        }
    }

    private void countResponses() {
        if (!ballot.isComplete(now)) {
            return;
        }
        List<Candidate> candidates = ballot.close();
        if (phase == Phase.STEPPING_DOWN) {
            // Announce the result only once the lease is free, because the winner could not acquire it earlier
            pendingCandidates = candidates;
        } else if (candidates.isEmpty()) {
            failElection(ElectionOutcome.NO_CANDIDATE, "no instance is willing to lead");
        } else {
            onDecided(self, new Decided(number, candidates, 0));
        }
    }

    private void acquireLease(String reason) {
        transitionTo(Phase.DECIDED, reason);
        isAwaitingProbe = true;
        probe.send();
    }

    void onProbeResult(boolean isAnswered) {
        boolean hadFailed = probe.hasFailed();
        probe.onResult(isAnswered, now);
        if (hadFailed != probe.hasFailed()) {
            view.broadcastReport(candidacyPriority(), now);
        }
        if (isAnswered && isAwaitingProbe && isAcquiringLease()) {
            isAwaitingProbe = false;
            effects.acquireLease(Duration.ofNanos(Math.max(0, backoff.reservedUntil() - now)));
        }
    }

    /** Called when the store has reported the holder of the lease that this process waits for. */
    void onLeaseHeldBy(ProcessId holder, long term) {
        if (view.updateFromStore(holder, term, now)) {
            view.broadcastReport(candidacyPriority(), now);
        }
    }

    /** Returns whether this process is now the leader. */
    boolean onLeaseAcquired(long term) {
        if (!isAcquiringLease()) {
            return false;
        }
        ballot.reportOutcome(ElectionOutcome.ELECTED, now);
        backoff.reset();
        view.becomeLeader(term, now);
        transitionTo(Phase.LEADER, "it holds the lease, with term " + term);
        ballot.abandon();
        return true;
    }

    private void onWinnerLate() {
        String reason = backoff.winner() + " did not acquire the lease in time";
        if (isAcquiringLease()) {
            probe.onTimeout();
            view.broadcastReport(candidacyPriority(), now);
            failElection(ElectionOutcome.NOT_TAKEN, reason);
        } else {
            ballot.reportOutcome(ElectionOutcome.NOT_TAKEN, now);
            ballot.abandon();
            transitionTo(Phase.FOLLOWER, reason);
        }
    }

    private void onLeaseNotAcquired(String reason) {
        if (phase == Phase.DECIDED) {
            failElection(ElectionOutcome.NOT_TAKEN, reason);
        } else {
            backoff.reserve(null, now);
            backoff.deferUntil(now);
        }
    }

    private void failElection(ElectionOutcome outcome, String reason) {
        ballot.reportOutcome(outcome, now);
        abandon(reason);
    }

    private void abandon(String reason) {
        withdraw();
        transitionTo(Phase.FOLLOWER, reason);
        backoff.recordFailure(now);
    }

    private void withdraw() {
        if (isAcquiringLease()) {
            effects.abandonLease();
        }
        ballot.abandon();
        backoff.reserve(null, now);
    }

    // ---- stepping down

    /**
     * Starts ending the leadership of this process. The next leader is the successor or, if there is none, the winner
     * of an election.
     */
    void stepDown(@Nullable ProcessId next, String reason) {
        if (phase == Phase.LEADER) {
            successor = next;
            transitionTo(Phase.STEPPING_DOWN, reason);
            if (next == null && !view.linked().isEmpty()) {
                // No lock is needed, because only the leader can start this election
                openBallot(number + 1);
            }
            effects.stopLeaderWork();
        }
    }

    /** Called when this leader's work has ended and its lease has been released. */
    void onLeaseReleased() {
        if (phase != Phase.STEPPING_DOWN) {
            return;
        }
        long term = view.term();
        List<Candidate> candidates = pendingCandidates;
        ProcessId next = successor;
        endTerm("it has stepped down");
        backoff.startCooldown(now);
        if (!candidates.isEmpty()) {
            onDecided(self, new Decided(number, candidates, term));
        } else {
            view.broadcast(new Resigned(term, next));
            backoff.reserve(next, now);
        }
    }

    /** Called when the lease could not be acquired or was lost. */
    void onLeaseLost() {
        if (hasLease()) {
            long term = view.term();
            endTerm("the lease was lost");
            view.broadcast(new Resigned(term, null));
            backoff.endAt(view.isAlone() ? now : now + windowNanos);
        } else if (isAcquiringLease()) {
            failElection(ElectionOutcome.NOT_TAKEN, "the lease was not acquired");
        }
    }

    private void endTerm(String reason) {
        ballot.abandon();
        successor = null;
        pendingCandidates = List.of();
        view.recordTermEnd(view.term(), now);
        transitionTo(Phase.FOLLOWER, reason);
    }

    /** Stops this process from starting elections and from being a candidate. */
    void leave() {
        mayLead = false;
        if (isAcquiringLease()) {
            view.broadcast(new Declined(number));
        }
        if (phase == Phase.CANDIDATE || phase == Phase.VOTING || phase == Phase.DECIDED) {
            abandon("this instance is leaving");
        }
        view.broadcastReport(candidacyPriority(), now);
    }

    void rejoin() {
        mayLead = settings.mayLead();
        backoff.endCooldown(now);
        view.broadcastReport(candidacyPriority(), now);
    }

    // ---- other processes

    void onLinked(ProcessId process) {
        view.link(process, candidacyPriority(), now);
    }

    void onUnlinked(ProcessId process) {
        if (view.unlink(process, candidacyPriority(), now)) {
            backoff.deferUntil(now);
        }
        if (backoff.isReservedFor(process)) {
            onLeaseNotAcquired(process + " won, but is no longer linked");
        }
    }

    void onMessage(ProcessId from, ElectionMessage message) {
        switch (message) {
            case Call call when call.number() >= number -> onCallForCandidates(from, call);
            case CallResponse response -> {
                ballot.add(from, response);
                countResponses();
            }
            case Decided decided when decided.number() >= number -> onDecided(from, decided);
            case Declined declined
            when declined.number() == number && backoff.isReservedFor(from) ->
                onLeaseNotAcquired(from + " declined the lease");
            case LeaderReport report -> onLeaderReport(from, report);
            case Resigned resigned when resigned.term() >= view.term() -> onResigned(from, resigned);
            default -> {}
        }
    }

    private void onCallForCandidates(ProcessId sender, Call call) {
        number = call.number();
        if (phase == Phase.CANDIDATE || phase == Phase.VOTING) {
            ballot.abandon();
            transitionTo(Phase.FOLLOWER, sender + " is holding election " + number);
        }
        backoff.deferUntil(now + 2 * windowNanos);
        if (view.leader() != null) {
            view.sendReport(sender, candidacyPriority(), now);
        }
        effects.send(sender, effects.createResponse(number, candidacyPriority()));
    }

    private void onDecided(ProcessId sender, Decided decided) {
        number = decided.number();
        ElectionResult result = new ElectionResult(number, sender, decided.winner(), decided.candidates());
        view.recordResult(result);
        if (hasLease()) {
            return;
        }
        if (sender.equals(self)) {
            view.broadcast(decided);
        } else {
            withdraw();
        }
        if (decided.endedTerm() > 0) {
            view.recordTermEnd(decided.endedTerm(), now);
        }
        backoff.reserve(decided.winner(), now);
        String reason = " has won election " + number + ": " + result.reason();
        if (decided.winner().equals(self)) {
            acceptOrDecline("it" + reason);
        } else {
            transitionTo(sender.equals(self) ? Phase.DECIDED : Phase.FOLLOWER, decided.winner() + reason);
        }
    }

    private void onResigned(ProcessId from, Resigned resigned) {
        view.recordTermEnd(resigned.term(), now);
        ProcessId next = resigned.next();
        if (phase == Phase.FOLLOWER && next == null) {
            backoff.endAt(now);
        } else if (phase == Phase.FOLLOWER && next != null) {
            backoff.reserve(next, now);
            if (next.equals(self)) {
                acceptOrDecline(from + " is handing over to it");
            }
        }
    }

    /** This process may have begun to shut down since it was chosen. */
    private void acceptOrDecline(String reason) {
        if (mayLead) {
            acquireLease(reason);
        } else {
            view.broadcast(new Declined(number));
            abandon("this instance is leaving");
        }
    }

    private void onLeaderReport(ProcessId from, LeaderReport report) {
        if (hasLease() && report.leader() != null && report.term() > view.term()) {
            // A later lease exists, so this lease must have ended
            effects.abandonLease();
            onLeaseLost();
        }
        if (!view.update(from, report, candidacyPriority(), now)) {
            return;
        }
        if (phase != Phase.FOLLOWER) {
            ProcessId currentLeader = view.leader();
            boolean isWinner = currentLeader != null && backoff.isReservedFor(currentLeader);
            ballot.reportOutcome(isWinner ? ElectionOutcome.ELECTED : ElectionOutcome.LED_ALREADY, now);
            withdraw();
            transitionTo(Phase.FOLLOWER, currentLeader + " is the leader");
        }
        backoff.reset();
    }

    private void transitionTo(Phase next, String reason) {
        Phase previous = phase;
        phase = next;
        if (previous != next) {
            effects.notifyObservers(observer -> observer.phase(group, previous, next, reason));
        }
    }
}
