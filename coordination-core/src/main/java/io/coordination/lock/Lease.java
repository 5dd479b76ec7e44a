package io.coordination.lock;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The right to a resource for a limited time. It belongs to its handle, not to a thread: any thread may use and close it.
 *
 * <p>A lease renews itself until it is closed or its maximum hold has passed. It can end before: the machine pauses, the network or the store fails.
 * Then {@link #token()} protects the data, and {@link #ensureHeld()} and {@link #onLost} tell the holder.
 *
 * <p>A call that locks several resources has one lease for all of them. It is lost as soon as one of them is lost, and closing it releases all.
 * {@link #byResource()} has the single leases. {@link #resource()} and {@link #token()} describe only the first one.
 *
 * <p>Threads: any. Blocking: only {@link #closeAndWait}.
 */
public interface Lease extends AutoCloseable {

    Resource resource();

    Holder holder();

    /** {@return the number of this grant; higher than those of all earlier grants of the resource} */
    FencingToken token();

    /**
     * {@return the lease of each resource that the call has locked, in the order of acquisition} Each has its own token. The map cannot be changed,
     * and has one entry if the call has locked one resource.
     */
    default Map<Resource, Lease> byResource() {
        return Map.of(resource(), this);
    }

    /** {@return the present state, by the clocks of this machine; asks no other process} */
    LeaseState state();

    /** {@return the time left without a further renewal, by this machine's own clocks; zero when lost or released} */
    Duration remaining();

    /** Throws {@link LeaseLostException} if the lease was lost, and {@link IllegalStateException} if this handle was closed. */
    void ensureHeld();

    /** Calls {@code listener} once when the lease is lost, on the manager's executor; at once if it is lost already. Its exceptions are logged. */
    void onLost(Consumer<? super LeaseLoss> listener);

    /**
     * Replaces the {@link LockOptions#minimumHold} and the {@link LockOptions#maximumHold} of this grant, both counted from now. A shorter minimum
     * hold does not replace one that the store has already: that one applies if this instance ends first. Throws as {@link #ensureHeld}.
     */
    default void holdFor(Duration atLeast, Duration atMost) {
        throw new UnsupportedOperationException(getClass().getName() + " does not pass holdFor on to its lease.");
    }

    /** Another handle on the same grant, with the same token. The grant ends with its last handle. Throws as {@link #ensureHeld}. */
    Lease reenter();

    /**
     * Binds the lease to the calling thread until the frame is closed on it. Within the frame, acquiring the same resource re-enters, and
     * {@link DistributedLockManager#current()} returns this lease.
     */
    LeaseFrame enter();

    /**
     * As {@link #enter}, for each stretch of work that moves between threads, such as a coroutine. It never blocks or throws, and a loss does not
     * interrupt the thread. A lost lease is bound too, so that checks on the thread notice the loss.
     *
     * @return the action that unbinds the lease, to be run on the same thread
     */
    default Runnable attach() {
        try {
            return enter()::leave;
        } catch (LeaseLostException | IllegalStateException ended) {
            return () -> {};
        }
    }

    /** Gives this handle up; the last one ends the grant. Further calls do nothing. Never throws, and never blocks: the store learns of it a moment later. */
    @Override
    void close();

    /**
     * As {@link #close}, and waits up to 2 s until the store has released the lock, so that another instance can take it. An interrupt does not end the
     * wait, and stays set. During a minimum hold, it waits until the store has that hold instead. There is no wait if the lock stays in this instance for
     * another handle or a waiter.
     *
     * @return false if the store has failed or not answered in time; the request is then repeated in the background
     */
    default boolean closeAndWait() {
        close();
        return true;
    }

    /** As {@link #closeAndWait}, without blocking. The future never fails. If it has to wait, it completes on the manager's executor. */
    default CompletableFuture<Boolean> closeAsync() {
        close();
        return CompletableFuture.completedFuture(true);
    }
}
