package io.coordination.election;

import io.coordination.ProcessId;
import io.coordination.time.Alarm;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Determines when this process may act on a missing leader. It gives a winner a head start, and pauses after each
 * failure.
 */
final class ElectionBackoff {

    /**
     * The delay before the first election. At startup, another process may already be the leader, and links take a
     * moment to open.
     */
    private static final long STARTUP_DELAY_NANOS = Duration.ofSeconds(1).toNanos();

    /** How long only the winner requests the lease, once the previous lease has ended. */
    private static final long HEAD_START_NANOS = Duration.ofSeconds(2).toNanos();

    /** The pause does not grow, because it would delay the next leader after an outage. */
    private static final long PAUSE_AFTER_FAILURE_NANOS = Duration.ofMillis(500).toNanos();

    /** The offset between elections that several processes start for the same reason. */
    private static final long STAGGER_NANOS = Duration.ofMillis(20).toNanos();

    private final GroupView view;
    private final long leaseNanos;
    private @Nullable ProcessId winner;
    private long reservationDeadline;
    private long notBefore = Alarm.NEVER;
    private long cooldownUntil = Long.MIN_VALUE;

    ElectionBackoff(GroupSettings settings, GroupView view) {
        this.view = view;
        this.leaseNanos = settings.lease().toNanos();
    }

    long endsAt() {
        long end = Math.max(notBefore, cooldownUntil);
        return winner != null ? Math.max(end, reservationDeadline) : end;
    }

    void start(boolean isAlone, long now) {
        notBefore = isAlone ? now : now + STARTUP_DELAY_NANOS;
    }

    void endAt(long time) {
        notBefore = time + STAGGER_NANOS * view.countCandidatesBeforeSelf();
    }

    void deferUntil(long time) {
        notBefore = Math.max(notBefore, time + STAGGER_NANOS * view.countCandidatesBeforeSelf());
    }

    void recordFailure(long now) {
        endAt(now + PAUSE_AFTER_FAILURE_NANOS);
    }

    void reset() {
        winner = null;
    }

    /** Reserves the lease for the winner until its head start has passed. */
    void reserve(@Nullable ProcessId process, long now) {
        winner = process;
        reservationDeadline = Math.max(now, view.previousLeaseEnd()) + HEAD_START_NANOS;
    }

    /** Returns the process that is expected to acquire the lease, or null if there is none. */
    @Nullable
    ProcessId winner() {
        return winner;
    }

    boolean isReservedFor(ProcessId process) {
        return process.equals(winner);
    }

    long reservedUntil() {
        return reservationDeadline;
    }

    /**
     * Starts the cooldown after stepping down, during which this process is not a candidate. It lasts for one lease
     * duration.
     */
    void startCooldown(long now) {
        cooldownUntil = now + leaseNanos;
    }

    boolean isCoolingDown(long now) {
        return now < cooldownUntil;
    }

    void endCooldown(long now) {
        notBefore = now;
        cooldownUntil = Long.MIN_VALUE;
    }
}
