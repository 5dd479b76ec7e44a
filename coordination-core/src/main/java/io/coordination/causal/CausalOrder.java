package io.coordination.causal;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Delivers each message after all that happened before it. A sender whose next message has to wait for another sender is looked at
 * again when a message of that one is delivered, and not before.
 *
 * <p>Source: K. Birman, A. Schiper, P. Stephenson, "Lightweight causal and atomic group multicast", ACM TOCS 9(3), 1991.
 */
final class CausalOrder<K> {

    private final Map<K, Set<K>> waiting = new HashMap<>();

    /** Delivers what can be delivered, now that a sender has a new message. */
    void advance(K sender, Senders<K> senders) {
        Queue<K> due = new ArrayDeque<>(0);
        for (K next = sender; next != null; next = due.poll()) {
            while (senders.hasNext(next)) {
                K before = senders.waitsFor(next);
                if (before != null) {
                    waiting.computeIfAbsent(before, key -> new LinkedHashSet<>())
                            .add(next);
                    break;
                }
                senders.deliver(next);
                if (!waiting.isEmpty()) {
                    due.addAll(removeWaitingFor(next));
                }
            }
        }
    }

    /** The senders whose next messages waited for this one. */
    Set<K> removeWaitingFor(K sender) {
        Set<K> woken = waiting.remove(sender);
        return woken == null ? Set.of() : woken;
    }

    interface Senders<K> {

        /** Whether the message after the last delivered one is there. */
        boolean hasNext(K sender);

        /** The sender of a message that has to be delivered before the next one of this sender; null if there is none. */
        @Nullable
        K waitsFor(K sender);

        void deliver(K sender);
    }
}
