package io.coordination.operation;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The ordered queue of operations that are waiting only for an execution slot. Each key has its own queue, whose head
 * is a candidate only while the key is free. A held key therefore does not delay operations that do not need it.
 */
final class OperationQueue {

    static final class KeyQueue {
        final TreeSet<OperationTask> queued;
        /**
         * Running operations that also need this key. They take precedence over queued operations, which have no
         * execution slot yet.
         */
        final Deque<OperationTask> waiters = new ArrayDeque<>(0);

        @Nullable
        OperationTask holder;

        KeyQueue(Comparator<OperationTask> order) {
            queued = new TreeSet<>(order);
        }

        boolean isUnused() {
            return holder == null && queued.isEmpty() && waiters.isEmpty();
        }
    }

    private final Comparator<OperationTask> order;
    private final TreeSet<OperationTask> ready;
    final Map<String, KeyQueue> byKey = new HashMap<>();
    private final int[] sizes = new int[Priority.LEVELS];

    OperationQueue(Comparator<OperationTask> order) {
        this.order = order;
        this.ready = new TreeSet<>(order);
    }

    @Nullable
    OperationTask first() {
        return ready.isEmpty() ? null : ready.first();
    }

    void add(OperationTask task) {
        sizes[task.priority.level]++;
        if (task.key == null) {
            ready.add(task);
            return;
        }
        KeyQueue keyQueue = getOrCreateQueue(task.key);
        keyQueue.queued.add(task);
        if (keyQueue.holder == null && keyQueue.queued.first() == task) {
            OperationTask previousFirst = keyQueue.queued.higher(task);
            if (previousFirst != null) {
                ready.remove(previousFirst);
            }
            ready.add(task);
        }
    }

    void remove(OperationTask task) {
        sizes[task.priority.level]--;
        if (task.key == null) {
            ready.remove(task);
            return;
        }
        KeyQueue keyQueue = getOrCreateQueue(task.key);
        boolean wasFirst = keyQueue.holder == null && keyQueue.queued.first() == task;
        keyQueue.queued.remove(task);
        if (wasFirst) {
            ready.remove(task);
            markFirstReady(keyQueue);
        }
        removeIfUnused(task.key, keyQueue);
    }

    @Nullable
    OperationTask holder(String key) {
        KeyQueue keyQueue = byKey.get(key);
        return keyQueue == null ? null : keyQueue.holder;
    }

    void acquire(String key, OperationTask root) {
        KeyQueue keyQueue = getOrCreateQueue(key);
        if (!keyQueue.queued.isEmpty()) {
            ready.remove(keyQueue.queued.first());
        }
        keyQueue.holder = root;
        root.keys = OperationTask.addTo(root.keys, key);
    }

    /** Releases the key to a running operation that is waiting for it, or otherwise to the first queued operation. */
    void release(String key, OperationTask root) {
        KeyQueue keyQueue = byKey.get(key);
        if (keyQueue == null || keyQueue.holder != root) {
            return;
        }
        root.keys = OperationTask.removeFrom(root.keys, key);
        OperationTask next = pollNextWaiter(keyQueue);
        keyQueue.holder = next;
        if (next != null) {
            next.keys = OperationTask.addTo(next.keys, key);
        } else {
            markFirstReady(keyQueue);
            removeIfUnused(key, keyQueue);
        }
    }

    /**
     * Removes and returns the next waiter. Skips finished operations, because two threads of the same operation may
     * have requested the key.
     */
    private static @Nullable OperationTask pollNextWaiter(KeyQueue keyQueue) {
        OperationTask next = keyQueue.waiters.poll();
        while (next != null && next.state == OperationTask.State.FINISHED) {
            next = keyQueue.waiters.poll();
        }
        return next;
    }

    /** Registers a running operation to receive the key when it becomes free. */
    void addWaiter(String key, OperationTask root) {
        getOrCreateQueue(key).waiters.add(root);
    }

    /**
     * Withdraws a running operation's request for the key, and releases the key if it has been granted in the meantime.
     */
    void removeWaiter(String key, OperationTask root) {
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
