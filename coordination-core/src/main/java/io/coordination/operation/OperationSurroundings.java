package io.coordination.operation;

import io.coordination.Transactions;

/**
 * A context propagator. Propagates the context of the submitting thread (such as a trace, a logging context or the
 * user) to the thread that runs the operation.
 *
 * <p>Threads: {@link #of} is called on the submitting thread; {@link Surrounding#enter} and its scope are called on the
 * thread that runs the operation's code. Implementations must not block. Exceptions are logged, and the operation then
 * runs without the context.
 *
 * <p>The starter applies beans of this type by their {@code @Order}: propagation (0), observation (100), MDC (200),
 * then transactions and others.
 */
@FunctionalInterface
public interface OperationSurroundings {

    /**
     * Captures the context of the calling thread for the given operation.
     *
     * @return the captured context
     */
    Surrounding of(String id, Operation<?> operation);

    /** The context that was captured for one operation. */
    interface Surrounding {

        /** An empty context. */
        Surrounding NONE = () -> Scope.NONE;

        /**
         * Applies the context to the calling thread for an attempt or a rollback, until the returned scope is closed.
         */
        Scope enter();

        /**
         * {@return the transactions in which the body may run} An operation that runs in a transaction keeps its key
         * until the transaction has ended, and is rolled back only after that.
         */
        default Transactions transactions() {
            return Transactions.NONE;
        }

        /** Called when the operation has finished. */
        default void ended(OperationReport report) {}
    }

    /** Keeps the context active until it is closed. */
    @FunctionalInterface
    interface Scope extends AutoCloseable {

        /** A scope that does nothing. */
        Scope NONE = () -> {};

        /** Restores the previous context. Called on the thread that opened the scope. */
        @Override
        void close();
    }
}
