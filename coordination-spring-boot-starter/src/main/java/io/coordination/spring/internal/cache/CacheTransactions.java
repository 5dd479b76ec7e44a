package io.coordination.spring.internal.cache;

import io.coordination.cache.internal.CacheChanges;
import io.coordination.cache.internal.UnitOfWork;
import org.jspecify.annotations.Nullable;

/** Gives caches access to the transactions of the calling thread. The defaults apply without spring-tx. */
interface CacheTransactions {

    /** Counts the read-write transactions that have ended without a confirmed commit. */
    record Failures(int uncommitted, int unknown) {
        static final Failures NONE = new Failures(0, 0);

        Failures plus(UnitOfWork.Outcome outcome) {
            return new Failures(uncommitted + 1, outcome == UnitOfWork.Outcome.UNKNOWN ? unknown + 1 : unknown);
        }
    }

    /** Returns a logical time from before all the data that the thread can read now. */
    long readTime();

    default @Nullable UnitOfWork current() {
        return null;
    }

    /** Like {@link #current}. From now on, the transaction cannot appear to commit after the database has rolled it back. */
    default @Nullable UnitOfWork join() {
        return null;
    }

    /** Does the same for each transaction that the thread begins, until it runs the result. */
    default Runnable joinNewTransactions() {
        return () -> {};
    }

    default boolean mayHoldConnection() {
        return false;
    }

    default Failures failures() {
        return Failures.NONE;
    }

    /** Reports changes whose caller may be in a reactive transaction, which is not bound to its thread. */
    default void onChangeWithoutTransaction(CacheChanges changes) {}

    /** Observes the bean if it is a transaction manager. */
    default void observe(Object bean) {}
}
