package io.coordination.lock;

import io.coordination.time.Moment;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One acquisition, and the future of its outcome. The ticket and {@code told} belong to the {@link ResourceLock} that made it. */
class Waiter extends CompletableFuture<Outcome> {

    final Resource resource;

    /** The lock that the caller has named. It differs from the resource if the caller was given a permit. */
    final Resource requested;

    final LockOptions options;
    final Holder holder;
    final Moment since;

    Ticket ticket;

    /** Whether it came as the first waiter behind a holder in this process. */
    boolean isNextToHolder;

    /** Whether observers know that it waits. */
    boolean told;

    /** The thread that blocks for it; null if none does. Others read it only to show it, and may see it late. */
    @Nullable
    Thread thread;

    Waiter(Resource resource, LockOptions options, Holder holder, Ticket ticket, Moment since) {
        this(resource, resource, options, holder, ticket, since);
    }

    /** A caller as the holder of one permit. */
    Waiter(Waiter caller, Resource permit) {
        this(permit, caller.resource, caller.options, caller.holder, caller.ticket, caller.since);
        this.told = caller.told;
        this.thread = caller.thread;
    }

    private Waiter(
            Resource resource, Resource requested, LockOptions options, Holder holder, Ticket ticket, Moment since) {
        this.resource = resource;
        this.requested = requested;
        this.options = options;
        this.holder = holder;
        this.ticket = ticket;
        this.since = since;
    }

    /** Zero wait: the answer to one attempt decides. */
    boolean triesOnce() {
        return options.waitNanos() == 0;
    }

    /** A waiter that tries once has no deadline of its own: it ends when the store has not answered for the length of a lease. */
    long waitEnds() {
        return since.nanos() + (triesOnce() ? options.lease().toNanos() : options.waitNanos());
    }
}
