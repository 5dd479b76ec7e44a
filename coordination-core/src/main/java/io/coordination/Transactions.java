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
     * @param ended called once, when the transaction has ended and the thread has none: with whether it was committed, or may have been. Of several the last one is told first
     * @return ends the wish to know; null if the thread has no transaction, and nobody is told
     */
    @Nullable
    Runnable join(Consumer<Boolean> ended);

    /**
     * Tells whether what the calling thread does now in its transaction stays: after the end, and in the order in which callers asked.
     *
     * @param committed called once, with false also if it is not known whether the transaction was committed
     * @return ends the wish to know; null if the thread has no transaction, and nobody is told
     */
    @Nullable
    default Runnable afterCompletion(Consumer<Boolean> committed) {
        return join(committed);
    }

    /**
     * Whether another transaction can begin before the ended one gives back what it has, such as a connection. Asked while somebody is told of the end. If not, whoever needs one waits on another
     * thread.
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
