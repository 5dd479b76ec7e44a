package io.coordination.lock;

import io.coordination.runtime.SystemTimeSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Takes and holds leases on named resources. Waiters for a resource are served in the order of their tickets
 * (timestamp, then owner id).
 *
 * <pre>{@code
 * try (var locks = DistributedLockManager.inThisJvm()) {
 *     locks.run(Resource.named("report"), lease -> writer.write(report, lease.token()));
 * }
 * }</pre>
 *
 * <p>Threads: every method may be called from any thread, virtual ones included. Blocking: {@code acquire}, {@code
 * tryAcquire}, {@code call}, {@code run} and their forms for several resources block the calling thread until the lease is obtained or the wait ends; an
 * interrupt ends the wait at once and leaves nothing behind. Re-entry: within {@link #call}, {@link #run} or a {@link
 * LeaseFrame}, acquiring the same resource on the same thread returns another handle on the same grant; elsewhere a second
 * acquisition waits for the first.
 */
public interface DistributedLockManager extends AutoCloseable {

    /** {@return a manager whose leases exclude only the threads of this JVM from each other} */
    static DistributedLockManager inThisJvm() {
        return new LockManagerBuilder().build();
    }

    /** Obtains a lease, or throws {@link LockNotAcquiredException} when the wait ends. An interrupt ends the wait. */
    Lease acquire(Resource resource, LockOptions options) throws InterruptedException;

    /** As {@link #acquire(Resource, LockOptions)} with {@link #optionsFor} the resource. */
    default Lease acquire(Resource resource) throws InterruptedException {
        return acquire(resource, optionsFor(resource));
    }

    /**
     * Obtains a lease; returns empty if others hold the resource until the wait ends.
     *
     * @throws LockNotAcquiredException for every other reason than {@link LockNotAcquiredException.Reason#BUSY}
     */
    Optional<Lease> tryAcquire(Resource resource, LockOptions options) throws InterruptedException;

    /**
     * Obtains a lease without blocking. Cancelling the future ends the wait; a lease that arrives afterwards is given back.
     * Completes exceptionally with {@link LockNotAcquiredException}.
     */
    CompletableFuture<Lease> acquireAsync(Resource resource, LockOptions options);

    /**
     * Runs {@code body} under a lease, in a {@link LeaseFrame}, and releases it as {@link Lease#closeAndWait} does.
     *
     * @throws LeaseLostException if the lease was lost before the body ended; suppressed in the body's own exception
     */
    <T extends @Nullable Object, X extends Exception> T call(
            Resource resource, LockOptions options, LockedBody<T, X> body) throws InterruptedException, X;

    /** As {@link #call} with {@link #optionsFor} the resource and no result. */
    default <X extends Exception> void run(Resource resource, LockedRun<X> body) throws InterruptedException, X {
        run(resource, optionsFor(resource), body);
    }

    /** As {@link #call} with no result. */
    @SuppressWarnings("NullAway") // on JDK 17 NullAway does not see that the type argument is nullable
    default <X extends Exception> void run(Resource resource, LockOptions options, LockedRun<X> body)
            throws InterruptedException, X {
        this.<@Nullable Void, X>call(resource, options, lease -> {
            body.run(lease);
            return null;
        });
    }

    /**
     * Holds a lease until the stage that {@code body} returns completes. The result completes as that stage, after the lease was released. Cancelling it ends
     * the wait, or cancels that stage.
     */
    <T extends @Nullable Object> CompletableFuture<T> callAsync(
            Resource resource, LockOptions options, Function<? super Lease, ? extends CompletionStage<T>> body);

    /**
     * Obtains the leases of all resources, or of none, within one deadline. The result stands for all of them; see {@link Lease#byResource()}. Each
     * resource re-enters as with {@link #acquire}. An interrupt ends the wait.
     *
     * @throws LockNotAcquiredException if one resource was not acquired; the others are released
     * @throws LeaseLostException if a lease was lost during the wait for a later one; the others are released
     */
    default Lease acquireAll(LockSet locks) throws InterruptedException {
        return BlockingGroupAcquisition.acquire(locks, new SystemTimeSource(), this::acquire);
    }

    /** As {@link #acquireAll(LockSet)} with {@link #optionsFor} each resource. */
    default Lease acquireAll(Collection<Resource> resources) throws InterruptedException {
        return acquireAll(LockSet.of(resources, this::optionsFor));
    }

