package io.coordination.durable.internal;

import io.coordination.durable.DurableContext;
import io.coordination.durable.ListenerName;
import io.coordination.durable.LogEntry;
import io.coordination.runtime.SerialTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Reads the log of one topic once for all listeners that it follows, and wakes those that want a message. The cursors of
 * the others pass it later, and together. Each heartbeat corrects what the scanner remembers. Thread-safe.
 */
public final class TopicScanner {

    private static final int PAGE_SIZE = 256;

    /** A listener for which the scanner reads. */
    public interface Listener {

        ListenerName name();

        /** Returns the node id of the listener's cursor, which is empty if all instances share that cursor. */
        String node();

        /** Whether the listener must read the entry itself. Blocks. */
        boolean wants(LogEntry entry);

        /** Moves past an unwanted entry in memory, if the listener stands at the end of the gap before it. */
        default void pass(Gap gap, LogEntry entry) {}

        /** Whether the stored cursor may pass the gap. */
        default boolean canSave(Gap gap) {
            return true;
        }

        /** Lets the listener read to the end of the log. It need not read the gap. */
        void wakeAfter(Gap gap);
    }

    private final String topic;
    private final DurableContext context;
    private final Map<Listener, Gap> gaps = new ConcurrentHashMap<>();
    private final AtomicBoolean isSaveRequested = new AtomicBoolean();
    public final SerialTask task;

    public TopicScanner(String topic, DurableContext context, Executor executor) {
        this.topic = topic;
        this.context = context;
        this.task = new SerialTask(
                "The reader of the topic \"" + topic + "\"", this::scan, executor, context.time(), context.scheduler());
    }

    /** Reads for a listener. If its stored position lies outside its gap, the reading begins there again. */
    public void follow(Listener listener, long stored) {
        gaps.merge(listener, new Gap(stored, stored, null), (gap, empty) -> gap.includes(stored) ? gap : empty);
    }

    /** Stops reading for a listener. Returns whether it was followed. */
    public boolean release(Listener listener) {
        return gaps.remove(listener) != null;
    }

    public boolean follows(Listener listener) {
        return gaps.containsKey(listener);
    }

    public void requestScan() {
        if (!gaps.isEmpty()) {
            task.request();
        }
    }

    public void requestScanAndSave() {
        isSaveRequested.set(!gaps.isEmpty());
        requestScan();
    }

    private void scan() {
        List<Map.Entry<Listener, Gap>> followed = new ArrayList<>(gaps.entrySet());
        followed.sort(Comparator.comparingLong(entry -> entry.getValue().to()));
        List<LogEntry> page = null;
        for (Map.Entry<Listener, Gap> entry : followed) {
            long position = entry.getValue().to();
            // A listener that is far behind must not delay the others, so they get a page of their own
            if (page == null
                    || page.size() == PAGE_SIZE
                            && position >= page.get(PAGE_SIZE - 1).position()) {
                page = context.store().log().read(topic, Math.max(0, position - 1), PAGE_SIZE);
            }
            scan(entry.getKey(), entry.getValue(), page);
        }
        if (isSaveRequested.getAndSet(false)) {
            save();
        }
    }

    private void scan(Listener listener, Gap before, List<LogEntry> page) {
        Gap gap = before;
        for (LogEntry entry : page) {
            if (entry.position() < gap.to() || gap.endsAt(entry.position(), entry.key())) {
                continue;
            }
            // At another position than the next, messages were deleted, or replaced in a failover
            if (entry.position() != gap.to() + 1 || listener.wants(entry)) {
                if (page.size() == PAGE_SIZE) {
                    release(listener);
                } else {
                    gaps.replace(listener, before, Gap.after(page.get(page.size() - 1)));
                }
                listener.wakeAfter(gap);
                return;
            }
            listener.pass(gap, entry);
            gap = new Gap(gap.from(), entry.position(), entry.key());
        }
        gaps.replace(listener, before, gap);
        if (page.size() == PAGE_SIZE) {
            task.requestAfter(Duration.ZERO);
        }
    }

    /** Lets the stored cursors pass their gaps, with one statement for all that have the same gap. Blocks. */
    public void save() {
        Map<Gap, List<Listener>> listenersByGap = new HashMap<>();
        gaps.forEach((listener, gap) -> {
            if (gap.length() > 0 && listener.canSave(gap)) {
                listenersByGap.computeIfAbsent(gap, unused -> new ArrayList<>()).add(listener);
            } else if (gap.length() > 0) {
                listener.wakeAfter(gap);
            }
        });
        listenersByGap.forEach((gap, listeners) -> {
            context.store()
                    .cursors()
                    .pass(listeners.stream().collect(Collectors.toMap(Listener::name, Listener::node)), gap);
            listeners.forEach(listener -> gaps.computeIfPresent(
                    listener,
                    (key, latest) ->
                            latest.includes(gap.to()) ? new Gap(gap.to(), latest.to(), latest.lastKey()) : latest));
        });
    }
}
