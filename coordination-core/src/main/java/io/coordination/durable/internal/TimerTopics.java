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

    /** @throws IllegalStateException if no synchronizer uses these topics */
    DelayedPublisher publisher();

    /** Adds a durable topic whose listener has yet to subscribe. Must be called before the links open. */
    void addBeforeStart(String topic);

    /** Returns the durable topics of all instances. Blocks. */
    Set<String> queryNames();

    /** Returns the running listeners that have unhandled messages, from one snapshot. Blocks. */
    List<String> queryBusyListeners();

    /** Passes the messages to their listeners. Blocks while the broadcast is full. */
    void onFired(List<FiredMessage> messages);
}
