package io.coordination.cache.internal;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the cache changes of a transaction, or of a method call, until it has ended. A pure state machine: its
 * methods return the changes to apply now. Thread-safe.
 */
public final class UnitOfWork {

    public enum Outcome {
        COMMITTED,
        ROLLED_BACK,
        /** Some or all of the data may have changed. */
        UNKNOWN
    }

    private final @Nullable UnitOfWork parent;
    private final long beganAt;
    private final boolean isReadOnly;
    private CacheChanges pending = new CacheChanges();
    private @Nullable Outcome outcome;
    private volatile boolean hasChanges;
    private volatile boolean isIndependent;
    private final AtomicInteger suspensions = new AtomicInteger();
    private final int parentSuspensionsAtBegin;

    /**
     * @param parent the enclosing unit, whose uncommitted data this one can read or write
     * @param beganAt a {@linkplain CacheCoordinator#now logical time} from before the unit's snapshot
     */
    public UnitOfWork(@Nullable UnitOfWork parent, long beganAt, boolean isReadOnly) {
        this.parent = parent;
        this.parentSuspensionsAtBegin = parent == null ? 0 : parent.suspensions.get();
        this.beganAt = beganAt;
        this.isReadOnly = isReadOnly && (parent == null || parent.isReadOnly);
    }

    public boolean hasParent() {
        return parent != null;
    }

    public long beganAt() {
        return beganAt;
    }

    /** Notes that data may have been committed regardless of the parent, so that evictions must not wait for it. */
    public void markIndependent() {
        isIndependent = true;
    }

    /** Notes that this transaction has made way for other work, which makes the running children independent. */
    public void onSuspended() {
        suspensions.incrementAndGet();
    }

    public boolean readsOnlyCommittedData() {
        return isReadOnly && !hasChanges();
    }

    /** Makes even a read-only unit hold back its loads. */
    public void holdLoads() {
        hasChanges = true;
    }

    /** Whether this unit or a parent holds back any change. Takes no lock. */
    public boolean hasChanges() {
        return hasChanges || parent != null && parent.hasChanges();
    }

    public synchronized boolean evicts(CacheSlot slot) {
        return pending.evicts(slot) || parent != null && parent.evicts(slot);
    }

    /** Returns the value that is held back for the slot. */
    public synchronized Optional<CacheValue> find(CacheSlot slot) {
        return Optional.ofNullable(pending.values.get(slot))
                .or(() -> parent == null || pending.evicts(slot) ? Optional.empty() : parent.find(slot));
    }

    /** Adds changes. Those that arrive after the end share its outcome, except that their evictions always apply. */
    public synchronized CacheChanges add(CacheChanges changes) {
        boolean hasOnlyCommittedData = readsOnlyCommittedData() && !changes.hasEvictions();
        pending.addAll(changes);
        if (outcome != null) {
            return release(outcome == Outcome.ROLLED_BACK ? Outcome.UNKNOWN : outcome);
        }
        hasChanges = true;
        return hasOnlyCommittedData ? release(Outcome.COMMITTED) : new CacheChanges();
    }

    /** Drops the values and keeps the evictions, because a part of the work was rolled back. */
    public synchronized void onPartialRollback() {
        pending.discardValues(value -> true);
    }

    /** Returns a copy of the evictions that are held back. */
    public synchronized CacheChanges evictions() {
        return pending.onlyEvictions();
    }

    /** Ends the unit. Only the first outcome counts. */
    public synchronized CacheChanges end(Outcome result) {
        outcome = outcome == null ? result : outcome;
        return release(outcome);
    }

    private CacheChanges release(Outcome result) {
        CacheChanges released = pending;
        pending = new CacheChanges();
        hasChanges = false;
        released.discardValues(value -> result != Outcome.COMMITTED);
        released.values.replaceAll((slot, value) -> value.readNoLaterThan(beganAt));
        if (parent == null || released.isEmpty()) {
            return result == Outcome.ROLLED_BACK ? new CacheChanges() : released;
        }
        CacheChanges due = parent.add(released);
        boolean mayHaveCommitted = isIndependent || parent.suspensions.get() != parentSuspensionsAtBegin;
        return mayHaveCommitted && due.isEmpty() ? released.onlyEvictions() : due;
    }
}
