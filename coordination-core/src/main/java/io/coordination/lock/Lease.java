package io.coordination.lock;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The right to use a resource for a limited time. A lease belongs to its handle, not to a thread: any thread may use
 * and close it.
 *
 * <p>A lease is renewed automatically until it is closed or its maximum hold has elapsed. It can end earlier if the
 * machine pauses or the network or store fails. In that case, {@link #token()} protects the data, and
 * {@link #ensureHeld()} and {@link #onLost} notify the holder.
 *
 * <p>A call that locks several resources has one lease for all of them. That lease is lost as soon as any of them is
 * lost, and closing it releases them all. {@link #byResource()} returns the individual leases. {@link #resource()} and
 * {@link #token()} describe only the first one.
 *
 * <p>Leases are thread-safe. Only {@link #closeAndWait} waits for the store.
 */
public interface Lease extends AutoCloseable {

    Resource resource();

    Holder holder();

    /** {@return the fencing token of this grant, which is higher than those of all earlier grants of the resource} */
    FencingToken token();

    /**
     * {@return the lease of each resource that the call has locked, in acquisition order} Each lease has its own token.
     * The map is unmodifiable, and has a single entry if the call locked one resource.
     */
    default Map<Resource, Lease> byResource() {
        return Map.of(resource(), this);
    }

    /** {@return the current state, according to the local clocks and without contacting another process} */
    LeaseState state();

    /**
     * {@return the time remaining without a further renewal, according to the local clocks; zero if the lease was lost
     * or released}
     */
    Duration remaining();

    /**
     * Throws {@link LeaseLostException} if the lease was lost, and {@link IllegalStateException} if this handle was
     * closed.
     */
    void ensureHeld();

    /**
     * Calls {@code listener} once, on the manager's executor, when the lease is lost, or immediately if it is already
     * lost. Exceptions thrown by the listener are logged.
     */
    void onLost(Consumer<? super LeaseLoss> listener);

    /**
     * Replaces the {@link LockOptions#minimumHold} and the {@link LockOptions#maximumHold} of this grant, both measured
     * from now. A shorter minimum hold does not replace a longer one that is already in the store, which still applies
     * if this instance terminates first. Throws the same exceptions as {@link #ensureHeld}.
     */
    default void holdFor(Duration atLeast, Duration atMost) {
        throw new UnsupportedOperationException(getClass().getName() + " does not delegate holdFor to its lease.");
    }

    /**
     * Returns another handle on the same grant, with the same token. The grant ends when its last handle is closed.
     * Throws the same exceptions as {@link #ensureHeld}.
     */
    Lease reenter();

    /**
     * Binds the lease to the calling thread until that thread closes the returned {@link LeaseFrame}. Within that
     * scope, acquiring the same resource re-enters the lock, and {@link DistributedLockManager#current()} returns this
     * lease. Several threads may enter a fenced lease: their transactions run in parallel, but commit one at a time.
     */
    LeaseFrame enter();

    /**
     * Like {@link #enter}, but for each segment of work that moves between threads, such as a coroutine. It never
     * blocks or throws, and a loss does not interrupt the thread. A lost lease is bound too, so that checks on the
     * thread detect the loss.
     *
     * @return an action that unbinds the lease, to be run on the same thread
     */
    default Runnable attach() {
        try {
            return enter()::leave;
        } catch (LeaseLostException | IllegalStateException ended) {
            return () -> {};
        }
    }

    /**
     * Closes this handle. Closing the last handle ends the grant, and further calls have no effect. Never throws or
     * waits for the store, which is notified asynchronously. A fenced transaction of the calling thread that has written
     * under the lease keeps the lock until it ends; finding that out may take one statement on its connection.
     */
    @Override
    void close();

    /**
     * Like {@link #close}, but waits up to 2 s for the store to release the lock, so that another instance can acquire
     * it. The wait is uninterruptible and preserves the interrupt status. During a minimum hold, it waits until the
     * store has recorded the hold instead. It does not wait if this instance keeps the lock for another handle or a
     * waiter.
     *
     * @return false if the store failed or did not respond in time, in which case the request is retried in the
     *     background
     */
    default boolean closeAndWait() {
        close();
        return true;
    }

    /**
     * Like {@link #closeAndWait}, but does not block. The future never fails. If it has to wait, it completes on the
     * manager's executor.
     */
    default CompletableFuture<Boolean> closeAsync() {
        close();
        return CompletableFuture.completedFuture(true);
    }
}
