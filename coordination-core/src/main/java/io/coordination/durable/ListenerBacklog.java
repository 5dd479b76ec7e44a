package io.coordination.durable;

import java.time.Duration;
import java.util.List;

/**
 * The messages of a durable topic that wait for one listener.
 *
 * @param listener empty for the messages of a topic for which no listener is registered
 * @param messages how many no instance has handled yet
 * @param oldest the age of the oldest of those; zero if there is none
 * @param deadLetters how many dead letters of the listener are stored
 * @param instances the node ids of the running instances that have the listener
 */
public record ListenerBacklog(
        String topic,
        String listener,
        boolean oncePerApplication,
        long messages,
        Duration oldest,
        long deadLetters,
        List<String> instances) {

    public ListenerBacklog {
        instances = List.copyOf(instances);
    }
}
