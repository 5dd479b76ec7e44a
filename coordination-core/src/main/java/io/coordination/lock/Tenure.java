package io.coordination.lock;

import io.coordination.time.Moment;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The period during which this process holds a grant from the store. It has one ticket and one token base, and serves
 * one or more waiters in turn.
 */
final class Tenure {

    /** The maximum number of in-process handovers while another process may be waiting. */
    static final int HAND_OVERS_BEFORE_OTHERS = 8;

    /** In-process handovers stop after this time if another process may be waiting. */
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

    /** Whether the lease has expired for its holder, according to the faster of its two clocks. */
    boolean isOver(Moment now) {
        return now.nanosSince(countsFrom) >= authority();
    }

    long deadline() {
        return countsFrom.nanos() + authority();
    }

    /** Returns the time until which the store keeps the lease, at a minimum. */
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
     * Whether the next waiter may take over the tenure without contacting the store. The waiter must request the same
     * lease duration, most of the lease must remain, a token must be available, and it must not be time to yield to
     * other processes.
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

    /** The holder may rely on the lease minus a margin, which covers the time between reading the clock and acting. */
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

    /**
     * Records that a renewal is being sent, and returns whether the previous renewal went unanswered. If this one is
     * also unanswered, another follows well within the lease.
     */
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
        // Add up to a tenth of jitter, so that leases acquired in a burst are not all renewed at the same time.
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
