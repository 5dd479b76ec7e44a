package io.coordination.spring.method;

import io.coordination.causal.Subscriber;
import org.jspecify.annotations.Nullable;

/** Takes the methods with {@code @CausalListener} as subscribers: once each, at start-up, on the thread that starts the application, if no annotation is wrong. */
@FunctionalInterface
public interface SubscriberRegistry {

    /** Passes messages to a subscriber from now on. */
    void add(Subscriber<?> subscriber);

    /** {@return why no listener of a topic can run once for the application, and what to do; null if one can} */
    default @Nullable String objectionToOnce(String topic) {
        return "oncePerApplication needs the starter's own registry of subscribers.";
    }
}
