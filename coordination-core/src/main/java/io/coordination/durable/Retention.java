package io.coordination.durable;

import io.coordination.durable.Cursor.Kind;
import io.coordination.durable.Cursors.Changes;
import io.coordination.runtime.LogText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides where listeners start in the log of a topic, and which messages may be deleted. All methods are pure
 * functions.
 */
final class Retention {

    private Retention() {}

    /** A listener of this instance. */
    record Registration(String listener, boolean isOncePerApplication) {}

    /**
     * Registers the listeners of an instance. The first listeners of a topic receive the retained messages, and later
     * listeners only new messages. A new instance starts with the first message that no instance has handled.
     *
     * @return two cursors per listener, in listener order: the cursor of the listener name, then the cursor of the
     *     instance. They are followed by the cursor that says that the instance obeys pauses
     */
    static Changes register(TopicProgress progress, String node, List<Registration> listeners) {
        long newListenerPosition = progress.listeners().isEmpty() ? progress.start() : progress.head();
        List<Cursor> cursorsToStore = new ArrayList<>();
        for (Registration registration : listeners) {
            String name = registration.listener();
            long position = progress.find(name, "").map(Cursor::position).orElse(newListenerPosition);
            Kind listenerKind = registration.isOncePerApplication() ? Kind.ONCE : Kind.EACH;
            Kind instanceKind = registration.isOncePerApplication() ? Kind.WORKER : Kind.READER;
            Cursor listener = new Cursor(listenerKind, progress.topic(), name, "", position, progress.now());
            long instancePosition = progress.find(name, node)
                    .filter(instance -> instance.kind() == Kind.READER)
                    .map(Cursor::position)
                    .orElse(progress.handledPosition(listener));
            cursorsToStore.add(listener);
            cursorsToStore.add(
                    new Cursor(instanceKind, progress.topic(), name, node, instancePosition, progress.now()));
        }
        if (!listeners.isEmpty()) {
            cursorsToStore.add(new Cursor(Kind.PAUSABLE, progress.topic(), "", node, 0, progress.now()));
        }
        return new Changes(cursorsToStore, List.of());
    }

    /**
     * Removes the cursors of an instance that is stopping.
     *
     * @param listenersToKeep the listeners whose cursors are kept, as if the instance had been killed
     */
    static Changes leave(TopicProgress progress, String node, Set<String> listenersToKeep) {
        long timedOutAt = progress.now() - TopicProgress.HEARTBEAT_TIMEOUT_MICROS;
        Map<Boolean, List<Cursor>> nodeCursors = progress.cursors().stream()
                .filter(cursor -> cursor.hasHeartbeat() && cursor.node().equals(node))
                .map(cursor -> new Cursor(
                        cursor.kind(), cursor.topic(), cursor.listener(), node, cursor.position(), timedOutAt))
                .collect(Collectors.partitioningBy(cursor -> listenersToKeep.contains(cursor.listener())));
        return new Changes(nodeCursors.getOrDefault(true, List.of()), nodeCursors.getOrDefault(false, List.of()));
    }

    /**
     * Advances the start position of the log past the messages that all listeners and instances have handled.
     *
     * @param evictionTimeout the microseconds after which an instance without a heartbeat is evicted
     * @param expiredUpTo the position up to which messages may be deleted even though the topic has no listener
     */
    static Changes cleanUp(TopicProgress progress, long evictionTimeout, long expiredUpTo) {
        List<Cursor> evicted = new ArrayList<>();
        long handledUpTo = progress.listeners().isEmpty() ? Math.min(expiredUpTo, progress.head()) : progress.head();
        for (Cursor cursor : progress.cursors()) {
            if (cursor.isListener()) {
                handledUpTo = Math.min(handledUpTo, progress.handledPosition(cursor));
            } else if (cursor.hasHeartbeat()
                    && progress.now() - cursor.seenAt() - TopicProgress.HEARTBEAT_TIMEOUT_MICROS > evictionTimeout) {
                evicted.add(cursor);
            } else if (cursor.kind() == Kind.READER) {
                handledUpTo = Math.min(handledUpTo, cursor.position());
            }
        }
        Cursor newStart = progress.cursor(Kind.START).withPosition(handledUpTo);
        return new Changes(handledUpTo > progress.start() ? List.of(newStart) : List.of(), evicted);
    }

    /** Removes a listener. If it was the last one, its backlog is not kept for a future listener. */
    static Changes retire(TopicProgress progress, String listener) {
        requireStopped(progress, listener);
        List<Cursor> cursorsToDelete = progress.cursors().stream()
                .filter(cursor -> (cursor.isListener() || cursor.isInstance() || cursor.kind() == Kind.PAUSE)
                        && cursor.listener().equals(listener))
                .toList();
        boolean isLast = !cursorsToDelete.isEmpty() && cursorsToDelete.containsAll(progress.listeners());
        return new Changes(
                isLast ? List.of(progress.cursor(Kind.START).withPosition(progress.head())) : List.of(),
                cursorsToDelete);
    }

    static void requireStopped(TopicProgress progress, String listener) {
        List<String> nodes = progress.findRunningNodes(listener);
        if (!nodes.isEmpty()) {
            throw new IllegalStateException("The listener \"" + listener + "\" of the topic \"" + progress.topic()
                    + "\" cannot be retired, because it is running on " + LogText.of(nodes.toString())
                    + ". Remove it from the application first.");
        }
    }
}
