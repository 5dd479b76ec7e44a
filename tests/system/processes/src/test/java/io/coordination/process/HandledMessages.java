package io.coordination.process;

import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/** Whether each node of a cluster handles each message once, with its {@link InboxListener}. For one thread. */
final class HandledMessages {

    private final Cluster cluster;
    private final History history;

    /** Messages of which nothing more is expected; at first those that were published before all instances took part. */
    private Set<String> settled;

    /** From now on. */
    HandledMessages(Cluster cluster) {
        this.cluster = cluster;
        this.history = cluster.history();
        cluster.check();
        this.settled = history.published();
    }

    /**
     * Also a listed node that was away, but back within the patience of the others. Copies do not wait for one that has left. What is
     * wrong becomes part of the history.
     */
    void check() {
        cluster.check();
        Set<String> published = history.published();
        for (String node : cluster.nodes) {
            Set<String> missing = new TreeSet<>(cluster.areListed ? published : Set.of());
            missing.removeAll(settled);
            try {
                cluster.await(node + " has handled all messages", () -> {
                    // A process tells of a message before it knows whether that is refused
                    missing.retainAll(history.published());
                    missing.removeAll(new HashSet<>(cluster.journal().handled(node)));
                    return missing.isEmpty();
                });
            } catch (IllegalStateException late) {
                history.violated(node + " was not given " + missing.size() + " messages: " + missing);
            }
            Set<String> once = new HashSet<>();
            cluster.journal().handled(node).stream()
                    .filter(word -> !once.add(word))
                    .forEach(word -> history.violated(node + " has handled the message " + word + " twice."));
        }
        settled = published;
    }
}
