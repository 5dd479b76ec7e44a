package io.coordination.durable;

import io.coordination.causal.MessageId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the dead letters of durable topics. A letter is hidden while the log has its redelivery.
 *
 * <p>Threads: any. Blocking: may. Failure: as in {@link TopicLog}.
 */
public interface DeadLetterStore {

    /** Stores a letter, unless one has its id. */
    void put(StoredDeadLetter letter);

    /** {@return whether the delivery existed} Only then is it replaced by the letter. */
    boolean replaceDelivery(long position, StoredDeadLetter letter);

    /** {@return the oldest letters that match} */
    List<StoredDeadLetter> find(Filter filter, int maximum);

    /** A value that is null matches all letters. */
    record Filter(
            @Nullable String id,
            @Nullable String listener,
            @Nullable MessageId message) {}

    /** {@return the number of letters of each listener} */
    Map<ListenerName, Long> counts();

    /**
     * Adds the redelivery of a letter to the log. The letter stays until it is deleted, so it shows again if no instance takes it.
     *
     * @param node empty for any instance
     * @return the key of the message in the log; null if it is there already
     */
    @Nullable
    String copyToLog(StoredDeadLetter letter, String node);

    /** {@return the key of the message in the log; null if the letter is gone} Replaces a letter by its redelivery. */
    @Nullable
    String moveToLog(StoredDeadLetter letter);

    /** {@return whether the letter existed} */
    boolean delete(String id);
}
