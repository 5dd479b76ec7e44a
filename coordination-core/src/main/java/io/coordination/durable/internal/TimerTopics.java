package io.coordination.durable.internal;

import io.coordination.causal.MessageId;
import io.coordination.causal.Outbox;
import io.coordination.causal.internal.DelayedPublisher;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The parts of durable topics that timers use. Thread-safe. */
public interface TimerTopics {

    /** A message that the firing of a timer has committed to the log. */
    record FiredMessage(Outbox.Row row, MessageId id, boolean hasOutboxRow, Duration lateness) {}

    /**
     * A snapshot of all topics. If two snapshots are equal and have no busy listener, no listener has run between them.
     *
     * @param busyListeners the running listeners that have unhandled messages
     * @param messageCount the sum of the last positions of the topics
     */
    record Activity(List<String> busyListeners, long messageCount) {}

    /** @throws IllegalStateException if no synchronizer uses these topics */
    DelayedPublisher publisher();

    /** Adds a durable topic whose listener has yet to subscribe. Must be called before the links open. */
    void addBeforeStart(String topic);

    /** Returns the durable topics of all instances. Blocks. */
    Set<String> queryNames();

    /** Blocks. */
    Activity queryActivity();

    /** Passes the messages to their listeners. Blocks while the broadcast is full. */
    void onFired(List<FiredMessage> messages);
}
