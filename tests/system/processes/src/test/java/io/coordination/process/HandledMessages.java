package io.coordination.process;

import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Verifies that each instance of a cluster handles each message exactly once with its {@link InboxListener}. Not
 * thread-safe.
 */
final class HandledMessages {

    private final Cluster cluster;
    private final History history;

    /** Messages that need no further checks; initially those published before all instances had joined. */
    private Set<String> verifiedMessages;

    /** Tracks the messages that are published from now on. */
    HandledMessages(Cluster cluster) {
        this.cluster = cluster;
        this.history = cluster.history();
        cluster.checkHistory();
        this.verifiedMessages = history.published();
    }

    /**
     * Checks all instances and adds any violation to the history. An instance in the member list must also handle the
     * messages that were published while it was down, if it returned before the others stopped waiting for it.
     * Discovered instances do not wait for an instance that has left.
     */
    void check() {
        cluster.checkHistory();
        Set<String> published = history.published();
        for (String node : cluster.nodes) {
            Set<String> missing = new TreeSet<>(cluster.hasMemberList ? published : Set.of());
            missing.removeAll(verifiedMessages);
            try {
                cluster.await(node + " has handled all messages", () -> {
                    // A process reports a message before it knows whether publishing is refused
                    missing.retainAll(history.published());
                    missing.removeAll(new HashSet<>(cluster.journal().handledMessages(node)));
                    return missing.isEmpty();
                });
            } catch (IllegalStateException timeout) {
                history.addViolation(node + " did not receive " + missing.size() + " messages: " + missing);
            }
            Set<String> seen = new HashSet<>();
            cluster.journal().handledMessages(node).stream()
                    .filter(message -> !seen.add(message))
                    .forEach(message -> history.addViolation(node + " has handled the message " + message + " twice."));
        }
        verifiedMessages = published;
    }
}
