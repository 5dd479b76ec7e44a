package io.coordination.lock.internal;

import io.coordination.lock.Resource;
import io.coordination.runtime.internal.ThreadState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A party that holds leases and waits: a thread with its calls and transactions, or an operation with its steps. The
 * owners of a JVM, with their {@linkplain Hold holds} and {@linkplain Wait waits}, are the one record of who holds a lock
 * and who waits. Thread-safe.
 */
public final class LeaseOwner {

    private static final ThreadState<LeaseOwner> THREADS = new ThreadState<>(LeaseOwner::new);

    /** The waits for which this owner cannot end. */
    final Set<Wait> waits;

    private final AtomicInteger holdCount;

    // In the order of their beginning. A transaction may keep thousands, so adding and removing scan nothing.
    private final SequencedSet<Hold> holds = new LinkedHashSet<>();
    private final Map<Resource, SequencedSet<Hold>> byLock = new HashMap<>();

    /** The owners for which a thread works. Only that thread uses the list. */
    private final List<LeaseOwner> entered = new ArrayList<>(0);

    private volatile @Nullable LeaseOwner outer;

    /** Whether this operation is running a rollback. */
    public volatile boolean isRollingBack;

    public LeaseOwner() {
        this(Collections.synchronizedSet(new LinkedHashSet<>()), new AtomicInteger());
    }

    private LeaseOwner(Set<Wait> waits, AtomicInteger holdCount) {
        this.waits = waits;
        this.holdCount = holdCount;
    }

    public static LeaseOwner ofThread() {
        return THREADS.get();
    }

    /** Returns the operations that run on the calling thread, and those that enclose them, innermost first. */
    public static List<LeaseOwner> enteredByThread() {
        List<LeaseOwner> owners = new ArrayList<>();
        ofThread().entered.reversed().forEach(owner -> owner.addWithOuter(owners));
        return owners;
    }

    /** Returns a part of this owner for the holds in one lock manager, so that they do not outlive that manager. */
    public LeaseOwner createPart() {
        return new LeaseOwner(waits, holdCount);
    }

    /** Lets the calling thread work for this owner. Returns the action that ends this, on the same thread. */
    public Runnable enter() {
        List<LeaseOwner> stack = ofThread().entered;
        stack.add(this);
        return () -> stack.remove(stack.lastIndexOf(this));
    }

    /** Declares that the other owner cannot end before this one. */
    public void nestIn(LeaseOwner other) {
        outer = other;
        // It may keep the leases of this one at any time
        other.holdCount.incrementAndGet();
    }

    public void addWithOuter(List<LeaseOwner> owners) {
        for (LeaseOwner next = this; next != null && !owners.contains(next); next = next.outer) {
            owners.add(next);
        }
    }

    /** Whether this owner is, or is nested in, one of the given ones. */
    public boolean isWithinAny(List<LeaseOwner> owners) {
        LeaseOwner enclosing = outer;
        return owners.contains(this) || enclosing != null && enclosing.isWithinAny(owners);
    }

    /** Whether others may wait for a lock of this owner. The saga of a step may get one at any time. */
    public boolean mayHoldLease() {
        return holdCount.get() > 0 || outer != null;
    }

    /** Counts the operations that run in a thread's transactions, which will keep their keys and leases. */
    public void countOperations(int change) {
        holdCount.addAndGet(change);
    }

    public synchronized void add(Hold hold) {
        holdCount.incrementAndGet();
        holds.add(hold);
        byLock.computeIfAbsent(hold.lock, _ -> new LinkedHashSet<>()).add(hold);
    }

    public synchronized void remove(Hold hold) {
        if (holds.remove(hold)) {
            holdCount.decrementAndGet();
            byLock.computeIfPresent(hold.lock, (_, ofLock) -> ofLock.remove(hold) && ofLock.isEmpty() ? null : ofLock);
        }
    }

    /** Changes the kind of a hold. {@link #find} then prefers the others. */
    public synchronized void change(Hold hold, Hold.Kind kind) {
        hold.kind = kind;
        if (holds.contains(hold)) {
            Objects.requireNonNull(byLock.get(hold.lock)).addFirst(hold);
        }
    }

    public synchronized boolean hasHolds() {
        return !holds.isEmpty();
    }

    /** Returns the holds, latest first. */
    public synchronized List<Hold> holds() {
        return List.copyOf(holds.reversed());
    }

    /** Returns the latest hold on the lock that matches. The filter must not block. */
    public synchronized @Nullable Hold find(Resource lock, Predicate<Hold> filter) {
        SequencedSet<Hold> ofLock = byLock.get(lock);
        return ofLock == null
                ? null
                : ofLock.reversed().stream().filter(filter).findFirst().orElse(null);
    }

    /** Returns the waits of this owner and of those that are nested in it, oldest first. */
    public List<Wait> waits() {
        return List.copyOf(waits);
    }
}
