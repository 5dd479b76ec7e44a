package io.coordination.spring.websocket;

import io.coordination.ProcessId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.util.PathMatcher;

/**
 * The destinations and patterns to which browsers on other instances have subscribed. Written by a single thread, and
 * readable by any thread.
 */
final class RemoteDestinations {
    private final PathMatcher matcher;
    private final Map<String, List<ProcessId>> exactDestinations = new ConcurrentHashMap<>();
    private final Map<String, List<ProcessId>> patterns = new ConcurrentHashMap<>();

    RemoteDestinations(PathMatcher matcher) {
        this.matcher = matcher;
    }

    void add(ProcessId process, String destination) {
        (matcher.isPattern(destination) ? patterns : exactDestinations)
                .merge(destination, List.of(process), RemoteDestinations::union);
    }

    void remove(ProcessId process, String destination) {
        (matcher.isPattern(destination) ? patterns : exactDestinations)
                .computeIfPresent(destination, (key, subscribers) -> {
                    List<ProcessId> remaining = subscribers.stream()
                            .filter(subscriber -> !subscriber.equals(process))
                            .toList();
                    return remaining.isEmpty() ? null : remaining;
                });
    }

    List<ProcessId> subscribersOf(String destination) {
        List<ProcessId> matchingSubscribers = exactDestinations.getOrDefault(destination, List.of());
        for (var pattern : patterns.entrySet()) {
            if (!matchingSubscribers.containsAll(pattern.getValue()) && matches(pattern.getKey(), destination)) {
                matchingSubscribers = union(matchingSubscribers, pattern.getValue());
            }
        }
        return matchingSubscribers;
    }

    private boolean matches(String pattern, String destination) {
        try {
            return matcher.match(pattern, destination);
        } catch (IllegalArgumentException invalidPattern) {
            // The pattern comes from a browser, so an invalid pattern must not block frames for other browsers
            return false;
        }
    }

    private static List<ProcessId> union(List<ProcessId> first, List<ProcessId> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
