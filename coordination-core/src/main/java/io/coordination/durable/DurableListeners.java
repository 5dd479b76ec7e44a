package io.coordination.durable;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Provides access to the registered listeners of durable topics across the whole application, and to their dead
 * letters. Every instance returns the same results, even an instance without listeners. If the tables are missing, the
 * lists are empty.
 *
 * <p>Thread-safe. Each method blocks while it queries the database. Database exceptions are propagated to the caller.
 */
public interface DurableListeners {

    /**
     * {@return one entry for each registered listener, and one for each topic that has no listener} Sorted by topic and
     * listener.
     */
    List<ListenerBacklog> backlogs();

    /**
     * {@return the stored dead letters, oldest first}
     *
     * @param listener the listener name, or {@code null} for all listeners
     * @param maximum the maximum number of dead letters, between 1 and 1,000
     */
    List<StoredDeadLetter> deadLetters(@Nullable String listener, int maximum);

    /**
     * Queues a dead letter for redelivery to its listener, with its attempts reset. One instance handles it, either now
     * or when an instance with that listener starts.
     *
     * @param id the {@link StoredDeadLetter#id} of the dead letter
     * @return false if there is no such dead letter
     * @throws IllegalStateException if its listener has been retired
     */
    boolean redeliver(String id);

    /**
     * Deletes a dead letter.
     *
     * @return false if there is no such dead letter
     */
    boolean discard(String id);

    /**
     * Retires a listener that has been removed from the application: stops retaining messages for it, and deletes its
     * backlog. Its dead letters remain.
     *
     * @return false if the topic has no such listener
     * @throws IllegalStateException if a running instance has the listener
     */
    boolean retire(String topic, String listener);

    /** Like {@link #pause(String, String)}, in the name of this instance. */
    default void pause(String listener) {
        throw new UnsupportedOperationException(getClass().getName() + " does not delegate pause.");
    }

    /**
     * Pauses a listener on all instances until it is resumed. Its messages wait in its backlog. Calls in progress
     * continue, and no call begins after this method has returned, which takes about 2 s. Pausing a paused listener
     * keeps the first pause.
     *
     * @param by who sets the pause, such as a user
     * @throws IllegalArgumentException if no durable topic has a listener with this name
     */
    default void pause(String listener, String by) {
        throw new UnsupportedOperationException(getClass().getName() + " does not delegate pause.");
    }

    /**
     * Ends the pause of a listener, if it has one. The instances continue with its backlog within about a second.
     *
     * @throws IllegalArgumentException if no durable topic has a listener with this name
     */
    default void resume(String listener) {
        throw new UnsupportedOperationException(getClass().getName() + " does not delegate resume.");
    }
}
