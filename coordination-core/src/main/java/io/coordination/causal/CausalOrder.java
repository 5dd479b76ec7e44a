package io.coordination.causal;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Delivers each message after all messages that happened before it. If a sender's next message must wait for another
 * sender, it is checked again only when a message from that other sender is delivered.
 *
 * <p>Source: K. Birman, A. Schiper, P. Stephenson, "Lightweight causal and atomic group multicast", ACM TOCS 9(3),
 * 1991.
 */
final class CausalOrder<K> {

    private final Map<K, Set<K>> blockedSenders = new HashMap<>();
    private final Queue<K> pendingSenders = new ArrayDeque<>();

    /** Delivers all messages that have become deliverable now that a sender has a new message. */
    void advance(K sender, Senders<K> senders) {
        for (K next = sender; next != null; next = pendingSenders.poll()) {
            while (senders.hasNext(next)) {
                K awaitedSender = senders.findBlockingSender(next);
                if (awaitedSender != null) {
                    blockedSenders
                            .computeIfAbsent(awaitedSender, key -> new LinkedHashSet<>())
                            .add(next);
                    break;
                }
                senders.deliver(next);
                if (!blockedSenders.isEmpty()) {
                    pendingSenders.addAll(removeWaitingFor(next));
                }
            }
        }
    }

    /** Removes and returns the senders whose next messages were waiting for the given sender. */
    Set<K> removeWaitingFor(K sender) {
        Set<K> unblocked = blockedSenders.remove(sender);
        return unblocked == null ? Set.of() : unblocked;
    }

    interface Senders<K> {

        /** Returns whether the message after the last delivered one has arrived. */
        boolean hasNext(K sender);

        /**
         * Returns the sender of a message that must be delivered before this sender's next message, or null if there is
         * none.
         */
        @Nullable
        K findBlockingSender(K sender);

        void deliver(K sender);
    }
}
