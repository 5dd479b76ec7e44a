package io.coordination.process;

import io.coordination.process.Line.Kind;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks that both listeners of a discovered instance receive every message that is published between the end of its
 * startup and the request to stop. {@link MessageHistory} detects duplicates and ordering violations. Each loss is
 * recorded in the history. Not thread-safe.
 */
final class MessageLossChecker {

    private static final int MAX_REPORTED = 10;

    private final Cluster cluster;
    private final History history;

    MessageLossChecker(Cluster cluster) {
        this.cluster = cluster;
        this.history = cluster.history();
    }

    /** Waits until the process of an instance has received all messages published so far. */
    void awaitAll(String node) {
        Child child = cluster.child(node);
        long now = System.nanoTime();
        for (String publisher : cluster.nodes) {
            // Output is read in order, so a later event shows that the events of all earlier messages have been read
            cluster.await(
                    publisher + " receives messages from other instances",
                    () -> history.progress().hasReported(publisher, Kind.HEARD, now));
        }
        try {
            cluster.await(node + " has all messages", () -> missed(child, now).isEmpty());
        } catch (IllegalStateException timedOut) {
            report(child, missed(child, now));
        }
    }

    /**
     * Checks the messages of a stopped process. It need not receive the messages that were published while it was
     * stopping, but it must not have skipped any.
     */
    void checkStopped(Child child) {
        report(child, history.missed(child.run(), child.readyAt(), child.readyAt()));
    }

    private Set<String> missed(Child child, long until) {
        Set<String> missed = history.published(child.readyAt(), until);
        missed.removeAll(new HashSet<>(cluster.journal().handled(child.run().node)));
        missed.addAll(history.missed(child.run(), child.readyAt(), until));
        return missed;
    }

    private void report(Child child, Set<String> missed) {
        if (!missed.isEmpty()) {
            history.addViolation(child.run() + " has missed " + missed.size() + " messages, such as "
                    + missed.stream().limit(MAX_REPORTED).toList() + ".");
        }
    }
}
