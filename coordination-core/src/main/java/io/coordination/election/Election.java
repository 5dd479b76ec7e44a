package io.coordination.election;

import io.coordination.ProcessId;
import io.coordination.election.ElectionMessage.Answer;
import io.coordination.election.ElectionMessage.Call;
import io.coordination.election.ElectionMessage.Decided;
import io.coordination.election.ElectionMessage.Declined;
import io.coordination.election.ElectionMessage.Resigned;
import io.coordination.election.ElectionMessage.Standing;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Elects the leader of one group, from the point of view of one process. A pure state machine: {@link #at} sets the
 * time of the steps that follow,
 * and effects go to an {@link ElectionOutlet}. Not thread-safe.
 *
 * <pre>
 * phase          means                               leaves by
 * FOLLOWER       another process leads, or will      no leader, back-off over -> CANDIDATE; hand-over to this one ->
 * DECIDED
 * CANDIDATE      wants the lock of the election      has it -> VOTING; refused, or another process has it -> FOLLOWER
 * VOTING         collects answers                    all received, or timed out -> DECIDED; no candidate -> FOLLOWER
 * DECIDED        the winner takes the lease          taken by this one -> LEADER; by another one, or not in time ->
 * FOLLOWER
 * LEADER         has the lease                       asked to, or a better one has joined -> STEPPING_DOWN; lease lost
 * ->
 * FOLLOWER
 * STEPPING_DOWN  ends its work, and elects the next  lease released or lost -> FOLLOWER
 * </pre>
 *
 * <p>An election only chooses which process requests the lease, so a lost or incorrect message causes a delay but never
 * two leaders.
 */
final class Election {

    private final String group;
    private final GroupSettings settings;
    private final ProcessId self;
    private final ElectionOutlet outlet;
    final GroupView view;
    private final ElectionBackoff backoff;
    final Ballot ballot;
    private final long window;

    Phase phase = Phase.FOLLOWER;
    private boolean mayLead;
    private long now;

    /** The number of the latest election known to this process. */
    private long number;

    /** While this process is stepping down, the process that it was asked to hand over to. */
    private @Nullable ProcessId successor;

    /** While this process is stepping down, the result of the election that it held in the meantime. */
    private List<Candidate> elected = List.of();

    Election(String group, GroupSettings settings, ProcessId self, ElectionOutlet outlet) {
        this.group = group;
        this.settings = settings;
        this.self = self;
        this.outlet = outlet;
        mayLead = settings.mayLead();
        window = settings.window().toNanos();
        view = new GroupView(group, self, settings, outlet);
        backoff = new ElectionBackoff(settings, view);
        ballot = new Ballot(group, view, outlet);
    }

    // ---- time

    Election at(long nanos) {
        now = nanos;
        return this;
    }

    /** @param knowsAll whether all processes are known, so that no other is about to link */
    void start(boolean knowsAll, boolean hasOthers) {
        view.start(knowsAll, now);
        backoff.start(knowsAll && !hasOthers, now);
        tick();
    }

    long due() {
        long due = Math.min(view.due(), ballot.until());
        due = isLeaderMissing() ? Math.min(due, backoff.endsAt()) : due;
        return phase == Phase.DECIDED ? Math.min(due, backoff.reservedUntil()) : due;
    }

    void tick() {
        view.tick(now);
        if (isLeaderMissing() && backoff.endsAt() <= now) {
            begin();
        } else if (ballot.isOpen()) {
            count();
        } else if (phase == Phase.DECIDED && backoff.reservedUntil() <= now) {
            retreat(ElectionOutcome.NOT_TAKEN, backoff.winner() + " did not acquire the lease in time");
        } else if (phase == Phase.LEADER) {
            ProcessId better = view.better(now);
            if (better != null) {
                stepDown(better, better + " has a higher priority");
            }
        }
        view.beat(willing(), now);
    }

    /**
     * Whether this process should start an election. Without links, it always competes for the lease, because it is not
     * notified when a leader stops.
     */
    private boolean isLeaderMissing() {
        return phase == Phase.FOLLOWER && mayLead && (view.isAlone() || view.leader() == null);
    }

    private boolean hasLease() {
        return phase == Phase.LEADER || phase == Phase.STEPPING_DOWN;
    }

    /** Whether this process has won and is waiting for the lease. */
    private boolean isTakingLease() {
        return phase == Phase.DECIDED && backoff.isReservedFor(self);
    }

    /** Returns the priority of this process as a candidate, or null if it is not willing to lead. */
    private @Nullable Integer willing() {
        return mayLead && phase != Phase.STEPPING_DOWN && !backoff.isResting(now) ? settings.priority() : null;
    }

    // ---- holding an election

    private void begin() {
        backoff.reserve(null, now);
        if (view.isAlone()) {
            backoff.reserve(self, now);
            takeLease("there is no leader, and no link");
        } else {
            go(Phase.CANDIDATE, "there is no leader");
            outlet.takeLock();
        }
    }

    /** The fencing token of the lock serves as the election number. */
    void lockTaken(long token) {
        if (phase == Phase.CANDIDATE) {
            ballot.locked(now);
            go(Phase.VOTING, "it holds the lock of election " + token);
            vote(token);
        }
    }

    private void vote(long its) {
        number = Math.max(number, its);
        ballot.open(its, self, willing(), now + window);
        count();
    }

    /** Called when the lock was refused or lost. */
    void lockLost() {
        if (ballot.isLocked()) {
            retreat(ElectionOutcome.LOCK_LOST, "the election lock was lost");
        } else if (phase == Phase.CANDIDATE) {
            abandon("the election lock was not acquired");
        }
    }

    private void count() {
        if (!ballot.isComplete(now)) {
            return;
        }
        List<Candidate> candidates = ballot.close();
        if (phase == Phase.STEPPING_DOWN) {
            // Announce the result only once the lease is free, because the winner could not acquire it earlier
            elected = candidates;
        } else if (candidates.isEmpty()) {
            retreat(ElectionOutcome.NO_CANDIDATE, "no instance is willing to lead");
        } else {
            decided(self, new Decided(number, candidates, 0));
        }
    }

    private void takeLease(String why) {
        go(Phase.DECIDED, why);
        outlet.takeLease(Duration.ofNanos(backoff.reservedUntil() - now));
    }

    /** Returns whether this process is now the leader. */
    boolean leaseTaken(long term) {
        if (!isTakingLease()) {
            return false;
        }
        ballot.tellOutcome(ElectionOutcome.ELECTED, now);
        backoff.settled();
        view.lead(term, now);
        go(Phase.LEADER, "it holds the lease, with term " + term);
        ballot.giveUp();
        return true;
    }

    private void notTaken(String why) {
        if (phase == Phase.DECIDED) {
            retreat(ElectionOutcome.NOT_TAKEN, why);
        } else {
            backoff.reserve(null, now);
            backoff.notBefore(now);
        }
    }

    private void retreat(ElectionOutcome outcome, String why) {
        ballot.tellOutcome(outcome, now);
        abandon(why);
    }

    private void abandon(String why) {
        if (backoff.isReservedFor(self)) {
            view.sendAll(new Declined(number));
        }
        withdraw();
        go(Phase.FOLLOWER, why);
        backoff.failed(now);
    }

    private void withdraw() {
        if (isTakingLease()) {
            outlet.giveLeaseUp();
        }
        ballot.giveUp();
        backoff.reserve(null, now);
    }

    // ---- ending a leadership

    /**
     * Starts ending the leadership of this process. The next leader is the successor or, if there is none, the winner
     * of an election.
     */
    void stepDown(@Nullable ProcessId next, String why) {
        if (phase == Phase.LEADER) {
            successor = next;
            go(Phase.STEPPING_DOWN, why);
            if (next == null && !view.linked().isEmpty()) {
                // No lock is needed, because only the leader does this
                vote(number + 1);
            }
            outlet.stop();
        }
    }

    /** Called when this leader's work has ended and its lease has been released. */
    void released() {
        if (phase != Phase.STEPPING_DOWN) {
            return;
        }
        long term = view.term();
        List<Candidate> candidates = elected;
        ProcessId next = successor;
        endTerm("it has stepped down");
        backoff.rest(now);
        if (!candidates.isEmpty()) {
            decided(self, new Decided(number, candidates, term));
        } else {
            view.sendAll(new Resigned(term, next));
            backoff.reserve(next, now);
        }
    }

    /** Called when the lease was refused or lost. */
    void leaseLost() {
        if (hasLease()) {
            long term = view.term();
            endTerm("the lease was lost");
            view.sendAll(new Resigned(term, null));
            backoff.endAt(view.isAlone() ? now : now + window);
        } else if (isTakingLease()) {
            retreat(ElectionOutcome.NOT_TAKEN, "the lease was not acquired");
        }
    }

    private void endTerm(String why) {
        ballot.giveUp();
        successor = null;
        elected = List.of();
        view.ended(view.term(), now);
        go(Phase.FOLLOWER, why);
    }

    /** Stops this process from starting elections and from being a candidate. */
    void leave() {
        mayLead = false;
        if (phase == Phase.CANDIDATE || phase == Phase.VOTING || phase == Phase.DECIDED) {
            abandon("this instance is leaving");
        }
        view.tellAll(willing(), now);
    }

    void comeBack() {
        mayLead = settings.mayLead();
        backoff.endRest(now);
        view.tellAll(willing(), now);
    }

    // ---- other processes

    void linked(ProcessId process) {
        view.link(process, willing(), now);
    }

    void unlinked(ProcessId process) {
        if (view.unlink(process, willing(), now)) {
            backoff.notBefore(now);
        }
        if (backoff.isReservedFor(process)) {
            notTaken(process + " won, but is no longer linked");
        }
    }

    void received(ProcessId from, ElectionMessage message) {
        if (message instanceof Call call && call.number() >= number) {
            called(from, call);
        } else if (message instanceof Answer answer) {
            ballot.add(from, answer);
            count();
        } else if (message instanceof Decided decided && decided.number() >= number) {
            decided(from, decided);
        } else if (message instanceof Declined declined && declined.number() == number && backoff.isReservedFor(from)) {
            notTaken(from + " declined the lease");
        } else if (message instanceof Standing standing) {
            stands(from, standing);
        } else if (message instanceof Resigned resigned && resigned.term() >= view.term()) {
            resigned(from, resigned);
        }
    }

    private void called(ProcessId by, Call call) {
        number = call.number();
        if (phase == Phase.CANDIDATE || phase == Phase.VOTING) {
            ballot.giveUp();
            go(Phase.FOLLOWER, by + " is holding election " + number);
        }
        backoff.notBefore(now + 2 * window);
        if (view.leader() != null) {
            view.tell(by, willing(), now);
        }
        outlet.send(by, outlet.answer(number, willing()));
    }

    private void decided(ProcessId by, Decided decided) {
        number = decided.number();
        ElectionResult result = new ElectionResult(number, by, decided.winner(), decided.candidates());
        view.decided(result);
        if (hasLease()) {
            return;
        }
        if (by.equals(self)) {
            view.sendAll(decided);
        } else {
            withdraw();
        }
        if (decided.ending() > 0) {
            view.ended(decided.ending(), now);
        }
        backoff.reserve(decided.winner(), now);
        String why = " has won election " + number + ": " + result.reason();
        if (decided.winner().equals(self)) {
            takeLease("it" + why);
        } else {
            go(by.equals(self) ? Phase.DECIDED : Phase.FOLLOWER, decided.winner() + why);
        }
    }

    private void resigned(ProcessId from, Resigned resigned) {
        view.ended(resigned.term(), now);
        ProcessId next = resigned.next();
        if (phase == Phase.FOLLOWER && next == null) {
            backoff.endAt(now);
        } else if (phase == Phase.FOLLOWER && next != null) {
            backoff.reserve(next, now);
            if (next.equals(self) && mayLead) {
                takeLease(from + " is handing over to it");
            }
        }
    }

    private void stands(ProcessId from, Standing standing) {
        if (hasLease() && standing.leader() != null && standing.term() > view.term()) {
            // A later lease exists, so this lease must have ended
            outlet.giveLeaseUp();
            leaseLost();
        }
        if (!view.hear(from, standing, willing(), now)) {
            return;
        }
        if (phase != Phase.FOLLOWER) {
            ProcessId leads = view.leader();
            boolean isWinner = leads != null && backoff.isReservedFor(leads);
            ballot.tellOutcome(isWinner ? ElectionOutcome.ELECTED : ElectionOutcome.LED_ALREADY, now);
            withdraw();
            go(Phase.FOLLOWER, leads + " is the leader");
        }
        backoff.settled();
    }

    private void go(Phase to, String why) {
        Phase before = phase;
        phase = to;
        if (before != to) {
            outlet.tell(observer -> observer.phase(group, before, to, why));
        }
    }
}
