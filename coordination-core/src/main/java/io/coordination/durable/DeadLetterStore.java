package io.coordination.durable;

import io.coordination.causal.MessageId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Stores the dead letters of durable topics. A letter is hidden while its redelivery is in the log.
 *
 * <p>Thread-safe. Calls may block. Failures are reported as described in {@link TopicLog}.
 */
public interface DeadLetterStore {

    /** Stores a letter, unless a letter with the same id exists. */
    void put(StoredDeadLetter letter);

    /** {@return whether the delivery existed} Replaces the delivery with the letter only if it did. */
    boolean replaceDelivery(long position, StoredDeadLetter letter);

    /** {@return the oldest letters that match} */
    List<StoredDeadLetter> find(Filter filter, int maximum);

    /** Criteria for finding letters. A {@code null} component matches all letters. */
    record Filter(
            @Nullable String id,
            @Nullable String listener,
            @Nullable MessageId message) {}

    /** {@return the number of letters of each listener} */
    Map<ListenerName, Long> counts();

    /**
     * Adds the redelivery of a letter to the log. The letter remains until it is deleted, so it becomes visible again
     * if no instance handles the redelivery.
     *
     * @param node the node id of the receiver; empty for any instance
     * @return the key of the message in the log, or {@code null} if it is already there
     */
    @Nullable
    String copyToLog(StoredDeadLetter letter, String node);

    /**
     * {@return the key of the message in the log, or {@code null} if the letter no longer exists} Replaces a letter
     * with its redelivery.
     */
    @Nullable
    String moveToLog(StoredDeadLetter letter);

    /** {@return whether the letter existed} */
    boolean delete(String id);
}
