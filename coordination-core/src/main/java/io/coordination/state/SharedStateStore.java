package io.coordination.state;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores states that several instances modify. The store alone decides which change wins.
 *
 * <p>Implementations are thread-safe, and block until the store responds. Any failure is thrown as an exception, in
 * which case the write may still have taken effect. The age of a pending change is measured by the store's clock.
 */
public interface SharedStateStore {

    /**
     * Returns the stored state for the given machine and key, or null if there is none. Throws an exception if the
     * store does not respond.
     */
    @Nullable
    StoredState load(String machine, String key) throws Exception;

    /**
     * Atomically writes {@code next} and returns whether it was written. The write succeeds if the stored stamp (a
     * value unique to each write) equals the expected stamp, which is empty if nothing is stored, and the stored token
     * is not larger than the token of {@code next}. A token of 0 is always accepted and does not replace a larger
     * token. Throws an exception if the store does not respond.
     */
    boolean replace(String machine, String key, String expected, StoredState next) throws Exception;

    /**
     * Atomically deletes the state and its token if it has the expected stamp, and returns whether it did. Throws an
     * exception if the store does not respond. The default implementation does not support removal.
     */
    default boolean remove(String machine, String key, String expected) throws Exception {
        throw new UnsupportedOperationException(
                getClass().getName() + " cannot remove states. Implement SharedStateStore.remove.");
    }

    /**
     * Whether the calling thread's writes are part of a transaction that the caller commits or rolls back. A call that
     * fails in such a transaction is not retried, and its exception is thrown to the caller.
     */
    default boolean isInTransaction() {
        return false;
    }

    /**
     * Reports, exactly once, whether the calling thread's latest write was committed: after the caller's transaction,
     * or immediately if there is none.
     */
    default void afterTransaction(Consumer<Boolean> callback) {
        callback.accept(true);
    }

    /**
     * Returns a store for the same states whose writes survive a rollback of the caller's transaction, or this store if
     * all its writes already do.
     */
    default SharedStateStore outsideOfTransactions() {
        return this;
    }
}
