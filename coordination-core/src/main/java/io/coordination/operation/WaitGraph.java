package io.coordination.operation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The graph of waits between operations. Every operation that is reachable from a wait must finish before that wait can
 * end. If the search reaches the waiting operation itself, that operation is deadlocked. If it reaches a queued
 * operation, the queued operation can borrow the execution slot of the waiting one.
 */
final class WaitGraph {

    private final OperationQueue queue;
    private final OperationTask blocked;
    private final Map<OperationTask, OperationTask> predecessors = new HashMap<>();
    private final Deque<OperationTask> pending = new ArrayDeque<>();

    WaitGraph(OperationQueue queue, OperationTask blocked) {
        this.queue = queue;
        this.blocked = blocked;
    }

    WaitResolution search(Wait wait) {
        follow(wait, blocked);
        OperationTask borrower = null;
        while (!pending.isEmpty()) {
            OperationTask task = pending.pop();
            if (task == blocked) {
                return new WaitResolution.Deadlock(path());
            }
            switch (task.state) {
                case WAITING -> task.prerequisites.forEach(prerequisite -> visit(prerequisite, task));
                case QUEUED -> {
                    OperationTask holder = findKeyHolder(task);
                    if (holder != null) {
                        visitKeyHolder(holder, task);
                    } else if (borrower == null) {
                        borrower = task;
                    }
                }
                case STARTED -> {
                    task.waits.forEach(next -> follow(next, task));
                    if (task.awaitsTransaction) {
                        visitTransaction(task);
                    }
                }
                case FINISHED -> {}
            }
        }
        return borrower == null ? new WaitResolution.Await() : new WaitResolution.Lend(borrower);
    }

    /** Returns the operation that must first release the key of a queued operation, or null if there is none. */
    private @Nullable OperationTask findKeyHolder(OperationTask queued) {
        OperationTask holder = queued.key == null ? null : queue.holder(queued.key);
        if (queued.key == null || holder != blocked.root) {
            return holder;
        }
        OperationTask sibling = blocked.findConcurrentWithKey(queued.key);
        return sibling != null && !queued.boundToThread && sibling.isAwaitingTransactionOf(blocked) ? null : sibling;
    }

    private void follow(Wait wait, OperationTask waiter) {
        if (wait instanceof Wait.OnOperation onOperation) {
            visit(onOperation.task(), waiter);
        } else if (wait instanceof Wait.OnKey onKey && queue.holder(onKey.key()) != null) {
            visitKeyHolder(Objects.requireNonNull(queue.holder(onKey.key())), waiter);
        }
    }

    /** A running operation has its result before its caller's transaction ends, but frees its key only afterwards. */
    private void visitKeyHolder(OperationTask holder, OperationTask waiter) {
        visit(holder, waiter);
        visitTransaction(holder);
    }

    private void visitTransaction(OperationTask task) {
        visit(task.caller == null ? null : task.caller.awaitedOperation, task);
    }

    private void visit(@Nullable OperationTask target, OperationTask predecessor) {
        if (target != null
                && target.state != OperationTask.State.FINISHED
                && predecessors.putIfAbsent(target, predecessor) == null) {
            pending.push(target);
        }
    }

    private List<String> path() {
        List<String> path = new ArrayList<>();
        path.add(blocked.id);
        for (OperationTask current = predecessors.get(blocked);
                current != null && current != blocked;
                current = predecessors.get(current)) {
            path.add(current.id);
        }
        path.add(blocked.id);
        Collections.reverse(path);
        return path;
    }
}
