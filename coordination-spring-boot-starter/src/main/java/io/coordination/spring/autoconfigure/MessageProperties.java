package io.coordination.spring.autoconfigure;

import io.coordination.Internal;
import io.coordination.causal.MessageSettings;
import io.coordination.causal.Publishing;
import io.coordination.causal.SubscriberOptions;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationPropertiesSource;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * The properties under {@code coordination.messages}.
 *
 * @param window Maximum number of messages that one instance may have published and that not all other instances have
 *     handled yet.
 * @param unhandledBytes Maximum total size of the messages that this instance has published and that not all other
 *     instances have handled yet.
 * @param bufferedBytes Maximum total size of the messages received from other instances and not yet handled.
 * @param patience How long other instances wait for an instance that is unreachable, or handles no messages, before
 *     they continue without it.
 * @param topics Settings by topic. They override the settings in the code.
 * @param retention How long the messages of a durable topic are retained while no listener is registered for it.
 * @param unreadableTimeout How long a durable message that this instance cannot read waits for another version of the
 *     application, before it becomes a dead letter.
 * @param publish When the messages of a topic without its own setting are sent. Only a named topic can be durable.
 * @param attempts Number of times a message is delivered to a failing listener that does not set its own number. Does not apply to listeners that run once per application.
 */
public record MessageProperties(
        @DefaultValue("1024") int window,
        @DefaultValue("16MB") DataSize unhandledBytes,
        @DefaultValue("16MB") DataSize bufferedBytes,
        @DefaultValue("30s") Duration patience,
        @DefaultValue Map<String, Topic> topics,
        @DefaultValue("7d") Duration retention,
        @DefaultValue("15m") Duration unreadableTimeout,
        @DefaultValue("after-commit") Publishing publish,
        @DefaultValue("25") int attempts) {

    public MessageProperties {
        topics = Map.copyOf(topics);
    }

    /**
     * How messages are delivered to the listeners of one topic. A null value keeps the setting from the code.
     *
     * @param concurrency Number of independent messages that a listener handles concurrently.
     * @param attempts Number of times a message is delivered to a failing listener before it becomes a dead letter.
     * @param firstBackoff Delay after the first failure, doubled after each further failure.
     * @param longestBackoff Maximum delay after a failure.
     * @param timeout How long a listener may take for one message before it is interrupted.
     * @param publish When messages are sent: immediately, after the publishing transaction commits, or durably, which
     *     is after the commit even if the instance stops in between. Defaults to coordination.messages.publish.
     */
    @ConfigurationPropertiesSource
    public record Topic(
            @Nullable Integer concurrency,
            @Nullable Integer attempts,
            @Nullable Duration firstBackoff,
            @Nullable Duration longestBackoff,
            @Nullable Duration timeout,
            @Nullable Publishing publish) {

        /** @hidden */
        @Internal
        public SubscriberOptions applyTo(SubscriberOptions declared) {
            return new SubscriberOptions(
                    concurrency == null ? declared.concurrency() : concurrency,
                    attempts == null ? declared.attempts() : attempts,
                    firstBackoff == null ? declared.firstBackoff() : firstBackoff,
                    longestBackoff == null ? declared.longestBackoff() : longestBackoff,
                    timeout == null ? declared.timeout() : timeout,
                    declared.inbox());
        }
    }

    /** Returns the settings of the synchronizer. */
    MessageSettings settings() {
        return new MessageSettings(window, unhandledBytes.toBytes(), bufferedBytes.toBytes(), patience);
    }

    /**
     * Returns the publishing mode of each topic whose messages are not sent immediately.
     *
     * @hidden
     */
    @Internal
    public Map<String, Publishing> publishing() {
        return topics.entrySet().stream()
                .filter(topic ->
                        topic.getValue().publish() != null && topic.getValue().publish() != Publishing.NOW)
                .collect(Collectors.toMap(
                        Map.Entry::getKey, topic -> topic.getValue().publish()));
    }

    /** @hidden */
    @Internal
    public Set<String> durableTopics() {
        return topics.entrySet().stream()
                .filter(topic -> topic.getValue().publish() == Publishing.DURABLE)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
