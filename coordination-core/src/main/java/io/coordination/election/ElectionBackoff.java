package io.coordination.election;

import io.coordination.ProcessId;
import io.coordination.time.Alarm;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Determines when this process may start an election. It waits while a winner is acquiring the lease, and backs off
 * after each failure.
 */
final class ElectionBackoff {

    /**
     * The delay before the first election. At startup, another process may already be the leader, and links take a
     * moment to open.
     */
    private static final long STARTUP_DELAY_NANOS = Duration.ofSeconds(1).toNanos();

    private static final int MAX_DOUBLINGS = 10;

    /** The offset between elections that several processes start for the same reason. */
    private static final long STAGGER_NANOS = Duration.ofMillis(20).toNanos();

    private final GroupView view;
    private final long windowNanos;
    private final long leaseNanos;
    private @Nullable ProcessId winner;
    private long reservationDeadline;
    private long notBefore = Alarm.NEVER;
    private long cooldownUntil = Long.MIN_VALUE;
    private int failures;

    ElectionBackoff(GroupSettings settings, GroupView view) {
        this.view = view;
        this.windowNanos = settings.window().toNanos();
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

    /** Records a failed election. The delay doubles each time, up to the lease duration. */
    void recordFailure(long now) {
        endAt(now + Math.min(leaseNanos, windowNanos << Math.min(failures++, MAX_DOUBLINGS)));
    }

    void reset() {
        failures = 0;
        winner = null;
    }

    /**
     * Reserves the lease for the winner. The reservation outlasts the previous leader's lease, which may still be valid
     * and expires later in the store than it does for its holder.
     */
    void reserve(@Nullable ProcessId process, long now) {
        winner = process;
        reservationDeadline = now + leaseNanos + leaseNanos / 2 + windowNanos;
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
