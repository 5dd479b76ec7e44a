package io.coordination.operation;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Runs operations either one at a time or up to the configured concurrency, but never two with the same key
 * at the same time. Operations run in order of priority, and in submission order within one priority.
 *
 * <pre>{@code
 * try (var operations = AtomicOperationExecutor.create()) {
 *     Receipt receipt = operations.execute(Operation.of("charge", context -> payments.charge(order, paymentId))
 *             .withRollback(context -> payments.refund(paymentId)));
 * }
 * }</pre>
 *
 * <p>All methods may be called from any thread, including virtual threads. When called from an operation of the same
 * executor, {@link #execute} and {@link #start} run in that operation's execution slot, like
 * {@link OperationContext#execute}, whereas {@link #submit} queues an operation that needs its own slot. Operations are
 * kept in memory and are lost when the process exits.
 */
public interface AtomicOperationExecutor extends AutoCloseable {

    /** {@return an executor that runs one operation at a time, with a queue of 1,024} */
    static AtomicOperationExecutor create() {
        return new OperationExecutorBuilder().build();
    }

    /**
     * Waits for an execution slot, runs the body on the calling thread, and returns its result. A body that ignores its
     * timeout therefore delays the caller.
     *
     * @throws OperationRejectedException if the operation is rejected
     * @throws OperationTimeoutException if the operation did not start in time, or its body took too long
     * @throws OperationFailedException wrapping a checked exception of the body; unchecked exceptions are thrown as
     *     they are
     * @throws InterruptedException if the calling thread was interrupted while waiting for a slot, in which case the
     *     body did not run
     */
    <T extends @Nullable Object> T execute(Operation<T> operation) throws InterruptedException;

    /**
     * Waits for an execution slot and runs the body on the calling thread, either to completion or, if it is
     * asynchronous, until it returns its stage. The result is available from the handle.
     *
     * @throws OperationRejectedException if the operation is rejected
     * @throws InterruptedException if the calling thread was interrupted while waiting for a slot, in which case the
     *     body did not run
     */
    <T extends @Nullable Object> OperationHandle<T> start(Operation<T> operation) throws InterruptedException;

    /**
     * Queues an operation and returns immediately. Its body runs on a thread of the executor.
     *
     * @throws OperationRejectedException if the operation is rejected
     */
    <T extends @Nullable Object> OperationHandle<T> submit(Operation<T> operation);

    /**
     * Queues either all of the given operations or none. They may depend on each other, in any order.
     *
     * @return their handles, in the same order
     * @throws OperationRejectedException if any operation is rejected
     */
    List<OperationHandle<?>> submitAll(List<? extends Operation<?>> operations);

    /** {@return the innermost operation whose body or rollback is running on the calling thread} */
    Optional<OperationContext> current();

    /** {@return the unfinished operation with the given id, whether that id was assigned or generated} */
    Optional<OperationHandle<?>> find(String id);

    /**
     * {@return the unfinished operations that are running or waiting to run} Running operations come first, followed by
     * the others in the order in which they would run.
     */
    List<OperationStatus> operations();

    /** {@return the number of operations in each state} */
    OperationCounts counts();

    /**
     * Cancels all operations that have not started, and reports the reason to their callers. Returns the number of
     * cancelled operations.
     */
    int cancelQueued(String reason);

    /** {@return the default options for operations} */
    OperationOptions defaultOptions();

    /** {@return the configured options, with the changes that the operation makes to them} */
    default OperationOptions optionsFor(Operation<?> operation) {
        return operation.options(defaultOptions());
    }

    /**
     * Finishes the current operations like {@link #shutDown()}, but continues to accept new ones. The default
     * implementation, for custom executors, shuts the executor down.
     *
     * @return a future that completes when no operation is left
     */
    default CompletableFuture<@Nullable Void> finish() {
        return shutDown();
    }

    /**
     * Stops accepting operations, and returns a future that completes when the last one has finished. Running
     * operations continue. Queued operations are cancelled, unless they are critical or the executor is configured to
     * run them. An operation that is still running after the shutdown timeout is cancelled, and rolled back after its
     * body has returned. An operation that calls {@code System.exit} is neither awaited nor rolled back.
     */
    CompletableFuture<@Nullable Void> shutDown();

    /**
     * Shuts down immediately: cancels all operations, and completes the handles of those whose bodies do not return.
     * Those are not rolled back, and keep their leases until they return or the leases expire. Idempotent.
     */
    @Override
    void close();
}
