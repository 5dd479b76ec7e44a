package io.coordination.durable;

import io.coordination.Internal;
import io.coordination.causal.Inbox;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.IntConsumer;

/**
 * The pending work of listeners that run once per application. A delivery is a row that records the key of a message
 * that a listener has yet to handle. A lease on the key identifies the instance that is working on it. A message counts
 * as handled by the instance that deletes its delivery in the listener's transaction.
 *
 * <p>Thread-safe. Calls may block. Failures are reported as described in {@link TopicLog}.
 *
 * @hidden
 */
@Internal
public interface Deliveries {

    /** {@return the string under which a listener's key is stored} Does not block. */
    String toStorageKey(ListenerName listener, String key);

    /**
     * Runs the callback in one transaction, which may be retried. The transactions of one listener run sequentially.
     */
    <T> T runExclusively(ListenerName listener, Function<KeyTransaction, T> callback);

    /**
     * Calls {@link TopicLog#assignPositions} and then {@link #runExclusively}. They are separate transactions, but may
     * share a round trip.
     *
     * @param onAssigned receives the number of messages as soon as their positions are committed. Must not block
     */
    default <T> T assignPositionsAndRunExclusively(
            TopicLog log,
            ListenerName listener,
            int maximum,
            IntConsumer onAssigned,
            Function<KeyTransaction, T> callback) {
        onAssigned.accept(log.assignPositions(listener.topic(), maximum));
        return runExclusively(listener, callback);
    }

    /**
     * Handles a message and deletes its delivery in one transaction.
     *
     * @param timeout the listener's timeout. The call fails if the database connection does not respond for much longer
     *     than this, because an interrupt cannot end that wait
     * @return false if the delivery no longer existed, in which case the transaction is rolled back
     * @throws Exception if the transaction was not committed, or may not have been
     */
    boolean handle(ListenerName listener, long position, Duration timeout, Inbox.Handling handling) throws Exception;

    /** Like the variant with a position, but also returns false if that position belongs to another message by now, as after a failover. */
    default boolean handle(ListenerName listener, LogEntry entry, Duration timeout, Inbox.Handling handling)
            throws Exception {
        return handle(listener, entry.position(), timeout, handling);
    }

    /** Deletes the deliveries up to a position, and the keys that have no deliveries left. */
    void clear(ListenerName listener, long upTo);

    /** {@return whether the delivery at this position exists; true if the store cannot tell} */
    default boolean isPending(ListenerName listener, long position) {
        return true;
    }
}
