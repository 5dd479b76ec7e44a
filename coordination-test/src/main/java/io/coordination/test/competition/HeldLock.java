package io.coordination.test.competition;

import io.coordination.lock.FencingToken;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;

/** A lock that the other instance has, until it releases it or the test ends. */
public final class HeldLock {

    final Resource resource;
    final Ticket ticket;
    private final FencingToken token;
    private final Arbiter arbiter;

    // Within the monitor of the arbiter
    boolean isKept;

    /** Runs before the lock goes to the waiting application; null if the application has to go on waiting. */
    @Nullable
    Executable lastDeed;

    /** @param isKept whether the application is told at once that it would wait in vain */
    HeldLock(Resource resource, Ticket ticket, FencingToken token, boolean isKept, Arbiter arbiter) {
        this.resource = resource;
        this.ticket = ticket;
        this.token = token;
        this.isKept = isKept;
        this.arbiter = arbiter;
    }

    /** {@return the fencing token of the other instance: larger than any that the application had before} */
    public FencingToken token() {
        return token;
    }

    /** Has the application wait when it wants the lock, and get it then. */
    public void untilAsked() {
        untilAsked(() -> {});
    }

    /**
     * As {@link #untilAsked()}, but the other instance does something first: what the application looked at before it had the lock is
     * out of date then.
     *
     * @param last runs once, on a thread of its own; what it throws fails the test
     */
    public void untilAsked(Executable last) {
        arbiter.lend(this, last);
    }
}
