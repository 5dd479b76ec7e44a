package io.coordination.durable;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The registered listeners of durable topics in the whole application, and their dead letters. Every instance gives the same answers,
 * also one without listeners. If the tables are missing, the lists are empty.
 *
 * <p>Threads: any. Blocking: each method asks the database. Failure: exceptions of the database reach the caller.
 */
public interface DurableListeners {

    /** {@return one entry for each registered listener, and one for each topic that has none} Sorted by topic and listener. */
    List<ListenerBacklog> backlogs();

    /**
     * {@return the stored dead letters, the oldest first}
     *
     * @param listener null for those of all listeners
     * @param maximum from 1 to 1,000
     */
    List<StoredDeadLetter> deadLetters(@Nullable String listener, int maximum);

    /**
     * Queues a dead letter for its listener again, with new attempts. One instance handles it, now or when one with the listener starts.
     *
     * @param id as in {@link StoredDeadLetter#id}
     * @return false if there is no such dead letter
     * @throws IllegalStateException if its listener is retired
     */
    boolean redeliver(String id);

    /**
     * Deletes a dead letter.
     *
     * @return false if there is no such dead letter
     */
    boolean discard(String id);

    /**
     * Stops keeping messages for a listener, and deletes its backlog. Its dead letters stay.
     *
     * @return false if the topic has no such listener
     * @throws IllegalStateException if a running instance has the listener
     */
    boolean retire(String topic, String listener);
}
