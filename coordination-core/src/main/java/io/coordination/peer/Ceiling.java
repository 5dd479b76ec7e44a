package io.coordination.peer;

import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The highest fencing token base that a voter may grant. It must be stored so that it survives a restart. The ceiling
 * is raised in advance, so that no request waits for the disk, and only in small steps, so that a restart does not push
 * token bases far ahead of the clocks.
 */
final class Ceiling {

    private static final long UNBOUNDED = Long.MAX_VALUE;

    private final LongConsumer writer;
    private final long headroom;
    private long stored;
    private long requested;
    private @Nullable String failure;

    /**
     * @param initial the value that was stored before the restart
     * @param headroom how far above the required value the ceiling is raised, in microseconds
     * @param writer stores a new ceiling; the outcome is reported through {@link #onRaised} or {@link #onRaiseFailed}
     */
    Ceiling(long initial, long headroom, LongConsumer writer) {
        this.stored = initial;
        this.requested = initial;
        this.headroom = headroom;
        this.writer = writer;
    }

    /** Returns a ceiling that is not stored, in which case a restarted voter relies on its wall clock. */
    static Ceiling unbounded() {
        return new Ceiling(UNBOUNDED, 0, bound -> {});
    }

    /**
     * Returns an upper bound on all token bases that this voter has granted, including before a restart, or
     * {@code Long.MIN_VALUE} if nothing is stored.
     */
    long floor() {
        return stored == UNBOUNDED ? Long.MIN_VALUE : stored;
    }

    long stored() {
        return stored;
    }

    void ensureAbove(long tokenBase) {
        if (stored != UNBOUNDED && tokenBase > stored - headroom / 2 && tokenBase > requested - headroom / 2) {
            requested = tokenBase + headroom;
            writer.accept(requested);
        }
    }

    void onRaised(long bound) {
        stored = Math.max(stored, bound);
        failure = null;
    }

    /** Records a failure. Returns whether the previous attempt had succeeded. */
    boolean onRaiseFailed(String reason) {
        boolean isFirstFailure = failure == null;
        requested = stored;
        failure = reason;
        return isFirstFailure;
    }

    /** Returns the reason why the last attempt to raise the ceiling failed, or null if it succeeded. */
    @Nullable
    String failure() {
        return failure;
    }
}