    /** As {@link #acquireAll(LockSet)} without blocking, and without re-entry. Cancelling the future ends the wait, and releases the leases. */
    default CompletableFuture<Lease> acquireAllAsync(LockSet locks) {
        return acquireAllAsync(locks, Map.of());
    }

    /**
     * As {@link #acquireAllAsync(LockSet)}, for asynchronous work that already holds locks.
     *
     * @param held such as {@link Lease#byResource()} of the outer work; these resources re-enter, unless their lease was released
     */
    default CompletableFuture<Lease> acquireAllAsync(LockSet locks, Map<Resource, Lease> held) {
        return AsyncGroupAcquisition.acquire(locks, held, new SystemTimeSource(), this::acquireAsync);
    }

    /** As {@link #call}, under the lease that {@link #acquireAll(LockSet)} returns. */
    @SuppressWarnings("try") // the frame is only closed
    default <T extends @Nullable Object, X extends Exception> T callAll(LockSet locks, LockedBody<T, X> body)
            throws InterruptedException, X {
        Lease lease = acquireAll(locks);
        try (LeaseFrame frame = lease.enter()) {
            return body.run(lease);
        } finally {
            lease.closeAndWait();
        }
    }

    /** As {@link #callAll} with no result. */
    @SuppressWarnings("NullAway") // on JDK 17 NullAway does not see that the type argument is nullable
    default <X extends Exception> void runAll(LockSet locks, LockedRun<X> body) throws InterruptedException, X {
        this.<@Nullable Void, X>callAll(locks, lease -> {
            body.run(lease);
            return null;
        });
    }

    /** As {@link #callAll} with {@link #optionsFor} each resource and no result. */
    default <X extends Exception> void runAll(Collection<Resource> resources, LockedRun<X> body)
            throws InterruptedException, X {
        runAll(LockSet.of(resources, this::optionsFor), body);
    }

    /** As {@link #callAsync}, under the lease that {@link #acquireAllAsync(LockSet)} returns. */
    default <T extends @Nullable Object> CompletableFuture<T> callAllAsync(
            LockSet locks, Function<? super Lease, ? extends CompletionStage<T>> body) {
        return AsyncCall.run(acquireAllAsync(locks), body);
    }

    /** {@return the lease of the innermost frame of the calling thread} If that call has locked several resources, it stands for all of them. */
    Optional<Lease> current();

    /** Throws {@link LeaseLostException} if the calling thread runs in the frame of a lost lease. Leases that were released early do not count. */
    void ensureHeld();

    /** Returns the options that are used where none are given: those for the name of the resource, or the default. */
    LockOptions optionsFor(Resource resource);

    /** {@return the resources that this instance holds or waits for, in no particular order} */
    List<LockStatus> locks();

    /** {@return the status of a resource; empty if this instance neither holds nor waits for it} */
    default Optional<LockStatus> status(Resource resource) {
        return locks().stream()
                .filter(status -> status.resource().equals(resource))
                .findFirst();
    }

    /** {@return the locks with several permits that this instance holds or waits for, in no particular order} */
    default List<PermitStatus> permits() {
        return List.of();
    }

    /** {@return the holder of a resource in this instance, then its waiters in their order; so many at most} */
    default List<Acquisition> acquisitions(Resource resource, int most) {
        return List.of();
    }

    /**
     * Takes the lease away from its holder in this instance, for an operator who cannot wait for its {@linkplain LockOptions#maximumHold() maximum
     * hold}. Others are served. The holder is told as of any other loss, and its work goes on unless it asked to be interrupted. Only a resource that
     * checks tokens, and has been {@linkplain Fence told}, refuses its writes. Returns empty if this instance has no lease on the resource.
     */
    Optional<LeaseLoss> revoke(Resource resource);

    /** Completes when this instance holds and waits for nothing, and the store knows of all releases. New acquisitions are taken as before. */
    default CompletableFuture<@Nullable Void> whenIdle() {
        return CompletableFuture.completedFuture(null);
    }

    /** Refuses new acquisitions and sends the waiters away. Held leases are renewed; completes when the last one is released. */
    CompletableFuture<@Nullable Void> shutDown();

    /** Shuts down without waiting and ends renewal; leases still held run out, unless a thread has called {@link System#exit} in their frame. Idempotent. */
    @Override
    void close();
}
