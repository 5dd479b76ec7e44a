package io.coordination.durable;

import io.coordination.Pause;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages of a durable topic that are waiting for one listener.
 *
 * @param listener the listener name, or empty if no listener is registered for the topic
 * @param messages the number of messages that no instance has handled yet
 * @param oldest the age of the oldest such message, or zero if there is none
 * @param deadLetters the number of stored dead letters of the listener
 * @param instances the node ids of the running instances that have the listener
 * @param pause null unless the listener is paused
 */
public record ListenerBacklog(
        String topic,
        String listener,
        boolean oncePerApplication,
        long messages,
        Duration oldest,
        long deadLetters,
        List<String> instances,
        @Nullable Pause pause) {

    public ListenerBacklog {
        instances = List.copyOf(instances);
    }

    /** Creates the backlog of a listener that is not paused. */
    public ListenerBacklog(
            String topic,
            String listener,
            boolean oncePerApplication,
            long messages,
            Duration oldest,
            long deadLetters,
            List<String> instances) {
        this(topic, listener, oncePerApplication, messages, oldest, deadLetters, instances, null);
    }
}
