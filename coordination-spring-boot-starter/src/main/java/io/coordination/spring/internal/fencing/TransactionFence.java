package io.coordination.spring.internal.fencing;

import io.coordination.jdbc.internal.transaction.FenceStore.Protection;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionOutcome;
import io.coordination.lock.FencingToken;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.lock.Resource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The leases by which one transaction is fenced. */
public final class TransactionFence {

    /**
     * @param isLocked whether later holders wait for the transaction, rather than make its commit fail
     * @param part the part of the transaction that has the lock, if a rollback to a savepoint can release it
     */
    private record Entry(
            FencingToken token,
            Protection protection,
            boolean isLocked,
            @Nullable TransactionOutcome part) {}

    private final ThreadTransaction transaction;
    private final Map<Resource, Entry> entries = new HashMap<>();
    private final List<Lease> leases = new ArrayList<>();

    /** Collects the leases of a method that is about to suspend this transaction. Null at other times. */
    private @Nullable List<Lease> ofSuspendingMethod;

    /** This transaction holds these leases until it ends, but the methods that needed their fences have returned. */
    private final Set<Lease> finished = Collections.newSetFromMap(new IdentityHashMap<>(0));

    private TransactionFence(ThreadTransaction transaction) {
        this.transaction = transaction;
    }

    static TransactionFence of(ThreadTransaction transaction) {
        return transaction.attribute(TransactionFence.class, TransactionFence::new);
    }

    /** Whether the thread's transaction is known to see all that earlier holders of the lease have committed. */
    public static boolean hasCurrentSnapshot(Lease lease) {
        ThreadTransaction transaction = ThreadTransaction.open();
        Entry entry = transaction == null ? null : of(transaction).find(lease.resource());
        return entry != null && entry.token().equals(lease.token()) && entry.protection() == Protection.CURRENT;
    }

    /**
     * Whether an inner transaction must leave the lease alone. An outer transaction that has locked the resource
     * already keeps other holders out, and the inner one would wait for it forever.
     */
    static boolean isHandledBy(@Nullable ThreadTransaction outermost, Lease lease) {
        for (ThreadTransaction outer = outermost; outer != null; outer = outer.outer()) {
            TransactionFence fence = of(outer);
            Entry entry = fence.find(lease.resource());
            if (fence.finished.contains(lease) || entry != null && entry.isLocked() && outer.isOpen()) {
                return true;
            }
        }
        return false;
    }

    private @Nullable Entry find(Resource resource) {
        Entry entry = entries.get(resource);
        return entry == null || entry.part() != null && entry.part().isRolledBackToSavepoint() ? null : entry;
    }

    boolean covers(Lease lease) {
        Entry entry = find(lease.resource());
        return entry != null
                && entry.token().equals(lease.token())
                && entry.protection() != Protection.SNAPSHOT_UNKNOWN;
    }

    void addChecked(List<Lease> raised) {
        add(raised, Protection.CURRENT, false, null);
    }

    void addLocked(List<Lease> locked, Protection protection) {
        boolean isLocked = protection == Protection.CURRENT || protection == Protection.SNAPSHOT_UNKNOWN;
        add(locked, protection, isLocked, transaction.isInSavepoint() ? TransactionOutcome.track(transaction) : null);
    }

    private void add(List<Lease> added, Protection protection, boolean isLocked, @Nullable TransactionOutcome part) {
        if (leases.isEmpty()) {
            // The manager's own check covers only leases that have a frame
            transaction.beforeCommit(() -> leases.stream()
                    .filter(lease -> lease.state() == LeaseState.LOST)
                    .forEach(Lease::ensureHeld));
        }
        leases.addAll(added);
        added.forEach(lease -> entries.put(lease.resource(), new Entry(lease.token(), protection, isLocked, part)));
    }

    /** Ignores new leases until the returned action runs, because their method has a transaction of its own. */
    Runnable expectSuspension() {
        List<Lease> previous = ofSuspendingMethod;
        List<Lease> collected = new ArrayList<>();
        ofSuspendingMethod = collected;
        return () -> {
            finished.addAll(collected);
            ofSuspendingMethod = previous;
        };
    }

    /** Returns whether the leases belong to a method that suspends this transaction. */
    boolean tryLeaveToInnerTransaction(List<Lease> acquired) {
        return ofSuspendingMethod != null && ofSuspendingMethod.addAll(acquired);
    }
}
