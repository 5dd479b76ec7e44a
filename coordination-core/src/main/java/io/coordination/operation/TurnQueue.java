package io.coordination.operation;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The ordered queue of operations (each represented by a {@link Turn}) that are waiting only for an execution slot.
 * Each key has its own queue, whose head is a candidate only while the key is free. A held key therefore does not delay
 * operations that do not need it.
 */
final class TurnQueue {

    private static final class KeyQueue {
        final TreeSet<Turn> queued;
        /**
         * Running operations that also need this key. They take precedence over queued operations, which have no
         * execution slot yet.
         */
        final Deque<Turn> waiters = new ArrayDeque<>(0);

        @Nullable
        Turn holder;

        KeyQueue(Comparator<Turn> order) {
            queued = new TreeSet<>(order);
        }

        boolean isUnused() {
            return holder == null && queued.isEmpty() && waiters.isEmpty();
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
        KeyQueue keyQueue = getOrCreateQueue(turn.key);
        keyQueue.queued.add(turn);
        if (keyQueue.holder == null && keyQueue.queued.first() == turn) {
            Turn previousFirst = keyQueue.queued.higher(turn);
            if (previousFirst != null) {
                ready.remove(previousFirst);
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
        KeyQueue keyQueue = getOrCreateQueue(turn.key);
        boolean wasFirst = keyQueue.holder == null && keyQueue.queued.first() == turn;
        keyQueue.queued.remove(turn);
        if (wasFirst) {
            ready.remove(turn);
            markFirstReady(keyQueue);
        }
        removeIfUnused(turn.key, keyQueue);
    }

    @Nullable
    Turn holder(String key) {
        KeyQueue keyQueue = byKey.get(key);
        return keyQueue == null ? null : keyQueue.holder;
    }

    void acquire(String key, Turn root) {
        KeyQueue keyQueue = getOrCreateQueue(key);
        if (!keyQueue.queued.isEmpty()) {
            ready.remove(keyQueue.queued.first());
        }
        keyQueue.holder = root;
        root.keys = Turn.addTo(root.keys, key);
    }

    /** Releases the key to a running operation that is waiting for it, or otherwise to the first queued operation. */
    void release(String key, Turn root) {
        KeyQueue keyQueue = byKey.get(key);
        if (keyQueue == null || keyQueue.holder != root) {
            return;
        }
        root.keys = Turn.removeFrom(root.keys, key);
        Turn next = pollNextWaiter(keyQueue);
        keyQueue.holder = next;
        if (next != null) {
            next.keys = Turn.addTo(next.keys, key);
        } else {
            markFirstReady(keyQueue);
            removeIfUnused(key, keyQueue);
        }
    }

    /**
     * Removes and returns the next waiter. Skips finished operations, because two threads of the same operation may
     * have requested the key.
     */
    private static @Nullable Turn pollNextWaiter(KeyQueue keyQueue) {
        Turn next = keyQueue.waiters.poll();
        while (next != null && next.state == Turn.State.FINISHED) {
            next = keyQueue.waiters.poll();
        }
        return next;
    }

    /** Registers a running operation to receive the key when it becomes free. */
    void addWaiter(String key, Turn root) {
        getOrCreateQueue(key).waiters.add(root);
    }

    /**
     * Withdraws a running operation's request for the key, and releases the key if it has been granted in the meantime.
     */
    void removeWaiter(String key, Turn root) {
        KeyQueue keyQueue = byKey.get(key);
        if (keyQueue != null && !keyQueue.waiters.remove(root)) {
            release(key, root);
        } else if (keyQueue != null) {
            removeIfUnused(key, keyQueue);
        }
    }

    int size(Priority priority) {
        return sizes[priority.level];
    }

    int keyCount() {
        return byKey.size();
    }

    private KeyQueue getOrCreateQueue(String key) {
        return byKey.computeIfAbsent(key, unused -> new KeyQueue(order));
    }

    private void markFirstReady(KeyQueue keyQueue) {
        if (keyQueue.holder == null && !keyQueue.queued.isEmpty()) {
            ready.add(keyQueue.queued.first());
        }
    }

    private void removeIfUnused(String key, KeyQueue keyQueue) {
        if (keyQueue.isUnused()) {
            byKey.remove(key);
        }
    }
}
