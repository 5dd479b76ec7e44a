package io.coordination.spring.autoconfigure;

import io.coordination.causal.MessageSettings;
import io.coordination.causal.Publishing;
import io.coordination.causal.SubscriberOptions;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationPropertiesSource;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * The properties under {@code coordination.messages}.
 *
 * @param window Number of messages of one instance that may be published and not yet handled by all others.
 * @param unhandledBytes Most bytes of messages that this instance has published and not all others have handled.
 * @param bufferedBytes Most bytes of messages that came from others and are not handled.
 * @param patience How long others wait for an instance that is silent, or handles nothing, before they go on without it.
 * @param topics Settings by topic. They override those in the code.
 * @param retention How long the messages of a durable topic are kept while no listener is registered for it.
 */
public record MessageProperties(
        @DefaultValue("1024") int window,
        @DefaultValue("16MB") DataSize unhandledBytes,
        @DefaultValue("16MB") DataSize bufferedBytes,
        @DefaultValue("30s") Duration patience,
        @DefaultValue Map<String, Topic> topics,
        @DefaultValue("7d") Duration retention) {

    @ConstructorBinding
    public MessageProperties {
        topics = Map.copyOf(topics);
    }

    /** With the usual retention. */
    public MessageProperties(
            int window, DataSize unhandledBytes, DataSize bufferedBytes, Duration patience, Map<String, Topic> topics) {
        this(window, unhandledBytes, bufferedBytes, patience, topics, Duration.ofDays(7));
    }

    /**
     * How the subscribers of one topic are given their messages; null for what the code says.
     *
     * @param concurrency Number of messages that a subscriber handles at once, of those that do not depend on each other.
     * @param attempts How often a message is given to a handler that fails, before it becomes a dead letter.
     * @param firstBackoff Pause after the first failure, doubled after each further one.
     * @param longestBackoff Longest pause after a failure.
     * @param timeout How long a handler may take for one message before it is interrupted.
     * @param publish When messages leave: now, after the commit of the transaction in which they are published, or then also if the instance ends in between.
     */
    @ConfigurationPropertiesSource
    public record Topic(
            @Nullable Integer concurrency,
            @Nullable Integer attempts,
            @Nullable Duration firstBackoff,
            @Nullable Duration longestBackoff,
            @Nullable Duration timeout,
            @DefaultValue("now") Publishing publish) {

        @ConstructorBinding
        public Topic {}

        /** For messages that leave at once. */
        public Topic(
                @Nullable Integer concurrency,
                @Nullable Integer attempts,
                @Nullable Duration firstBackoff,
                @Nullable Duration longestBackoff,
                @Nullable Duration timeout) {
            this(concurrency, attempts, firstBackoff, longestBackoff, timeout, Publishing.NOW);
        }

        SubscriberOptions over(SubscriberOptions said) {
            return new SubscriberOptions(
                    concurrency == null ? said.concurrency() : concurrency,
                    attempts == null ? said.attempts() : attempts,
                    firstBackoff == null ? said.firstBackoff() : firstBackoff,
                    longestBackoff == null ? said.longestBackoff() : longestBackoff,
                    timeout == null ? said.timeout() : timeout,
                    said.inbox());
        }
    }

    /** The settings of the synchronizer. */
    MessageSettings settings() {
        return new MessageSettings(window, unhandledBytes.toBytes(), bufferedBytes.toBytes(), patience);
    }

    /** When the messages of topics leave, where that is not at once. */
    Map<String, Publishing> publishing() {
        return topics.entrySet().stream()
                .filter(topic -> topic.getValue().publish() != Publishing.NOW)
                .collect(Collectors.toMap(
                        Map.Entry::getKey, topic -> topic.getValue().publish()));
    }

    Set<String> durableTopics() {
        return topics.entrySet().stream()
                .filter(topic -> topic.getValue().publish() == Publishing.DURABLE)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
