package io.coordination.durable.internal;

import java.util.Map;
import java.util.Set;

/**
 * Records the type names that each listener of a topic has declared, in any version of the application. An instance
 * learns from them whether a message of an unknown type is meant for another listener, or for another version of its
 * own.
 *
 * <p>Thread-safe. Calls may block, and are safe to repeat after an exception.
 */
public interface ListenerTypes {

    /** Stores nothing. */
    ListenerTypes NONE = new ListenerTypes() {};

    /** Adds type names, by the name of their listener. */
    default void add(String topic, Map<String, Set<String>> typesByListener) {}

    /** Returns all type names, by the name of their listener. */
    default Map<String, Set<String>> read(String topic) {
        return Map.of();
    }

    /** Removes the type names of a listener. */
    default void remove(String topic, String listener) {}
}
