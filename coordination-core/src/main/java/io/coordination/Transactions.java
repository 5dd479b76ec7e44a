package io.coordination;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The transactions in which callers may be. Work that depends on the end of a transaction waits for it. */
@FunctionalInterface
public interface Transactions {

    /** For an application without transactions: no thread is ever in one. */
    Transactions NONE = ended -> null;

    /**
     * Tells how the transaction of the calling thread ends.
     *
     * @param ended called once after the end, when the thread has no transaction; with true if it was committed, or may
     *     have been. The last callback runs first
     * @return cancels the callback; null if the thread has no transaction, and it will never run
     */
    @Nullable
    Runnable join(Consumer<Boolean> ended);

    /**
     * Tells whether the present work of the calling thread's transaction was committed. Callbacks run after the end, in
     * the order in which they were added.
     *
     * @param committed called once, with false also if the outcome is unknown
     * @return cancels the callback; null if the thread has no transaction, and it will never run
     */
    @Nullable
    default Runnable afterCompletion(Consumer<Boolean> committed) {
        return join(committed);
    }

    /**
     * Called within a callback: whether a new transaction can begin while the ended one still has its connection. If not,
     * the caller begins it on another thread.
     *
     * @return true if that is not known
     */
    default boolean hasRoom() {
        return true;
    }

    /**
     * Takes the calling thread out of a transaction that has ended while others are told of the end. A write in it may then be lost.
     *
     * @return puts the thread back
     */
    default Runnable leaveEnded() {
        return () -> {};
    }
}
