package io.coordination.durable;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * Records which listeners a topic has, and how far each has come. A cursor is identified by its topic, listener and node, and those of
 * the topic itself by their kind. Its position never falls.
 *
 * <p>Threads: any. Blocking: may. Failure: as in {@link TopicLog}.
 */
public interface Cursors {

    /** {@return the progress of all topics, read at one moment} Before that it sends the heartbeat of these listeners of a node. */
    List<TopicProgress> look(String node, Collection<ListenerName> listeners);

    /**
     * Changes the cursors of a topic, which it creates if necessary. Changes of one topic run one after another.
     *
     * @param decision may be called several times
     * @return the changes that were made
     */
    Changes change(String topic, Function<TopicProgress, Changes> decision);

    record Changes(List<Cursor> put, List<Cursor> delete) {

        static final Changes NONE = new Changes(List.of(), List.of());
    }

    /** Raises the cursor of a listener on a node, and that of the listener name. */
    void advance(ListenerName listener, String node, long position);

    /** {@return how many deliveries a listener has, and when the message at a position was committed} */
    Waiting deliveries(Cursor listener, long position);

    /** {@return how many messages of a topic have no position, and when the first of them was committed} */
    Waiting unsequenced(String topic);

    /** @param oldest 0 if there is no such message */
    record Waiting(long messages, long oldest) {}
}
