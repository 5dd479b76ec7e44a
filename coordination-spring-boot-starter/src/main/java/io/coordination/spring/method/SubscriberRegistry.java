package io.coordination.spring.method;

import io.coordination.Internal;
import io.coordination.causal.Subscriber;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/**
 * Registers {@code @CausalListener} methods as subscribers. Each method is registered once, on the application's
 * startup thread, provided that all annotations are valid.
 *
 * @hidden
 */
@Internal
@FunctionalInterface
public interface SubscriberRegistry {

    /** Starts delivering messages to a subscriber. */
    void add(Subscriber<?> subscriber);

    /**
     * {@return the reason why listeners of the topic cannot run once per application and the remedy, or null if they
     * can}
     */
    default @Nullable String findOncePerApplicationProblem(String topic) {
        return "oncePerApplication requires the starter's own subscriber registry.";
    }

    /** {@return the reason why a subscriber cannot declare the payload type and the remedy, or null if it can} */
    default @Nullable String findTypeProblem(String subscriber, Type type) {
        return null;
    }
}
