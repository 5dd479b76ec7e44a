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
        ChildProcess child = cluster.child(node);
        long now = System.nanoTime();
        for (String publisher : cluster.nodes) {
            // Output is read in order, so a later event shows that the events of all earlier messages have been read
            cluster.await(
                    publisher + " receives messages from other instances",
                    () -> history.progress().hasReported(publisher, Kind.RECEIVED, now));
        }
        try {
            cluster.await(
                    node + " has all messages", () -> missedMessages(child, now).isEmpty());
        } catch (IllegalStateException timedOut) {
            report(child, missedMessages(child, now));
        }
    }

    /**
     * Checks the messages of a stopped process. It need not receive the messages that were published while it was
     * stopping, but it must not have skipped any.
     */
    void checkStopped(ChildProcess child) {
        report(child, history.missed(child.run(), child.readyAt(), child.readyAt()));
    }

    private Set<String> missedMessages(ChildProcess child, long until) {
        Set<String> missedMessages = history.published(child.readyAt(), until);
        missedMessages.removeAll(new HashSet<>(cluster.journal().handledMessages(child.run().node)));
        missedMessages.addAll(history.missed(child.run(), child.readyAt(), until));
        return missedMessages;
    }

    private void report(ChildProcess child, Set<String> missedMessages) {
        if (!missedMessages.isEmpty()) {
            history.addViolation(child.run() + " has missed " + missedMessages.size() + " messages, such as "
                    + missedMessages.stream().limit(MAX_REPORTED).toList() + ".");
        }
    }
}
