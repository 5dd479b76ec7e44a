package io.coordination.durable;

import io.coordination.Internal;
import io.coordination.durable.internal.UnsavedGap;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Records the listeners of a topic and the progress of each. A cursor is identified by its topic, listener and node id;
 * the cursors of the topic itself are identified by their kind, and a pause by its kind and listener. A cursor's
 * position never decreases.
 *
 * <p>Thread-safe. Calls may block. Failures are reported as described in {@link TopicLog}.
 *
 * @hidden
 */
@Internal
public interface Cursors {

    /**
     * {@return a consistent snapshot of the progress of all topics} First records a heartbeat for the given listeners
     * of an instance, and for its {@link Cursor.Kind#PAUSABLE PAUSABLE} cursors in their topics.
     */
    List<TopicProgress> queryProgress(String node, Collection<ListenerName> listeners);

    /** {@return a consistent snapshot of the progress of those of the given topics that exist} */
    default List<TopicProgress> queryProgress(List<String> topics) {
        return queryProgress("", List.of()).stream()
                .filter(progress -> topics.contains(progress.topic()))
                .toList();
    }

    /**
     * Changes the cursors of a topic, creating the topic if necessary. Changes to one topic run sequentially.
     *
     * @param changeFunction computes the changes; may be called several times
     * @return the changes that were made
     */
    Changes change(String topic, Function<TopicProgress, Changes> changeFunction);

    /** @hidden */
    record Changes(List<Cursor> put, List<Cursor> delete) {

        static final Changes NONE = new Changes(List.of(), List.of());
    }

    /** Advances the cursor of a listener on one instance, and the cursor of the listener as a whole. */
    void advance(ListenerName listener, String node, long position);

    /**
     * Like {@link #advance} for gaps that end with the same message, but moves only the cursors that lie in their gap.
     * A store should move none if that message is no longer at its position. This default does not check that.
     */
    default void pass(List<UnsavedGap> gaps) {
        gaps.forEach(unsaved -> change(
                unsaved.listener().topic(),
                progress -> new Changes(
                        Stream.of("", unsaved.node())
                                .flatMap(
                                        node -> progress.find(unsaved.listener().name(), node).stream())
                                .filter(cursor -> unsaved.gap().includes(cursor.position()))
                                .map(cursor -> cursor.withPosition(unsaved.gap().to()))
                                .toList(),
                        List.of())));
    }

    /** {@return the number of deliveries of a listener, and the commit time of the message at the given position} */
    Waiting deliveries(Cursor listener, long position);

    /**
     * {@return the number of a topic's messages that have no position yet, and the commit time of the first of them}
     */
    Waiting unsequenced(String topic);

    /**
     * {@return the number of messages that a listener has yet to handle, and the commit time of the oldest} A store
     * should count them in one snapshot, because they keep getting positions and deliveries. This default does not.
     *
     * @param progress an earlier snapshot, which tells where the oldest message is
     */
    default Waiting unhandled(TopicProgress progress, Cursor listener) {
        long first = progress.firstUnhandledPosition(listener);
        Waiting deliveries = deliveries(listener, first);
        Waiting unsequenced = unsequenced(listener.topic());
        return new Waiting(
                progress.head() - listener.position() + deliveries.messages() + unsequenced.messages(),
                first == 0 ? unsequenced.oldest() : deliveries.oldest());
    }

    /**
     * The number and age of waiting messages.
     *
     * @param oldest the commit time of the oldest message; 0 if there is none
     * @hidden
     */
    record Waiting(long messages, long oldest) {}
}
