package io.coordination.operation;

import io.coordination.lock.internal.LeaseOwner;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Follows a {@link Blocker} through the queue, to the running operations and the transactions that must end first. An
 * operation that only lacks a slot can borrow that of the waiter. Must be used under the executor's lock.
 */
final class BlockerSearch {

    final Set<LeaseOwner> owners = new LinkedHashSet<>();

    @Nullable
    OperationTask borrower;

    private final OperationQueue queue;
    private final @Nullable OperationTask lender;
    private final LeaseOwner thread;
    private final Set<OperationTask> visited = new HashSet<>();
    private final Deque<OperationTask> pending = new ArrayDeque<>();

    /** @param lender the operation whose slot and keys the waiting thread can lend, or null */
    BlockerSearch(OperationQueue queue, @Nullable OperationTask lender, LeaseOwner thread) {
        this.queue = queue;
        this.lender = lender;
        this.thread = thread;
    }

    BlockerSearch follow(Blocker blocker) {
        switch (blocker) {
            case Blocker.OnOperation(OperationTask task) -> pending.add(task);
            case Blocker.OnKey(String key) -> {
                addKeyHolder(queue.findBlocker(key, lender, thread));
                // The thread will enter a key that its own transaction keeps
                owners.remove(thread);
            }
        }
        while (!pending.isEmpty()) {
            OperationTask task = pending.pop();
            if (visited.add(task)) {
                visit(task);
            }
        }
        return this;
    }

    private void visit(OperationTask task) {
        switch (task.state) {
            // A prerequisite may have let its dependents go, and only wait for its transaction
            case WAITING ->
                task.prerequisites.stream()
                        .filter(other -> !other.dependents.isEmpty())
                        .forEach(pending::push);
            case QUEUED -> {
                OperationTask holder =
                        queue.findBlocker(task.key, lender, lender == null || task.boundToThread ? null : thread);
                addKeyHolder(holder);
                borrower = borrower == null && holder == null ? task : borrower;
            }
            case STARTED -> {
                OperationTask outermost = task.outermostOperation();
                OperationTask last = outermost.adopted.contains(task) ? outermost : task;
                owners.addAll(last.findOwners(last.awaitsTransaction));
            }
            case FINISHED -> {}
        }
    }

    /** A running operation has its result before its caller's transaction ends, but frees its key only afterwards. */
    private void addKeyHolder(@Nullable OperationTask holder) {
        if (holder != null) {
            OperationTask outermost = holder.outermostOperation();
            owners.addAll((lender != null && lender.isWithin(outermost) ? holder : outermost).findOwners(true));
        }
    }
}
