package io.coordination.operation;

import io.coordination.lock.Lease;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Gives a body access to its operation.
 *
 * <p>All methods may be called from any thread while the body is running.
 */
public interface OperationContext {

    /** {@return the id of the operation} */
    String id();

    /** {@return the name, which identifies the kind of operation} */
    String name();

    /** {@return the attempt number, starting at 1} */
    int attempt();

    /**
     * {@return an id that this call and its rollback share} Pass it to a remote system as the key that identifies the
     * work. For a durable operation it is unique across all instances: a later call with the same {@link #id()} has a
     * different attempt id, and retries within one call have the same one. For other operations it equals
     * {@link #id()}.
     */
    default String attemptId() {
        return id();
    }

    /**
     * {@return whether the body should stop because it timed out, was cancelled or lost its lease} Once true, it
     * remains true.
     */
    boolean isCancelled();

    /** {@return the reason why the body should stop, or null if it should continue} */
    @Nullable
    Throwable cancellation();

    /**
     * Runs {@code action} once, on a thread of the executor, when the body should stop. If the operation is already
     * cancelled, the action runs immediately on the calling thread. Use this for work that an interrupt cannot stop,
     * for example to close a socket or cancel a statement.
     */
    void onCancel(Runnable action);

    /**
     * {@return the time remaining for the body, or empty if there is no limit} It is zero once the time has elapsed.
     */
    Optional<Duration> remaining();

    /** {@return the lease of this operation or of an enclosing one, or empty if there is none} */
    Optional<Lease> lease();

    /**
     * Makes this the {@linkplain AtomicOperationExecutor#current() current operation of the calling thread}. Intended
     * for each segment of an asynchronous body that moves between threads, such as a coroutine. Operations that the
     * thread starts in the meantime are nested in this one.
     *
     * @return an action that detaches the operation again; it must be run on the same thread
     */
    default Runnable attach() {
        return () -> {};
    }

    /**
     * Runs another operation in this operation's execution slot, without queueing it and subject to this operation's
     * time limit. If the nested operation succeeds and this one fails later, the nested operation is rolled back.
     * Equivalent to calling {@link AtomicOperationExecutor#execute} on the body's thread.
     *
     * @throws IllegalStateException if this body has already returned
     * @throws InterruptedException if the calling thread was interrupted while waiting
     */
    <T extends @Nullable Object> T execute(Operation<T> operation) throws InterruptedException;

    /**
     * Like {@link #execute}, but returns as soon as the body of an asynchronous operation has been started.
     *
     * @throws InterruptedException if the calling thread was interrupted while waiting
     */
    <T extends @Nullable Object> OperationHandle<T> start(Operation<T> operation) throws InterruptedException;
}
