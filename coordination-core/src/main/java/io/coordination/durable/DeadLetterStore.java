package io.coordination.durable;

import io.coordination.Internal;
import io.coordination.causal.MessageId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Stores the dead letters of durable topics. A dead letter is hidden while its redelivery is in the log.
 *
 * <p>Thread-safe. Calls may block. Failures are reported as described in {@link TopicLog}.
 *
 * @hidden
 */
@Internal
public interface DeadLetterStore {

    /** Stores a dead letter, unless one with the same id exists. */
    void put(StoredDeadLetter letter);

    /**
     * Replaces a {@linkplain Deliveries delivery} with a dead letter. Does nothing if the delivery no longer exists.
     *
     * @return whether the delivery existed
     */
    boolean replaceDelivery(long position, StoredDeadLetter letter);

    /** Like the variant with a position, but also does nothing if that position belongs to another message by now, as after a failover. */
    default boolean replaceDelivery(LogEntry entry, StoredDeadLetter letter) {
        return replaceDelivery(entry.position(), letter);
    }

    /** {@return the oldest dead letters that match the filter} */
    List<StoredDeadLetter> find(Filter filter, int maximum);

    /**
     * {@return a page of all dead letters, ordered by their time and id}
     *
     * @param last the end of the previous page, or {@code null} for the first page
     */
    default List<StoredDeadLetter> listAfter(@Nullable StoredDeadLetter last, int maximum) {
        Comparator<StoredDeadLetter> order =
                Comparator.comparing(StoredDeadLetter::failedAt).thenComparing(StoredDeadLetter::id);
        return find(new Filter(null, null, null), Integer.MAX_VALUE).stream()
                .filter(letter -> last == null || order.compare(letter, last) > 0)
                .sorted(order)
                .limit(maximum)
                .toList();
    }

    /**
     * Criteria for finding dead letters. A {@code null} component matches any value.
     *
     * @hidden
     */
    record Filter(
            @Nullable String id,
            @Nullable String listener,
            @Nullable MessageId message) {}

    /** {@return the number of dead letters of each listener} */
    Map<ListenerName, Long> counts();

    /**
     * Adds the redelivery of a dead letter to the log. The dead letter remains until it is deleted, so it becomes
     * visible again if no instance handles the redelivery.
     *
     * @param node the node id of the receiver; empty for any instance
     * @return the key of the message in the log, or {@code null} if it is already there
     */
    @Nullable
    String copyToLog(StoredDeadLetter letter, String node);

    /**
     * Replaces a dead letter with its redelivery.
     *
     * @return the key of the message in the log, or {@code null} if the dead letter no longer exists
     */
    @Nullable
    String moveToLog(StoredDeadLetter letter);

    /**
     * Deletes a dead letter.
     *
     * @return whether it existed
     */
    boolean delete(String id);
}
