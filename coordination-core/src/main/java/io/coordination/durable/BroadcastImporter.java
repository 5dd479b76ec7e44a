package io.coordination.durable;

import io.coordination.ProcessId;
import io.coordination.causal.Envelope;
import io.coordination.causal.MessageHandler;
import io.coordination.causal.MessageId;
import io.coordination.causal.MessagesStatus.SubscriberProgress;
import io.coordination.causal.ReceivedMessage;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SubscriberOptions;
import io.coordination.work.internal.Headers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

/**
 * Subscribes to the broadcast of a durable topic on behalf of its listeners, which read the log. Most senders have
 * already written their messages to the log. This handler copies the messages of the other senders into it: instances
 * that lack the tables or use another database.
 */
final class BroadcastImporter implements MessageHandler<Envelope> {

    private static final String PREFIX = "coordination-log-";
    private static final int MAX_LOG_WRITING_SENDERS = 4_096;

    private static final SubscriberOptions RETRY_UNTIL_STORED = SubscriberOptions.defaults()
            .withAttempts(Integer.MAX_VALUE)
            .withBackoff(Duration.ofMillis(250), Duration.ofSeconds(5));

    private final LocalTopics topics;

    /** The senders that are known to write their own messages to the log. Accessed only by the subscriber's thread. */
    private final Set<ProcessId> logWritingSenders = new HashSet<>();

    private BroadcastImporter(LocalTopics topics) {
        this.topics = topics;
    }

    static Subscriber<Envelope> subscriber(String topic, LocalTopics topics) {
        String name = PREFIX + UUID.nameUUIDFromBytes(topic.getBytes(StandardCharsets.UTF_8));
        return Subscriber.of(topic, Envelope.class, new BroadcastImporter(topics))
                .withName(name)
                .withOptions(RETRY_UNTIL_STORED);
    }

    static boolean isImporter(SubscriberProgress subscriber) {
        return subscriber.name().startsWith(PREFIX);
    }

    @Override
    public void handle(ReceivedMessage<Envelope> message) {
        Envelope envelope = message.payload();
        MessageId id = envelope.id();
        ProcessId sender = Envelope.process(id.sender());
        boolean isInLog =
                Envelope.isDurable(id) && (sender.equals(topics.context.self()) || logWritingSenders.contains(sender));
        if (isInLog || envelope.request() != null || !topics.usesTables()) {
            return;
        }
        TopicLog log = topics.context.store().log();
        if (log.accept(message.topic(), sender, id, envelope.payload(), Headers.of(message.headers()))) {
            topics.onCommit(message.topic());
        } else {
            if (logWritingSenders.size() == MAX_LOG_WRITING_SENDERS) {
                logWritingSenders.clear();
            }
            logWritingSenders.add(sender);
        }
    }
}
