package io.coordination.durable;

import io.coordination.durable.Cursor.Kind;
import io.coordination.durable.Cursors.Changes;
import io.coordination.runtime.LogText;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Stores and removes the pauses of listeners. Thread-safe. */
record ListenerPauses(LocalTopics topics) {

    private static final int MAX_USER_LENGTH = 128;

    /** Returns whether an instance is running that may not know of the pause yet. */
    boolean pause(String listener, String by) {
        String user = LogText.of(by)
                .codePoints()
                .limit(MAX_USER_LENGTH)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
        AtomicBoolean isRunning = new AtomicBoolean();
        for (TopicProgress snapshot : findTopics(listener)) {
            topics.context.store().cursors().change(snapshot.topic(), progress -> {
                isRunning.compareAndSet(
                        false, !progress.findRunningInstances(listener).isEmpty());
                Cursor pause = new Cursor(Kind.PAUSE, progress.topic(), listener, user, 0, progress.now());
                boolean isPaused = progress.findPauseCursor(listener).isPresent();
                return isPaused ? Changes.NONE : new Changes(List.of(pause), List.of());
            });
        }
        return isRunning.get();
    }

    void resume(String listener) {
        for (TopicProgress snapshot : findTopics(listener)) {
            topics.context.store().cursors().change(snapshot.topic(), progress -> {
                List<Cursor> pause = progress.findPauseCursor(listener).stream().toList();
                return new Changes(List.of(), pause);
            });
        }
    }

    private List<TopicProgress> findTopics(String listener) {
        List<TopicProgress> found = topics.queryProgress().stream()
                .filter(progress -> progress.hasListener(listener))
                .toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException("No durable topic has a listener \"" + LogText.of(listener)
                    + "\". Use a name that DurableListeners.backlogs() returns.");
        }
        return found;
    }
}
