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
 * Acquires and holds leases on named resources. Waiters for a resource are served in the order of their tickets
 * (timestamp, then owner id).
 *
 * <pre>{@code
 * try (var locks = DistributedLockManager.inThisJvm()) {
 *     locks.run(Resource.named("report"), lease -> writer.write(report, lease.token()));
 * }
 * }</pre>
 *
 * <p>Every method may be called from any thread, including virtual threads. {@code acquire}, {@code tryAcquire},
 * {@code call}, {@code run} and their variants for several resources block the calling thread until the lease is
 * obtained or the wait ends; an interrupt ends the wait immediately and withdraws the request.
 *
 * <p>Leases are reentrant within {@link #call}, {@link #run} or a {@link LeaseFrame}. There, a thread that acquires the
 * same resource again gets another handle to its lease, whatever its options. So does the work of a saga or a
 * transaction that keeps the lease, in turns. Any other acquisition waits, and so does {@code acquireAsync} within a
 * frame or a transaction.
 *
 * <p>Stages and loss listeners run on the manager's executor, and may block. With Spring Boot, it applies the
 * {@code TaskDecorator} beans and {@code spring.threads.virtual.enabled}. If a lease is granted at once, stages run on
 * the calling thread.
 */
public interface DistributedLockManager extends AutoCloseable {

    /** {@return a manager whose leases provide mutual exclusion only among the threads of this JVM} */
    static DistributedLockManager inThisJvm() {
        return new LockManagerBuilder().build();
    }

    /**
     * Obtains a lease, or throws {@link LockNotAcquiredException} when the wait ends. An interrupt ends the wait. A
     * fenced lease fences the calling thread until it is entered or closed, or the servlet request ends.
     */
    Lease acquire(Resource resource, LockOptions options) throws InterruptedException;

    /** Like {@link #acquire(Resource, LockOptions)}, using the options from {@link #optionsFor}. */
    default Lease acquire(Resource resource) throws InterruptedException {
        return acquire(resource, optionsFor(resource));
    }

    /**
     * Obtains a lease, or returns empty if the resource stays busy until the wait ends.
     *
     * @throws LockNotAcquiredException for any reason other than {@link LockNotAcquiredException.Reason#BUSY}
     */
    Optional<Lease> tryAcquire(Resource resource, LockOptions options) throws InterruptedException;

    /**
     * Like {@link #tryAcquire(Resource, LockOptions)}, using the options from {@link #optionsFor}. It waits as long as
     * {@link #acquire(Resource)} does, unlike {@link java.util.concurrent.locks.Lock#tryLock()}.
     */
    default Optional<Lease> tryAcquire(Resource resource) throws InterruptedException {
        return tryAcquire(resource, optionsFor(resource));
    }

    /**
     * Obtains a lease without blocking. Cancelling the future ends the wait; a lease that is granted afterwards is
     * released. The future completes exceptionally with {@link LockNotAcquiredException} if no lease is obtained.
     */
    CompletableFuture<Lease> acquireAsync(Resource resource, LockOptions options);

    /** Like {@link #acquireAsync(Resource, LockOptions)}, using the options from {@link #optionsFor}. */
    default CompletableFuture<Lease> acquireAsync(Resource resource) {
        return acquireAsync(resource, optionsFor(resource));
    }

    /**
     * Runs {@code body} under a lease, in a {@link LeaseFrame}, and then releases the lease like
     * {@link Lease#closeAndWait}.
     *
     * @throws LeaseLostException if the lease was lost before the body ended; if the body throws, it is added to that
     *     exception as suppressed instead
     */
    <T extends @Nullable Object, X extends Exception> T call(
            Resource resource, LockOptions options, LockedBody<T, X> body) throws InterruptedException, X;

    /** Like {@link #call(Resource, LockOptions, LockedBody)}, using the options from {@link #optionsFor}. */
    default <T extends @Nullable Object, X extends Exception> T call(Resource resource, LockedBody<T, X> body)
            throws InterruptedException, X {
        return call(resource, optionsFor(resource), body);
    }

    /** Like {@link #call}, using the options from {@link #optionsFor} and returning no result. */
    default <X extends Exception> void run(Resource resource, LockedRun<X> body) throws InterruptedException, X {
        run(resource, optionsFor(resource), body);
    }

    /** Like {@link #call}, but returns no result. */
    @SuppressWarnings("NullAway") // it does not see that the type argument is nullable
    default <X extends Exception> void run(Resource resource, LockOptions options, LockedRun<X> body)
            throws InterruptedException, X {
        this.<@Nullable Void, X>call(resource, options, lease -> {
            body.run(lease);
            return null;
        });
    }

    /**
     * Holds a lease until the stage returned by {@code body} completes. The result completes with the outcome of that
     * stage, after the lease has been released. Cancelling the result ends the wait, or cancels that stage. A fenced
     * lease fences the thread of {@code body} only until {@code body} returns.
     */
    <T extends @Nullable Object> CompletableFuture<T> callAsync(
            Resource resource, LockOptions options, Function<? super Lease, ? extends CompletionStage<T>> body);

    /** Like {@link #callAsync(Resource, LockOptions, Function)}, using the options from {@link #optionsFor}. */
    default <T extends @Nullable Object> CompletableFuture<T> callAsync(
            Resource resource, Function<? super Lease, ? extends CompletionStage<T>> body) {
        return callAsync(resource, optionsFor(resource), body);
    }

    /**
     * Obtains leases on all resources, or on none, within one deadline. The returned lease represents all of them; see
     * {@link Lease#byResource()}. Each resource is re-entered as with {@link #acquire}. An interrupt ends the wait.
     *
     * @throws LockNotAcquiredException if one resource was not acquired; the others are released
     * @throws LeaseLostException if a lease was lost during the wait for a later one; the others are released
     */
    default Lease acquireAll(LockSet locks) throws InterruptedException {
        return BlockingGroupAcquisition.acquire(locks, new SystemTimeSource(), this::acquire);
    }

    /** Like {@link #acquireAll(LockSet)}, using the options from {@link #optionsFor} for each resource. */
    default Lease acquireAll(Collection<Resource> resources) throws InterruptedException {
        return acquireAll(LockSet.of(resources, this::optionsFor));
    }

    /**
     * Like {@link #acquireAll(LockSet)}, but without blocking and without re-entry. Cancelling the future ends the
     * wait, and releases the leases.
     */
    default CompletableFuture<Lease> acquireAllAsync(LockSet locks) {
        return acquireAllAsync(locks, Map.of());
    }

    /**
     * Like {@link #acquireAllAsync(LockSet)}, for asynchronous work that already holds locks.
     *
     * @param held the leases already held, such as {@link Lease#byResource()} of the outer work; these resources are
     *     re-entered unless their lease has been released
     */
    default CompletableFuture<Lease> acquireAllAsync(LockSet locks, Map<Resource, Lease> held) {
        return new AsyncGroupAcquisition(locks, held, new SystemTimeSource(), this::acquireAsync).start();
    }

    /** Like {@link #call}, under the lease returned by {@link #acquireAll(LockSet)}. */
    default <T extends @Nullable Object, X extends Exception> T callAll(LockSet locks, LockedBody<T, X> body)
            throws InterruptedException, X {
        Lease lease = acquireAll(locks);
        try (var _ = lease.enter()) {
            return body.run(lease);
        } finally {
            lease.closeAndWait();
        }
    }

    /** Like {@link #callAll(LockSet, LockedBody)}, using the options from {@link #optionsFor} for each resource. */
    default <T extends @Nullable Object, X extends Exception> T callAll(
            Collection<Resource> resources, LockedBody<T, X> body) throws InterruptedException, X {
        return callAll(LockSet.of(resources, this::optionsFor), body);
    }

    /** Like {@link #callAll}, but returns no result. */
    @SuppressWarnings("NullAway") // it does not see that the type argument is nullable
    default <X extends Exception> void runAll(LockSet locks, LockedRun<X> body) throws InterruptedException, X {
        this.<@Nullable Void, X>callAll(locks, lease -> {
            body.run(lease);
            return null;
        });
    }

    /** Like {@link #callAll}, using the options from {@link #optionsFor} for each resource and returning no result. */
    default <X extends Exception> void runAll(Collection<Resource> resources, LockedRun<X> body)
            throws InterruptedException, X {
        runAll(LockSet.of(resources, this::optionsFor), body);
    }

    /** Like {@link #callAsync}, under the lease returned by {@link #acquireAllAsync(LockSet)}. */
    default <T extends @Nullable Object> CompletableFuture<T> callAllAsync(
            LockSet locks, Function<? super Lease, ? extends CompletionStage<T>> body) {
        return AsyncCall.run(acquireAllAsync(locks), body);
    }

    /**
     * {@return the lease of the calling thread's innermost frame} If that call has locked several resources, the lease
     * represents all of them.
     */
    Optional<Lease> current();

    /**
     * Throws {@link LeaseLostException} if the calling thread runs in the frame of a lost lease. Leases that were
     * released early are ignored.
     */
    void ensureHeld();

    /**
     * Returns the options that apply when none are given: the options configured for the resource's name, or the
     * defaults.
     */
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

    /**
     * {@return the holder of a resource in this instance, followed by its waiters in order, up to the given number of
     * entries}
     */
    default List<Acquisition> acquisitions(Resource resource, int limit) {
        return List.of();
    }

    /**
     * Forcibly releases a lease of this instance before its {@linkplain LockOptions#maximumHold() maximum hold} ends.
     * Waiters are then served. The holder is notified as for any other loss, and its work continues unless its lock
     * options request an interrupt. Its writes are rejected only if the resource checks fencing tokens and a
     * {@link Fence} has shut out its token. Returns empty if this instance holds no lease on the resource.
     */
    Optional<LeaseLoss> revoke(Resource resource);

    /**
     * Returns a future that completes when this instance holds no lock, waits for none, and has reported all releases
     * to the store. New acquisitions are still accepted.
     */
    default CompletableFuture<@Nullable Void> whenIdle() {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Rejects new acquisitions and all current waiters. Held leases continue to be renewed. The returned future
     * completes when the last one is released.
     */
    CompletableFuture<@Nullable Void> shutDown();

    /**
     * Shuts down without waiting, and stops renewal. Leases that are still held are left to expire, unless a thread has
     * called {@link System#exit} in their frame. Idempotent.
     */
    @Override
    void close();
}
