package io.coordination.durable.internal;

import io.coordination.durable.DurableContext;
import io.coordination.durable.ListenerName;
import io.coordination.durable.LogEntry;
import io.coordination.runtime.SerialTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/** Reads the log of one topic, and saves cursors, for all its listeners on this instance together. Thread-safe. */
public final class TopicScanner {

    public static final int PAGE_SIZE = 256;

    /** A listener for which the scanner works. */
    public interface Listener {

        ListenerName name();

        /** Returns the node id of the listener's cursor, which is empty if all instances share that cursor. */
        String node();

        /** Returns the gap after which the listener needs a page, if it needs one now. */
        Optional<Gap> findEnd();

        /** Takes a page that begins no later than the end of the gap, unless messages were deleted. May block. */
        void onPage(Gap end, List<LogEntry> page);

        /** Returns the gap that the stored cursor may pass. If saving it fails, a heartbeat notices. May block. */
        Optional<Gap> takeUnsaved();
    }

    public final SerialTask task;

    private final String topic;
    private final DurableContext context;
    private final Set<Listener> toRead = Collections.synchronizedSet(new LinkedHashSet<>());
    private final Set<Listener> toSave = Collections.synchronizedSet(new LinkedHashSet<>());

    public TopicScanner(String topic, DurableContext context, Executor executor) {
        this.topic = topic;
        this.context = context;
        this.task = new SerialTask(
                "The reader of the topic \"" + topic + "\"", this::run, executor, context.time(), context.scheduler());
    }

    /** Requests a page for some listeners, which waits until they need one, and the saving of some cursors. */
    public void request(List<? extends Listener> read, List<? extends Listener> save) {
        toRead.addAll(read);
        toSave.addAll(save);
        if (!read.isEmpty() || !save.isEmpty()) {
            task.request();
        }
    }

    private void run() {
        List<Map.Entry<Listener, Gap>> ends = new ArrayList<>();
        toRead.removeIf(listener -> listener.findEnd()
                .map(end -> ends.add(Map.entry(listener, end)))
                .isPresent());
        ends.sort(Comparator.comparingLong(entry -> entry.getValue().to()));
        List<LogEntry> page = null;
        for (Map.Entry<Listener, Gap> end : ends) {
            long position = end.getValue().to();
            // A listener that is far behind must not delay the others, so they get a page of their own
            if (page == null
                    || page.size() == PAGE_SIZE
                            && position >= page.get(PAGE_SIZE - 1).position()) {
                // Includes the message at the position, because a failover may have replaced it
                page = context.store().log().read(topic, Math.max(0, position - 1), PAGE_SIZE);
            }
            if (page.size() == PAGE_SIZE) {
                toRead.add(end.getKey());
                task.requestAfter(Duration.ZERO);
            }
            end.getKey().onPage(end.getValue(), page);
        }
        save(List.copyOf(toSave));
    }

    /** Saves cursors, with one statement for all that move to the same message. Blocks. */
    public void save(List<? extends Listener> listeners) {
        listeners.forEach(toSave::remove);
        listeners.stream()
                .flatMap(each -> each.takeUnsaved().map(gap -> new UnsavedGap(each.name(), each.node(), gap)).stream())
                .collect(Collectors.groupingBy(unsaved -> unsaved.gap().end()))
                .values()
                .forEach(context.store().cursors()::pass);
    }
}
