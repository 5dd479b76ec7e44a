package io.coordination;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Abstraction over the transactions in which callers may run. Work that depends on the outcome of a transaction waits
 * for it to complete.
 */
@FunctionalInterface
public interface Transactions {

    /** An implementation for applications without transactions: no thread ever has one. */
    Transactions NONE = onCompletion -> null;

    /**
     * Registers a callback for the completion of the calling thread's transaction.
     *
     * @param onCompletion called once after completion, when the thread no longer has a transaction, with true if the
     *     transaction was or may have been committed. Callbacks run in reverse order of registration
     * @return a handle that cancels the callback, or {@code null} if the thread has no transaction, in which case the
     *     callback never runs
     */
    @Nullable
    Runnable join(Consumer<Boolean> onCompletion);

    /**
     * Registers a callback that reports whether the current work of the calling thread's transaction was committed.
     * Callbacks run after completion, in order of registration.
     *
     * @param onOutcome called once; receives false if the work was rolled back or the outcome is unknown
     * @return a handle that cancels the callback, or {@code null} if the thread has no transaction, in which case the
     *     callback never runs
     */
    @Nullable
    default Runnable afterCompletion(Consumer<Boolean> onOutcome) {
        return join(onOutcome);
    }

    /** {@return whether the calling thread has a transaction, or false if that is unknown} */
    default boolean isActive() {
        return false;
    }

    /**
     * Returns whether a new transaction can begin while the completed one still holds its connection. Called from
     * within a callback. If it returns false, the caller begins the transaction on another thread.
     *
     * @return whether a spare connection is available, or true if that is unknown
     */
    default boolean hasRoom() {
        return true;
    }

    /**
     * Detaches the calling thread from a completed transaction whose callbacks are still running. A write in such a
     * transaction could be lost.
     *
     * @return an action that reattaches the thread
     */
    default Runnable leaveEnded() {
        return () -> {};
    }
}
