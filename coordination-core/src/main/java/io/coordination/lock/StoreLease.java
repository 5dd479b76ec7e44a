package io.coordination.lock;

import io.coordination.time.Moment;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The period during which this process holds a lease from the store. It has one {@link Ticket} and one fencing token
 * base, and serves one or more waiters in sequence.
 */
final class StoreLease {

    /** The maximum number of in-process handovers while another process may be waiting. */
    static final int MAX_CONTENDED_HAND_OVERS = 16;

    /** In-process handovers stop after this time if another process may be waiting. */
    private static final long MAX_CONTENDED_NANOS = Duration.ofMillis(100).toNanos();

    private static final long MAX_MARGIN_NANOS = Duration.ofMillis(50).toNanos();

    final Ticket ticket;
    final Duration lease;

    private final long tokenBase;
    private volatile Moment leaseStart;
    private @Nullable Moment contendedSince;
    private short handOvers;
    private byte contendedHandOvers;
    private long renewalDue;
    private boolean renewalUnanswered;

    StoreLease(Ticket ticket, Duration lease, long tokenBase, Moment leaseStart) {
        this.ticket = ticket;
        this.lease = lease;
        this.tokenBase = tokenBase;
        this.leaseStart = leaseStart;
        scheduleRenewal();
    }

    static StoreLease of(LeaseRequest request, AcquireAnswer.Granted granted, Moment now) {
        StoreLease storeLease =
                new StoreLease(request.ticket(), request.lease(), granted.tokenBase(), granted.countsFrom());
        storeLease.recordContention(granted.othersMayWait(), now);
        return storeLease;
    }

    /** Whether the lease has expired for its holder, according to the faster of its two clocks. */
    boolean isExpired(Moment now) {
        return now.nanosSince(leaseStart) >= usableNanos();
    }

    boolean isInLastThird(Moment now) {
        return now.nanosSince(leaseStart) > lease.toNanos() / 3 * 2;
    }

    long deadline() {
        return leaseStart.nanos() + usableNanos();
    }

    /** Returns the time until which the store keeps the lease, at a minimum. */
    long storeExpiry() {
        return leaseStart.nanos() + lease.toNanos();
    }

    Duration remaining(Moment now) {
        return Duration.ofNanos(Math.max(0, usableNanos() - now.nanosSince(leaseStart)));
    }

    short handOvers() {
        return handOvers;
    }

    FencingToken token(int handOver) {
        return FencingToken.of(tokenBase, handOver);
    }

    /**
     * Whether the next waiter may take over this lease without contacting the store. The waiter must request the same
     * lease duration, most of the lease must remain, a token must be available, and it must not be time to yield to
     * other processes.
     */
    boolean canHandOverTo(Waiter next, Moment now) {
        return handOvers + 1 < FencingToken.BLOCK
                && next.options.renew()
                && next.options.lease().equals(lease)
                && now.nanosSince(leaseStart) < lease.toNanos() / 3
                && !mustYield(now);
    }

    void handOver() {
        handOvers++;
        if (contendedSince != null) {
            contendedHandOvers++;
        }
    }

    /**
     * Returns how long the holder may rely on the lease: its duration minus a margin, which covers the time between
     * reading the clock and acting.
     */
    private long usableNanos() {
        return lease.toNanos() - Math.min(MAX_MARGIN_NANOS, lease.toNanos() / 10);
    }

    private boolean mustYield(Moment now) {
        return contendedSince != null
                && (contendedHandOvers >= MAX_CONTENDED_HAND_OVERS
                        || now.nanosSince(contendedSince) >= MAX_CONTENDED_NANOS);
    }

    long renewalDue() {
        return renewalDue;
    }

    /**
     * Records that a renewal is being sent, and returns whether the previous renewal went unanswered. If this one is
     * also unanswered, the next renewal is sent well before the lease expires.
     */
    boolean onRenewalSent(Moment now) {
        boolean unanswered = renewalUnanswered;
        renewalUnanswered = true;
        renewalDue = now.nanos() + lease.toNanos() / 12;
        return unanswered;
    }

    void onRenewed(RenewAnswer.Renewed answer, Moment now) {
        renewalUnanswered = false;
        recordContention(answer.othersMayWait(), now);
        if (answer.countsFrom().nanos() > leaseStart.nanos()) {
            leaseStart = answer.countsFrom();
        }
        scheduleRenewal();
    }

    /** Whether a renewal that was sent later has succeeded. */
    boolean isRenewedAfter(Moment sentAt) {
        return leaseStart.nanos() > sentAt.nanos();
    }

    void onRenewalFailed() {
        renewalUnanswered = false;
    }

    private void scheduleRenewal() {
        // Add up to a tenth of jitter, so that leases acquired in a burst are not all renewed at the same time.
        long jitter = Math.floorMod(ticket.micros() * 0x9E3779B97F4A7C15L, lease.toNanos() / 30 + 1);
        renewalDue = leaseStart.nanos() + lease.toNanos() / 3 - jitter;
    }

    void recordContention(boolean othersMayWait, Moment now) {
        if (!othersMayWait) {
            contendedSince = null;
            contendedHandOvers = 0;
        } else if (contendedSince == null) {
            contendedSince = now;
        }
    }
}
