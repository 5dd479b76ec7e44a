package io.coordination.spring.internal.properties;

import io.coordination.causal.SubscriberOptions;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.spring.autoconfigure.MessageProperties;
import io.coordination.spring.autoconfigure.MessageProperties.Topic;
import io.coordination.spring.settings.VariableNames;
import io.coordination.spring.settings.VariableNames.Variable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;

/**
 * Looks up the settings of a topic, including those defined only by environment variables. The exact name of a durable
 * topic must be known at startup, because the tables are queried by that name.
 */
public final class TopicSettings {

    private static final Logger log = LoggerFactory.getLogger(TopicSettings.class);

    private static final String EXACT_NAME_ADVICE =
            " A durable topic must be configured with its exact name: add an entry under"
                    + " coordination.messages.topics in a configuration file or in SPRING_APPLICATION_JSON.";

    private final Map<String, Topic> topics;
    private final Set<String> durableTopics;
    private final VariableNames variableNames;
    private final WarningLimit warnings = new WarningLimit();

    public TopicSettings(MessageProperties properties, Environment environment) {
        topics = properties.topics();
        durableTopics = properties.durableTopics();
        variableNames = EnvironmentVariables.of(environment).names(NamedSection.TOPICS);
    }

    /** Returns the options with the settings of the topic applied. */
    public SubscriberOptions configure(String name, SubscriberOptions options) {
        Topic topic = topics.get(variableNames.entryFor(name));
        return topic == null ? options : topic.applyTo(options);
    }

    /** Returns the key of the entry that determines when the messages of a topic are sent. */
    public String entryForPublishing(String topic) {
        String entry = variableNames.entryFor(topic);
        if (entry.equals(topic) || !durableTopics.contains(entry)) {
            return entry;
        }
        if (warnings.once(entry)) {
            log.warn(
                    "Messages of the topic \"{}\" are not durable: an environment variable makes \"{}\" durable instead.{}",
                    topic,
                    entry,
                    EXACT_NAME_ADVICE);
        }
        return topic;
    }

    /**
     * Validates the environment variables against the subscribed topics.
     *
     * @throws IllegalStateException if it is ambiguous which topic a variable refers to
     */
    public void validate(Set<String> subscribedTopics) {
        List<String> problems = new ArrayList<>(variableNames.findAmbiguities(subscribedTopics));
        for (Variable variable : variableNames.byLetters().values()) {
            if (durableTopics.contains(variable.entry())
                    && !isExact(variable, variable.findMatches(subscribedTopics))) {
                problems.add("The environment variable " + variable.name() + " is read as a setting of the topic \""
                        + variable.entry() + "\", which has no listener on this instance." + EXACT_NAME_ADVICE);
            }
        }
        if (!problems.isEmpty()) {
            throw new IllegalStateException(String.join(System.lineSeparator(), problems));
        }
        Set<String> usedEntries =
                subscribedTopics.stream().map(variableNames::entryFor).collect(Collectors.toSet());
        topics.keySet().stream()
                .filter(topic -> !usedEntries.contains(topic))
                .forEach(topic -> log.debug(
                        "coordination.messages.topics has settings for the topic \"{}\", which has no"
                                + " subscriber at startup",
                        topic));
    }

    /**
     * Whether the variable identifies its topic by its exact name. If the topic has no listener, only a single-word
     * name is considered exact.
     */
    private static boolean isExact(Variable variable, List<String> subscribedTopics) {
        return subscribedTopics.isEmpty()
                ? variable.name().toLowerCase(Locale.ROOT).contains("_" + variable.entry() + "_")
                : subscribedTopics.contains(variable.entry());
    }
}
