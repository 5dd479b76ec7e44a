package io.coordination.durable;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import io.coordination.causal.Outbox;
import io.coordination.causal.internal.DelayedPublisher;
import io.coordination.causal.internal.MessageLog;
import io.coordination.channel.Body;
import io.coordination.durable.TopicLog.AddedMessage;
import io.coordination.work.internal.Headers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The outbox of an instance with durable topics, together with their log. */
final class LoggedOutbox implements Outbox, MessageLog {

    /** Precedes the key of a message that is broadcast although it has no row in the outbox. */
    private static final String WITHOUT_ROW = "without row:";

    private final Outbox outbox;
    private final LocalTopics topics;
    private final TopicLog log;

    /** Null until a synchronizer has been built with this outbox. */
    volatile @Nullable DelayedPublisher delayedPublisher;

    LoggedOutbox(Outbox outbox, LocalTopics topics) {
        this.outbox = outbox;
        this.topics = topics;
        this.log = topics.context.store().log();
    }

    @Override
    public void requireTables() {
        topics.requireTables();
    }

    @Override
    public boolean isSufficient(String topic, List<ProcessId> receivers) {
        return topics.waivers.isWaived(topic, receivers);
    }

    @Override
    public boolean admit(ProcessId newcomer) {
        return topics.waivers.admit(newcomer);
    }

    @Override
    public Entry append(ProcessId owner, String topic, Body payload, Headers headers) {
        AddedMessage added = log.append(owner, topic, payload, headers, () -> topics.onCommit(topic));
        return new Entry(added.row().key(), added.id(), withoutRow(added.row()), added.isUndone());
    }

    static Row withoutRow(Row row) {
        return new Row(WITHOUT_ROW + row.key(), row.owner(), null, row.topic(), row.payload(), row.headers());
    }

    @Override
    public void attach(DelayedPublisher publisher) {
        delayedPublisher = publisher;
    }

    @Override
    public Entry appendWithOutboxRow(ProcessId owner, String topic, Body payload, Headers headers) {
        AddedMessage added = log.add(owner, topic, payload, headers, () -> topics.onCommit(topic));
        return new Entry(added.row().key(), added.id(), added.row(), added.isUndone());
    }

    @Override
    public CompletionStage<MessageId> whenHandled(Entry entry, Duration timeout) {
        return topics.confirmations.whenHandled(entry.row().topic(), entry.key(), entry.id(), timeout);
    }

    @Override
    public Row add(ProcessId owner, String topic, Body payload) {
        return add(owner, topic, payload, Headers.NONE);
    }

    @Override
    public Row add(ProcessId owner, String topic, Body payload, Map<String, String> headers) {
        return outbox.add(owner, topic, payload, headers);
    }

    /**
     * Announces first that this process writes its own messages to the log. Otherwise, receivers would add them to the
     * log a second time.
     */
    @Override
    public Set<String> claim(List<Row> messages, ProcessId owner, List<MessageId> ids) {
        topics.announce();
        Set<String> claimed = new HashSet<>();
        List<Row> stored = new ArrayList<>();
        List<MessageId> storedIds = new ArrayList<>();
        for (int i = 0; i < messages.size(); i++) {
            if (hasRow(messages.get(i).key())) {
                stored.add(messages.get(i));
                storedIds.add(ids.get(i));
            } else {
                claimed.add(messages.get(i).key());
            }
        }
        claimed.addAll(stored.isEmpty() ? Set.of() : outbox.claim(stored, owner, storedIds));
        return claimed;
    }

    private static boolean hasRow(String key) {
        return !key.startsWith(WITHOUT_ROW);
    }

    /** Called only for an owner that has terminated. */
    @Override
    public List<Row> first(ProcessId owner, int limit) {
        if (topics.usesTables()) {
            log.adopt(owner, topics.links.hasInstanceWithoutLog() ? Set.of() : topics.topicsByName.keySet());
        }
        return outbox.first(owner, limit);
    }

    @Override
    public void remove(Collection<String> keys) {
        outbox.remove(keys.stream().filter(LoggedOutbox::hasRow).toList());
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
