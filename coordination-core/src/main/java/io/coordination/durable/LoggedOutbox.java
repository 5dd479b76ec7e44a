package io.coordination.durable;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.causal.Outbox;
import io.coordination.channel.Body;
import io.coordination.durable.TopicLog.AddedMessage;
import io.coordination.work.internal.Headers;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An outbox that also writes its messages to the log, if the log tables exist. */
final class LoggedOutbox implements Outbox {

    private final Outbox outbox;
    private final LocalTopics topics;
    private final TopicLog log;

    /** The message that the calling thread has just published. */
    private final ThreadLocal<AddedMessage> lastAdded = new ThreadLocal<>();

    LoggedOutbox(Outbox outbox, LocalTopics topics) {
        this.outbox = outbox;
        this.topics = topics;
        this.log = topics.context.store().log();
    }

    @Override
    public Row add(ProcessId owner, String topic, Body payload) {
        return add(owner, topic, payload, Headers.NONE);
    }

    @Override
    public Row add(ProcessId owner, String topic, Body payload, Map<String, String> headers) {
        if (!topics.hasTables()) {
            return outbox.add(owner, topic, payload, headers);
        }
        AddedMessage message = log.add(owner, topic, payload, Headers.of(headers), () -> topics.onCommit(topic));
        lastAdded.set(message);
        return message.row();
    }

    /**
     * Returns and clears the message from the calling thread's last {@link #add}. Returns null if it was not written to
     * the log.
     */
    @Nullable
    AddedMessage takeAdded() {
        AddedMessage message = lastAdded.get();
        lastAdded.remove();
        return message;
    }

    /**
     * Announces first that this process writes its own messages to the log. Otherwise, receivers would add them to the
     * log a second time.
     */
    @Override
    public Set<String> claim(List<Row> messages, ProcessId owner, List<MessageId> ids) {
        topics.announce();
        return outbox.claim(messages, owner, ids);
    }

    /** Called only for an owner that has terminated. */
    @Override
    public List<Row> first(ProcessId owner, int limit) {
        if (topics.hasTables()) {
            log.adopt(owner, topics.links.hasInstanceWithoutLog() ? Set.of() : topics.topicsByName.keySet());
        }
        return outbox.first(owner, limit);
    }

    @Override
    public void remove(Collection<String> keys) {
        outbox.remove(keys);
    }

    @Override
    public Map<ProcessId, Long> owners() {
        return outbox.owners();
    }

    @Override
    public Set<ProcessId> senders() {
        return outbox.senders();
    }

    @Override
    public long size() {
        return outbox.size();
    }
}
