package io.coordination.process;

import io.coordination.lock.LeaseLoss;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A lease as reported by its holder. From the grant until {@link #ownedUntil}, the holder considered the lease held, or
 * would have if it had checked: a paused process does not check, but owns its lease until the last deadline that it
 * knew.
 */
final class Hold {

    /** How long the writes of a killed process may still take to commit after the kill. */
    private static final long SETTLE_TIME = Duration.ofSeconds(2).toNanos();

    final Run run;
    final long token;
    final long requestedAt;
    final long granted;

    private final boolean heldAtGrant;
    private long lastHeld;
    private long deadline;
    private boolean releasedWhileHeld;
    private @Nullable Line released;
    private @Nullable String lost;

    Hold(Run run, Line granted) {
        this.run = run;
        this.token = granted.token();
        this.requestedAt = granted.began();
        this.granted = granted.at();
        this.heldAtGrant = granted.isHeld();
        this.lastHeld = granted.at();
        this.deadline = granted.until();
    }

    /**
     * Records an event of this lease. Returns whether the guard rejected a write although the lease was held before and
     * after it.
     */
    boolean record(Line line) {
        if (line.isHeld() && line.kind() != Line.Kind.RELEASED) {
            lastHeld = Math.max(lastHeld, line.at());
            deadline = Math.max(deadline, line.until());
        }
        switch (line.kind()) {
            case RELEASING -> releasedWhileHeld = line.isHeld();
            case RELEASED -> released = line;
            case LOST -> lost = line.detail();
            default -> {}
        }
        return line.kind() == Line.Kind.REJECTED && line.isHeld();
    }

    boolean wasEverHeld() {
        return heldAtGrant;
    }

    /** Whether the holder observed the lease as held after the given time. */
    boolean heldAfter(long time) {
        return lastHeld > time;
    }

    /** Returns the last time at which the holder observed the lease as held. */
    long lastHeld() {
        return lastHeld;
    }

    boolean isLost() {
        return lost != null;
    }

    /** Whether no work was done under the lease after the given time, and no more events will be reported for it. */
    boolean wasFinished(long time) {
        Long ended = run.endedAt();
        if (ended != null) {
            return time - ended > SETTLE_TIME;
        }
        return released != null && released.at() < time && (released.isHeld() || lost != null);
    }

    /** Returns the last time at which the holder certainly owned the lease, according to the events so far. */
    long end() {
        Long killed = run.endedAt();
        if (releasedWhileHeld) {
            return lastHeld;
        }
        if (LeaseLoss.Reason.EXPIRED.name().equals(lost)) {
            return Math.max(lastHeld, deadline);
        }
        return lost == null && killed != null ? Math.max(lastHeld, Math.min(deadline, killed)) : lastHeld;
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
        return "token " + token + " of " + run + ", requested " + requestedAt + ", granted " + granted + ", last held "
                + lastHeld + ", deadline " + deadline + (lost == null ? "" : ", lost " + lost)
                + (released == null ? "" : ", released " + released.began());
    }
}
