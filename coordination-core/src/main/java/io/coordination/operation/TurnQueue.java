package io.coordination.operation;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The ordered queue of operations that need only a slot. Each key has its own queue, whose head is a candidate only
 * while the key is free. A held key therefore does not delay operations that do not need it.
 */
final class TurnQueue {

    private static final class KeyQueue {
        final TreeSet<Turn> queued;
        /**
         * Running turns that also need this key. They take precedence over queued operations, which have no slot yet.
         */
        final Deque<Turn> wanted = new ArrayDeque<>(0);

        @Nullable
        Turn holder;

        KeyQueue(Comparator<Turn> order) {
            queued = new TreeSet<>(order);
        }

        boolean isUnused() {
            return holder == null && queued.isEmpty() && wanted.isEmpty();
        }
    }

    private final Comparator<Turn> order;
    private final TreeSet<Turn> ready;
    private final Map<String, KeyQueue> byKey = new HashMap<>();
    private final int[] sizes = new int[Priority.LEVELS];

    TurnQueue(Comparator<Turn> order) {
        this.order = order;
        this.ready = new TreeSet<>(order);
    }

    @Nullable
    Turn first() {
        return ready.isEmpty() ? null : ready.first();
    }

    void add(Turn turn) {
        sizes[turn.priority.level]++;
        if (turn.key == null) {
            ready.add(turn);
            return;
        }
        KeyQueue ofKey = queueOf(turn.key);
        ofKey.queued.add(turn);
        if (ofKey.holder == null && ofKey.queued.first() == turn) {
            Turn before = ofKey.queued.higher(turn);
            if (before != null) {
                ready.remove(before);
            }
            ready.add(turn);
        }
    }

    void remove(Turn turn) {
        sizes[turn.priority.level]--;
        if (turn.key == null) {
            ready.remove(turn);
            return;
        }
        KeyQueue ofKey = queueOf(turn.key);
        boolean wasFirst = ofKey.holder == null && ofKey.queued.first() == turn;
        ofKey.queued.remove(turn);
        if (wasFirst) {
            ready.remove(turn);
            offerFirst(ofKey);
        }
        dropIfUnused(turn.key, ofKey);
    }

    @Nullable
    Turn holder(String key) {
        KeyQueue ofKey = byKey.get(key);
        return ofKey == null ? null : ofKey.holder;
    }

    void take(String key, Turn root) {
        KeyQueue ofKey = queueOf(key);
        if (!ofKey.queued.isEmpty()) {
            ready.remove(ofKey.queued.first());
        }
        ofKey.holder = root;
        root.keys = Turn.with(root.keys, key);
    }

    /** Releases the key to a running turn that is waiting for it, or otherwise to the first queued operation. */
    void giveBack(String key, Turn root) {
        KeyQueue ofKey = byKey.get(key);
        if (ofKey == null || ofKey.holder != root) {
            return;
        }
        root.keys = Turn.without(root.keys, key);
        Turn next = nextThatWants(ofKey);
        ofKey.holder = next;
        if (next != null) {
            next.keys = Turn.with(next.keys, key);
        } else {
            offerFirst(ofKey);
            dropIfUnused(key, ofKey);
        }
    }

    /** Skips finished turns, because two threads of the same turn may have requested the key. */
    private static @Nullable Turn nextThatWants(KeyQueue ofKey) {
        Turn next = ofKey.wanted.poll();
        while (next != null && next.state == Turn.State.OVER) {
            next = ofKey.wanted.poll();
        }
        return next;
    }

    /** Registers a running turn to receive the key when it becomes free. */
    void want(String key, Turn root) {
        queueOf(key).wanted.add(root);
    }

    /** Withdraws a running turn's request for the key, and releases the key if it has been granted in the meantime. */
    void wantNoMore(String key, Turn root) {
        KeyQueue ofKey = byKey.get(key);
        if (ofKey != null && !ofKey.wanted.remove(root)) {
            giveBack(key, root);
        } else if (ofKey != null) {
            dropIfUnused(key, ofKey);
        }
    }

    int size(Priority priority) {
        return sizes[priority.level];
    }

    int keys() {
        return byKey.size();
    }

    private KeyQueue queueOf(String key) {
        return byKey.computeIfAbsent(key, unused -> new KeyQueue(order));
    }

    private void offerFirst(KeyQueue ofKey) {
        if (ofKey.holder == null && !ofKey.queued.isEmpty()) {
            ready.add(ofKey.queued.first());
        }
    }

    private void dropIfUnused(String key, KeyQueue ofKey) {
        if (ofKey.isUnused()) {
            byKey.remove(key);
        }
    }
}
