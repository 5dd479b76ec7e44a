package io.coordination.operation;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Runs operations in turns: one at a time, or as many at a time as it is built for and one at a time for each key. The most
 * urgent comes first, those of one priority in the order in which they were given.
 *
 * <pre>{@code
 * try (var operations = AtomicOperationExecutor.create()) {
 *     Receipt receipt = operations.execute(Operation.of("charge", context -> payments.charge(order))
 *             .withRollback(context -> payments.refund(order)));
 * }
 * }</pre>
 *
 * <p>Threads: every method may be called from any thread, virtual ones included. Within an operation of the same executor,
 * {@link #execute} and {@link #start} run within its turn, as {@link OperationContext#execute} does; {@link #submit} gives an
 * operation that has a turn of its own. An operation lives in memory and dies with the process.
 */
public interface AtomicOperationExecutor extends AutoCloseable {

    /** {@return an executor that runs one operation at a time, with a queue of 1,024} */
    static AtomicOperationExecutor create() {
        return new OperationExecutorBuilder().build();
    }

    /**
     * Waits for the turn, runs the body on the calling thread, and returns its result. So a body that ignores its
     * time-out delays the caller.
     *
     * @throws OperationRejectedException if it is not taken
     * @throws OperationTimeoutException if its turn did not come in time, or its body took too long
     * @throws OperationFailedException around a checked exception of the body; all others come as they are
     * @throws InterruptedException if the calling thread was interrupted before the turn came; the body never ran
     */
    <T extends @Nullable Object> T execute(Operation<T> operation) throws InterruptedException;

    /**
     * Waits for the turn and runs the body on the calling thread: to its end, or if it is asynchronous until it has
     * returned its stage. The handle tells the result.
     *
     * @throws OperationRejectedException if it is not taken
     * @throws InterruptedException if the calling thread was interrupted before the turn came; the body never ran
     */
    <T extends @Nullable Object> OperationHandle<T> start(Operation<T> operation) throws InterruptedException;

    /**
     * Queues an operation and returns at once. Its body runs on a thread of the executor.
     *
     * @throws OperationRejectedException if it is not taken
     */
    <T extends @Nullable Object> OperationHandle<T> submit(Operation<T> operation);

    /**
     * Queues all of these or none. They may depend on each other, in any order.
     *
     * @return their handles, in the same order
     * @throws OperationRejectedException if one is not taken
     */
    List<OperationHandle<?>> submitAll(List<? extends Operation<?>> operations);

    /** {@return the operation whose body or rollback the calling thread runs, the innermost one} */
    Optional<OperationContext> current();

    /** {@return the operation of this id, as it was given or as its handle says, if it is not over} */
    Optional<OperationHandle<?>> find(String id);

    /** {@return the operations that are not over, and have a turn or wait for one: running ones first, then in the order in which they would run} */
    List<OperationStatus> operations();

    /** {@return the numbers of operations by state} */
    OperationCounts counts();

    /** Cancels all whose turn has not come, and tells their callers the reason. Returns how many these were. */
    int cancelQueued(String reason);

    /** {@return the options of operations that set none} */
    OperationOptions defaultOptions();

    /**
     * Ends the operations that there are, as {@link #shutDown()} does, and goes on to take new ones. An executor of the
     * application that has no such method of its own is shut down.
     *
     * @return completes when none is left
     */
    default CompletableFuture<@Nullable Void> finish() {
        return shutDown();
    }

    /**
     * Takes no more operations and completes when the last one is over: those that run go on, queued ones are cancelled
     * except critical ones, or run if it was built so. An operation that still runs when the time for this is up is cancelled, and
     * undone after it has left.
     */
    CompletableFuture<@Nullable Void> shutDown();

    /** Shuts down at once: cancels all, and settles what does not leave. Idempotent. */
    @Override
    void close();
}
