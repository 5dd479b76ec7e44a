package io.coordination.lock.internal;

import io.coordination.lock.Resource;

/** The fact that an owner holds one handle of a lease. */
public class Hold {

    /** Every kind of hold by a thread fences that thread's transactions. */
    public enum Kind {
        /** Acquired from code. It may have been passed to another thread, so no deadlock through it is certain. */
        LOOSE,
        /** Known to stay with its thread, which cannot enter it again. */
        CONFINED,
        /** In use by a frame or an operation, whose blocking calls can enter it again. */
        BOUND,
        /** Kept by a transaction or a saga after its work is done. The rest of their work enters it in turn. */
        KEPT
    }

    public final LeaseOwner owner;
    public final FenceableLease lease;

    /** The lock that was requested, which differs from the lease's resource for a permit. */
    public final Resource lock;

    volatile Kind kind;

    public Hold(LeaseOwner owner, FenceableLease lease, Resource lock, Kind kind) {
        this.owner = owner;
        this.lease = lease;
        this.lock = lock;
        this.kind = kind;
    }

    public boolean is(Kind other) {
        return kind == other;
    }

    public boolean allowsEntry() {
        return is(Kind.BOUND) || is(Kind.KEPT);
    }
}
