package io.coordination.process;

import io.coordination.lock.LeaseLoss;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A lease as reported by its holder. From the grant until {@link #ownedUntil}, the holder considered the lease held, or
 * would have if it had checked: a paused process does not check, but owns its lease until the last deadline that it
 * knew.
 */
final class ReportedLease {

    /** How long the writes of a killed process may still take to commit after the kill. */
    private static final long SETTLE_TIME_NANOS = Duration.ofSeconds(2).toNanos();

    final Run run;
    final long token;
    final long requestedAt;
    final long grantedAt;

    private final boolean heldAtGrant;
    private long lastHeldAt;
    private long deadline;
    private boolean releasedWhileHeld;
    private @Nullable Line released;
    private @Nullable String lossReason;

    ReportedLease(Run run, Line granted) {
        this.run = run;
        this.token = granted.token();
        this.requestedAt = granted.startedAt();
        this.grantedAt = granted.at();
        this.heldAtGrant = granted.isHeld();
        this.lastHeldAt = granted.at();
        this.deadline = granted.until();
    }

    /**
     * Records an event of this lease. Returns whether the guard rejected a write although the lease was held before and
     * after it.
     */
    boolean record(Line line) {
        if (line.isHeld() && line.kind() != Line.Kind.RELEASED) {
            lastHeldAt = Math.max(lastHeldAt, line.at());
            deadline = Math.max(deadline, line.until());
        }
        switch (line.kind()) {
            case RELEASING -> releasedWhileHeld = line.isHeld();
            case RELEASED -> released = line;
            case LOST -> lossReason = line.detail();
            default -> {}
        }
        return line.kind() == Line.Kind.REJECTED && line.isHeld();
    }

    boolean wasEverHeld() {
        return heldAtGrant;
    }

    /** Whether the holder observed the lease as held after the given time. */
    boolean wasHeldAfter(long time) {
        return lastHeldAt > time;
    }

    /** Returns the last time at which the holder observed the lease as held. */
    long lastHeldAt() {
        return lastHeldAt;
    }

    boolean isLost() {
        return lossReason != null;
    }

    /** Whether no work was done under the lease after the given time, and no more events will be reported for it. */
    boolean wasFinishedAt(long time) {
        Long endedAt = run.endedAt();
        if (endedAt != null) {
            return time - endedAt > SETTLE_TIME_NANOS;
        }
        return released != null && released.at() < time && (released.isHeld() || lossReason != null);
    }

    /** Returns the last time at which the holder certainly owned the lease, according to the events so far. */
    long ownedUntil() {
        Long killedAt = run.endedAt();
        if (releasedWhileHeld) {
            return lastHeldAt;
        }
        if (LeaseLoss.Reason.EXPIRED.name().equals(lossReason)) {
            return Math.max(lastHeldAt, deadline);
        }
        return lossReason == null && killedAt != null ? Math.max(lastHeldAt, Math.min(deadline, killedAt)) : lastHeldAt;
    }

    /**
     * Returns the release event of a lease that was held until its release, or null if it was lost or never released.
     */
    @Nullable
    Line released() {
        return released != null && released.isHeld() ? released : null;
    }

    @Override
    public String toString() {
        return "token " + token + " of " + run + ", requested " + requestedAt + ", granted " + grantedAt
                + ", last held "
                + lastHeldAt + ", deadline " + deadline + (lossReason == null ? "" : ", lost " + lossReason)
                + (released == null ? "" : ", released " + released.startedAt());
    }
}
