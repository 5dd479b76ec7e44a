package io.coordination.operation;

import io.coordination.Transactions;

/**
 * Carries the context of a thread that submits an operation (a trace, a logging context, the user) to where the code of
 * the operation runs.
 *
 * <p>Threads: {@link #of} is called on the thread that gives the operation; {@link Surrounding#enter} and its scope on
 * the one that runs code of it. Blocking: must not. Failure: what they throw is logged, and the operation runs without.
 */
@FunctionalInterface
public interface OperationSurroundings {

    /** {@return the context of the calling thread} */
    Surrounding of(String id, Operation<?> operation);

    /** The context of one operation. */
    interface Surrounding {

        /** No context. */
        Surrounding NONE = () -> Scope.NONE;

        /** Puts it in place on the calling thread, around an attempt or a rollback, until the scope is closed. */
        Scope enter();

        /**
         * {@return the transactions in which the body may run} An operation that runs in one has its key until that has
         * ended, and is undone afterwards.
         */
        default Transactions transactions() {
            return Transactions.NONE;
        }

        /** The operation is over. */
        default void ended(OperationReport report) {}
    }

    /** Keeps the context in place until it is closed. */
    @FunctionalInterface
    interface Scope extends AutoCloseable {

        /** Does nothing. */
        Scope NONE = () -> {};

        /** Puts back what was there before, on the same thread. */
        @Override
        void close();
    }
}
