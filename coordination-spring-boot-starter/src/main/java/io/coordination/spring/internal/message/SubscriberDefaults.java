package io.coordination.spring.internal.message;

import io.coordination.causal.Subscriber;
import io.coordination.causal.SubscriberOptions;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.spring.internal.properties.TopicSettings;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the configuration to subscribers from code. Thread-safe. */
final class SubscriberDefaults {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.causal");
    private static final SubscriberOptions FIXED = SubscriberOptions.defaults();

    private final SubscriberOptions forAllTopics;
    private final Supplier<TopicSettings> topics;
    private final WarningLimit warnings = new WarningLimit();

    SubscriberDefaults(int attempts, Supplier<TopicSettings> topics) {
        // Copies of the durations tell these options from the fixed ones, even if the application sets equal attempts
        this.forAllTopics = FIXED.withAttempts(attempts)
                .withTimeout(Duration.ZERO.plus(FIXED.timeout()))
                .withBackoff(Duration.ZERO.plus(FIXED.firstBackoff()), FIXED.longestBackoff());
        this.topics = topics;
    }

    SubscriberOptions optionsFor(String topic) {
        return topics.get().configure(topic, forAllTopics);
    }

    /** Gives the configured options to a subscriber without any, and warns if its own have lost the configured attempts. */
    Subscriber<?> applyTo(Subscriber<?> subscriber) {
        SubscriberOptions own = subscriber.options();
        if (own.timeout() != FIXED.timeout() && own.firstBackoff() != FIXED.firstBackoff()) {
            return subscriber;
        }
        if (own == FIXED) {
            return subscriber.withOptions(optionsFor(subscriber.topic()));
        }
        if (own.attempts() == FIXED.attempts()
                && own.attempts() != forAllTopics.attempts()
                && warnings.once(subscriber.topic())) {
            log.warn(
                    "The subscriber \"{}\" starts from SubscriberOptions.defaults(), which has {} attempts instead of the configured {}. Start from CrossInstanceSynchronizer.optionsFor instead. This is logged once for each topic.",
                    subscriber.name(),
                    own.attempts(),
                    forAllTopics.attempts());
        }
        return subscriber;
    }
}
