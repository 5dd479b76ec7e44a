package io.coordination.state.internal;

import io.coordination.Transactions;
import io.coordination.runtime.RunningBody;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.runtime.internal.Mutex;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import org.jspecify.annotations.Nullable;

/**
 * Lets the callers of one entity take turns, in order of arrival. Thread-safe.
 *
 * <p>A caller of a shared state stops waiting if the holder of the turn may be waiting for it. The store then decides
 * between the two, as it does between instances.
 */
public class TurnQueue {

    /** Threads wait in real time, even if the machines have another clock. */
    private static final TimeSource CLOCK = new SystemTimeSource();

    /** A turn that lasts this long may be blocked by a row that a waiter's transaction has locked. */
    private static final long STALL_NANOS = Duration.ofSeconds(5).toNanos();

    /**
     * Queues whose callers may wait for each other. The lock guards all of them.
     * @param isShared whether a store decides between callers that share a turn
     * @param overlapping the threads that share a turn. They wait for no other, because their rows may block each other
     */
    record Group(boolean isShared, Mutex lock, Map<Thread, Caller> waiting, Set<Thread> overlapping) {
        Group(boolean isShared) {
            this(isShared, new Mutex(), new HashMap<>(), new HashSet<>());
        }
    }

    private record Caller(Thread thread, TurnQueue queue, boolean hasTransaction, Condition wakeUp) {}

    private final Group group;
    private final Map<Thread, Turn> turns = new HashMap<>(2);

    /** The first caller holds the turn. */
    private final Deque<Caller> callers = new ArrayDeque<>(1);

    private long heldSince;

    /** Creates the queue of a machine in memory. */
    public TurnQueue() {
        this(new Group(false));
    }

    TurnQueue(Group group) {
        this.group = group;
    }

    public int waiting() {
        return group.lock.call(() -> Math.max(0, callers.size() - 1));
    }

    /** Returns the calling thread's turn if it is inside a guard, an action or a listener of the entity. */
    public @Nullable Turn findRunning() {
        Turn turn = group.lock.call(() -> turns.get(RunningBody.thread()));
        return turn != null && turn.isRunning() ? turn : null;
    }

    /** Returns the turn, which the caller must close, or null beyond a limit. A thread may enter its own turn. */
    public @Nullable Turn take(int maximumWaiting, Duration waitAtMost, Transactions transactions)
            throws InterruptedException {
        Thread thread = RunningBody.thread();
        Caller caller = new Caller(thread, this, group.isShared && transactions.isActive(), group.lock.newCondition());
        group.lock.lockInterruptibly();
        try {
            if (!turns.containsKey(thread)) {
                if (callers.size() > maximumWaiting || !await(caller, waitAtMost, transactions)) {
                    return null;
                }
                turns.put(
                        thread,
                        new Turn(() -> group.lock.run(() -> {
                            turns.remove(thread);
                            group.overlapping.remove(thread);
                            leave(caller);
                        })));
                if (turns.size() > 1) {
                    group.overlapping.addAll(turns.keySet());
                    turns.keySet().stream()
                            .map(group.waiting::get)
                            .filter(Objects::nonNull)
                            .forEach(other -> other.wakeUp.signal());
                }
            }
            return turns.get(thread).enter();
        } finally {
            group.lock.unlock();
        }
    }

    private boolean await(Caller caller, Duration waitAtMost, Transactions transactions) throws InterruptedException {
        long arrivedAt = CLOCK.nanos();
        heldSince = callers.isEmpty() ? arrivedAt : heldSince;
        callers.add(caller);
        group.waiting.put(caller.thread, caller);
        try {
            while (!holds(caller) && !group.overlapping.contains(caller.thread) && !closesCycle(caller)) {
                long now = CLOCK.nanos();
                long untilStall = caller.hasTransaction ? heldSince + STALL_NANOS - now : Long.MAX_VALUE;
                // A holder without a transaction may need the caller's connection
                if (untilStall <= 0
                        || caller.hasTransaction && !callers.element().hasTransaction && !transactions.hasRoom()) {
                    return true;
                }
                long left = waitAtMost.toNanos() - (now - arrivedAt);
                if (left <= 0) {
                    return false;
                }
                caller.wakeUp.awaitNanos(Math.min(left, untilStall));
            }
            return true;
        } catch (InterruptedException | RuntimeException failure) {
            leave(caller);
            throw failure;
        } finally {
            group.waiting.remove(caller.thread);
            if (!holds(caller)) {
                leave(caller);
            }
        }
    }

    /** The walk ends, because each cycle is broken by the caller that closes it. */
    private boolean closesCycle(Caller caller) {
        Caller holder = callers.element();
        Caller next = group.waiting.get(holder.thread);
        return holder.thread.equals(caller.thread)
                || next != null && !next.queue.holds(next) && next.queue.closesCycle(caller);
    }

    private boolean holds(Caller caller) {
        return caller.equals(callers.peek());
    }

    private void leave(Caller caller) {
        boolean wasHolder = holds(caller);
        callers.remove(caller);
        if (wasHolder && !callers.isEmpty()) {
            heldSince = CLOCK.nanos();
            callers.element().wakeUp.signal();
        }
    }
}
