package io.coordination.operation;

import io.coordination.lock.Lease;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The view that a body has of its operation.
 *
 * <p>Threads: every method may be called from any thread while the body is inside.
 */
public interface OperationContext {

    /** {@return the id of the operation} */
    String id();

    /** {@return what kind of operation it is} */
    String name();

    /** {@return the number of the attempt, 1 for the first one} */
    int attempt();

    /**
     * {@return an id that this call and its rollback share} Pass it to a remote system as the key of the work. For a durable operation it is unique
     * among all instances: a later call with the same {@link #id()} has another one, and retries within one call have the same. For other
     * operations it is the {@link #id()}.
     */
    default String attemptId() {
        return id();
    }

    /** {@return whether the body is to end: its time is up, it was cancelled, or its lease is lost} Once true it stays true. */
    boolean isCancelled();

    /** {@return why the body is to end; null if it is not} */
    @Nullable
    Throwable cancellation();

    /**
     * Runs {@code action} once when the body is to end, on a thread of the executor; at once on the calling thread if it
     * is cancelled already. For what an interrupt does not reach: closing a socket, cancelling a statement.
     */
    void onCancel(Runnable action);

    /** {@return the time that the body has left; empty if it is not limited} Zero once it is over. */
    Optional<Duration> remaining();

    /** {@return the lease of the operation, or of the one within which it runs; empty if there is none} */
    Optional<Lease> lease();

    /**
     * Makes this the {@linkplain AtomicOperationExecutor#current() operation of the calling thread}, for each stretch of an asynchronous body that moves
     * between threads, such as a coroutine. Operations that the thread starts meanwhile are nested in this one.
     *
     * @return the action that undoes this, to be run on the same thread
     */
    default Runnable attach() {
        return () -> {};
    }

    /**
     * Runs another operation within this turn, without queueing; its time ends with this one's. If it succeeds and this
     * one fails later, it is rolled back then. As {@link AtomicOperationExecutor#execute} on the thread of the body.
     *
     * @throws IllegalStateException if this body has left
     * @throws InterruptedException if the calling thread was interrupted while waiting
     */
    <T extends @Nullable Object> T execute(Operation<T> operation) throws InterruptedException;

    /**
     * As {@link #execute}, and returns when the body of an asynchronous operation has been started.
     *
     * @throws InterruptedException if the calling thread was interrupted while waiting
     */
    <T extends @Nullable Object> OperationHandle<T> start(Operation<T> operation) throws InterruptedException;
}
