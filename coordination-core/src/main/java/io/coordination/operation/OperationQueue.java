package io.coordination.operation;

import io.coordination.lock.internal.LeaseOwner;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The ordered queue of operations that are waiting only for an execution slot. Each key has its own queue, whose head
 * is a candidate only while the key is free. A held key therefore does not delay operations that do not need it.
 */
final class OperationQueue {

    static final class KeyQueue {

        final TreeSet<OperationTask> queued;

        /** The operations that hold the key. As with the handles of a lease, the last one decides who may enter. */
        final SequencedSet<OperationTask> holders = new LinkedHashSet<>();

        /** Steps that need this key. They take precedence over queued operations, which have no execution slot yet. */
        final SequencedSet<OperationTask> waiters = new LinkedHashSet<>();

        KeyQueue(Comparator<OperationTask> order) {
            queued = new TreeSet<>(order);
        }

        boolean isFree() {
            return holders.isEmpty() && waiters.isEmpty();
        }
    }

    private final Comparator<OperationTask> order;
    private final TreeSet<OperationTask> ready;
    final Map<String, KeyQueue> byKey = new HashMap<>();
    private final int[] sizes = new int[Priority.LEVELS];

    /** Stands for each key that is not in use. */
    private final KeyQueue unused;

    OperationQueue(Comparator<OperationTask> order) {
        this.order = order;
        this.ready = new TreeSet<>(order);
        this.unused = new KeyQueue(order);
    }

    @Nullable
    OperationTask first() {
        return ready.isEmpty() ? null : ready.first();
    }

    void add(OperationTask task) {
        sizes[task.priority.level]++;
        if (task.key == null) {
            ready.add(task);
        }
        update(task.key, keyQueue -> keyQueue.queued.add(task));
    }

    void remove(OperationTask task) {
        sizes[task.priority.level]--;
        ready.remove(task);
        update(task.key, keyQueue -> keyQueue.queued.remove(task));
    }

    int size(Priority priority) {
        return sizes[priority.level];
    }

    /** Returns the state of a key, which must not be changed. */
    KeyQueue of(@Nullable String key) {
        return byKey.getOrDefault(key, unused);
    }

    /**
     * Returns the operation that keeps a caller from a key, or null if there is none. The caller can enter the key of an
     * operation that encloses it, or that only waits for a transaction of its thread.
     */
    @Nullable
    OperationTask findBlocker(@Nullable String key, @Nullable OperationTask enclosing, @Nullable LeaseOwner thread) {
        SequencedSet<OperationTask> holders = of(key).holders;
        OperationTask last = holders.isEmpty() ? null : holders.getLast();
        return last == null
                        || enclosing != null && enclosing.isWithin(last)
                        || thread != null && last.awaitsTransaction && last.transactionThread == thread
                ? null
                : last;
    }

    /** Whether it is the turn of a step, which the given thread starts, to have its key. */
    boolean mayEnter(OperationTask step, OperationTask outer, LeaseOwner thread) {
        KeyQueue keyQueue = of(step.key);
        return keyQueue.holders.isEmpty()
                ? keyQueue.isFree() || keyQueue.waiters.getFirst() == step
                : findBlocker(step.key, outer, thread) == null;
    }

    /** Lets an operation that starts hold its key. The outermost operation keeps the key of a step until its own end. */
    void enter(OperationTask task) {
        String key = task.operation.key();
        OperationTask outermost = task.outermostOperation();
        update(key, keyQueue -> {
            if (outermost.report == null && !keyQueue.holders.contains(outermost) && outermost != task) {
                outermost.keysOfSteps.add(key);
                keyQueue.holders.addFirst(outermost);
            }
            keyQueue.holders.add(task);
            keyQueue.waiters.remove(task);
        });
    }

    void releaseKeys(OperationTask task) {
        update(task.operation.key(), keyQueue -> keyQueue.holders.remove(task));
        task.keysOfSteps.forEach(key -> update(key, keyQueue -> keyQueue.holders.remove(task)));
    }

    /** Changes the state of a key, if there is one, and keeps the candidates up to date. */
    void update(@Nullable String key, Consumer<KeyQueue> change) {
        if (key == null) {
            return;
        }
        KeyQueue keyQueue = byKey.computeIfAbsent(key, _ -> new KeyQueue(order));
        if (!keyQueue.queued.isEmpty()) {
            ready.remove(keyQueue.queued.first());
        }
        change.accept(keyQueue);
        if (keyQueue.isFree() && keyQueue.queued.isEmpty()) {
            byKey.remove(key);
        } else if (keyQueue.isFree()) {
            ready.add(keyQueue.queued.first());
        }
    }
}
