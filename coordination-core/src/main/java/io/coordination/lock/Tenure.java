package io.coordination.lock;

import io.coordination.time.Moment;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The time for which this process has the store's grant: one ticket, one token base, and the turns of one or more waiters. */
final class Tenure {

    /** So many hand-overs happen inside the process when another process may wait. */
    static final int HAND_OVERS_BEFORE_OTHERS = 8;

    /** Hand-overs inside the process end after this time when another process may wait. */
    private static final long TIME_BEFORE_OTHERS = Duration.ofMillis(20).toNanos();

    private static final long LARGEST_MARGIN = Duration.ofMillis(50).toNanos();

    final Ticket ticket;
    final Duration lease;

    private final long base;
    private volatile Moment countsFrom;
    private @Nullable Moment othersSince;
    private short handOvers;
    private byte handOversWithOthers;
    private long renewalDue;
    private boolean renewalUnanswered;

    Tenure(Ticket ticket, Duration lease, long base, Moment countsFrom) {
        this.ticket = ticket;
        this.lease = lease;
        this.base = base;
        this.countsFrom = countsFrom;
        scheduleRenewal();
    }

    static Tenure of(LeaseRequest request, AcquireAnswer.Granted granted, Moment now) {
        Tenure begun = new Tenure(request.ticket(), request.lease(), granted.tokenBase(), granted.countsFrom());
        begun.noteOthers(granted.othersMayWait(), now);
        return begun;
    }

    /** Whether the lease is over for its holder, by the faster of its two clocks. */
    boolean isOver(Moment now) {
        return now.nanosSince(countsFrom) >= authority();
    }

    long deadline() {
        return countsFrom.nanos() + authority();
    }

    /** The store keeps the lease at least until then. */
    long endInStore() {
        return countsFrom.nanos() + lease.toNanos();
    }

    Duration remaining(Moment now) {
        return Duration.ofNanos(Math.max(0, authority() - now.nanosSince(countsFrom)));
    }

    short handOvers() {
        return handOvers;
    }

    FencingToken token(int handOver) {
        return FencingToken.of(base, handOver);
    }

    /**
     * Whether the next waiter may have the tenure without asking the store: it must want the same lease, get most of it, and
     * find a token left; and other processes must get their turn.
     */
    boolean mayHandOverTo(Waiter next, Moment now) {
        return handOvers + 1 < FencingToken.BLOCK
                && next.options.renew()
                && next.options.lease().equals(lease)
                && now.nanosSince(countsFrom) < lease.toNanos() / 3
                && !othersAreDue(now);
    }

    void handOver() {
        handOvers++;
        if (othersSince != null) {
            handOversWithOthers++;
        }
    }

    /** The holder may rely on the lease less a margin, which covers the time between a look at the clock and the next act. */
    private long authority() {
        return lease.toNanos() - Math.min(LARGEST_MARGIN, lease.toNanos() / 10);
    }

    private boolean othersAreDue(Moment now) {
        return othersSince != null
                && (handOversWithOthers >= HAND_OVERS_BEFORE_OTHERS
                        || now.nanosSince(othersSince) >= TIME_BEFORE_OTHERS);
    }

    long renewalDue() {
        return renewalDue;
    }

    /** Returns whether the renewal before had no answer. If this one has none either, another follows well within the lease. */
    boolean renewalLeaves(Moment now) {
        boolean unanswered = renewalUnanswered;
        renewalUnanswered = true;
        renewalDue = now.nanos() + lease.toNanos() / 12;
        return unanswered;
    }

    void renewed(RenewAnswer.Renewed answer, Moment now) {
        renewalUnanswered = false;
        noteOthers(answer.othersMayWait(), now);
        if (answer.countsFrom().nanos() > countsFrom.nanos()) {
            countsFrom = answer.countsFrom();
        }
        scheduleRenewal();
    }

    /** Whether a renewal that was sent later has succeeded. */
    boolean countsFromAfter(Moment sentAt) {
        return countsFrom.nanos() > sentAt.nanos();
    }

    void renewalFailed() {
        renewalUnanswered = false;
    }

    private void scheduleRenewal() {
        // Spread by up to a tenth, so that the leases of a burst are not renewed in a burst.
        long spread = Math.floorMod(ticket.micros() * 0x9E3779B97F4A7C15L, lease.toNanos() / 30 + 1);
        renewalDue = countsFrom.nanos() + lease.toNanos() / 3 - spread;
    }

    void noteOthers(boolean othersMayWait, Moment now) {
        if (!othersMayWait) {
            othersSince = null;
            handOversWithOthers = 0;
        } else if (othersSince == null) {
            othersSince = now;
        }
    }
}
