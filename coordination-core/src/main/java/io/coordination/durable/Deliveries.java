package io.coordination.durable;

import io.coordination.causal.Inbox;
import java.time.Duration;
import java.util.function.Function;

/**
 * The work of listeners that run once for the application. A delivery says that a message is due, and which key it has. A lease on the
 * key says which instance works on it. Deleting the delivery, in the listener's transaction, decides who has handled it.
 *
 * <p>Threads: any. Blocking: may. Failure: as in {@link TopicLog}.
 */
public interface Deliveries {

    /** {@return the text under which a key of a listener is stored} Does not block. */
    String keyOf(ListenerName listener, String key);

    /** Runs steps in one transaction, perhaps several times. The transactions of one listener run one after another. */
    <T> T exclusively(ListenerName listener, Function<KeyTransaction, T> steps);

    /**
     * Handles a message and deletes its delivery, in one transaction.
     *
     * @param timeout of the listener. A connection that is silent for much longer fails, as an interrupt does not end that wait
     * @return false if the delivery was gone. The transaction is rolled back then
     * @throws Exception if the transaction was not committed, or may not have been
     */
    boolean handle(ListenerName listener, long position, Duration timeout, Inbox.Handling handling) throws Exception;

    /** Deletes the deliveries up to a position, and the keys that have none left. */
    void clear(ListenerName listener, long upTo);
}
