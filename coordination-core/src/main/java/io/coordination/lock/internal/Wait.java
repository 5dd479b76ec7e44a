package io.coordination.lock.internal;

import io.coordination.lock.Deadlock;
import io.coordination.lock.Resource;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A wait for a lock, an operation or its key. It is an edge from the owners that cannot end during the wait, to those
 * that must end first. Thread-safe.
 */
public abstract class Wait implements AutoCloseable {

    private static final AtomicLong NUMBERS = new AtomicLong();

    public final List<LeaseOwner> owners;

    /** The wait as the search, its messages and other instances know it. */
    public final Deadlock.Wait description;

    volatile boolean isAborted;

    /** @param describe receives a number that rises with each wait */
    protected Wait(List<LeaseOwner> owners, LongFunction<Deadlock.Wait> describe) {
        this.owners = owners;
        this.description = describe.apply(NUMBERS.incrementAndGet());
    }

    /**
     * Adds the wait to the graph, until it is closed.
     *
     * @param poolCheck see {@link LeaseListener#findPoolCheck}
     */
    public final void begin(@Nullable PoolCheck poolCheck) {
        if (poolCheck != null) {
            PoolGuard.WAITS.put(this, poolCheck);
        }
        owners.forEach(owner -> owner.waits.add(this));
    }

    @Override
    public final void close() {
        PoolGuard.WAITS.remove(this);
        owners.forEach(owner -> owner.waits.remove(this));
    }

    /**
     * Aborts one wait in each deadlock that this wait is part of or queues behind. The caller must hold no mutex, because
     * the search takes those of executors and lock managers.
     */
    public final void breakDeadlocks() {
        new WaitGraph(this).breakDeadlocks();
    }

    /** Returns the waits that keep the owners from ending. */
    public static List<Wait> stalling(Collection<LeaseOwner> owners) {
        return owners.stream()
                .flatMap(owner -> owner.waits().stream())
                .distinct()
                .filter(wait -> !wait.isAborted && wait.blocksThread())
                .toList();
    }

    /** Whether a thread is still blocked. Without a thread, nobody is known to be stuck. */
    protected abstract boolean blocksThread();

    /** Returns the owners that must all go on before this wait can have one of the resources that it wants. */
    public abstract Collection<LeaseOwner> findBlockers(Resource wanted);

    /**
     * Ends the wait with an exception, unless it has ended.
     *
     * @param poolProblem see {@link PoolGuard#explain}; unless it is null, the wait ends as busy
     */
    public abstract void abort(Deadlock deadlock, @Nullable String poolProblem);

    /** Lets a wait for this lock enter the lease of its saga or transaction if it can. Returns whether it has. */
    public boolean offerTurn(Resource lock) {
        return false;
    }
}
