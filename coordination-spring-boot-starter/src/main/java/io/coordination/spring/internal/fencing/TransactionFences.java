package io.coordination.spring.internal.fencing;

import io.coordination.jdbc.internal.transaction.FenceStore;
import io.coordination.jdbc.internal.transaction.FenceStore.Protection;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.lock.Lease;
import io.coordination.lock.LockedWorkListener;
import io.coordination.lock.internal.FencingListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.Ordered;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.transaction.support.DefaultTransactionStatus;

/**
 * Fences each read-write transaction that begins under a fenced lease, or in which such a lease is acquired.
 * Thread-safe.
 */
public final class TransactionFences implements FencingListener, LockedWorkListener, Ordered {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private final Supplier<FenceStore> store;
    private final Supplier<Optional<LoadedEntities>> entities;
    private final boolean isDefault;
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private volatile @Nullable Supplier<List<Lease>> leasesOfThread;

    /** The leases whose tokens this thread has stored for its next transaction. */
    private final ThreadLocal<@Nullable Raised> raised = new ThreadLocal<>();

    /** @param hasCurrentEntities whether the thread's entities were re-read afterwards */
    private record Raised(List<Lease> leases, boolean hasCurrentEntities) {}

    /** @param isDefault whether all locks are fenced, in which case an unsupported database is no error */
    public TransactionFences(
            Supplier<FenceStore> store, Supplier<Optional<LoadedEntities>> entities, boolean isDefault) {
        this.store = store;
        this.entities = entities;
        this.isDefault = isDefault;
    }

    @Override
    public void connect(Supplier<List<Lease>> ofCallingThread) {
        leasesOfThread = ofCallingThread;
    }

    /** Returns false if the application has defined a lock manager of its own. */
    boolean isConnected() {
        return leasesOfThread != null;
    }

    FenceStore store() {
        return store.get();
    }

    private List<Lease> leasesToFence(@Nullable ThreadTransaction outer) {
        Supplier<List<Lease>> supplier = leasesOfThread;
        List<Lease> leases = supplier == null ? List.of() : supplier.get();
        return leases.isEmpty() || outer == null
                ? leases
                : leases.stream()
                        .filter(lease -> !TransactionFence.isHandledBy(outer, lease))
                        .toList();
    }

    // ---- a lock inside a transaction

    @Override
    public void beforeWork(List<Lease> leases) {
        ThreadTransaction transaction = ThreadTransaction.open();
        if (transaction == null) {
            return;
        }
        TransactionFence fence = TransactionFence.of(transaction);
        if (!fence.tryLeaveToInnerTransaction(leases) && !transaction.isReadOnly()) {
            List<Lease> added = leases.stream()
                    .filter(lease -> !fence.covers(lease) && !TransactionFence.isHandledBy(transaction.outer(), lease))
                    .toList();
            if (!added.isEmpty()) {
                Protection protection = lock(transaction, added);
                fence.addLocked(added, protection);
                if (protection == Protection.SNAPSHOT_UNKNOWN) {
                    throw unknownSnapshot(added.get(0));
                }
            }
        }
    }

    private static IllegalStateException unknownSnapshot(Lease lease) {
        return new IllegalStateException("The lock " + lease.resource().name() + " must be acquired before this"
                + " REPEATABLE READ transaction reads. It does not run in the application's default database, whose fence table would show whether another"
                + " holder has committed since. So an update could be lost. Acquire the lock before the transaction"
                + " begins, or use READ_COMMITTED.");
    }

    private Protection lock(ThreadTransaction transaction, List<Lease> leases) {
        Protection protection;
        try {
            protection = store.get().lock(transaction, leases);
        } catch (RuntimeException failure) {
            // The statement may have aborted the transaction, and the caller may catch the exception
            transaction.watch();
            throw failure;
        }
        if (protection == Protection.UNSUPPORTED) {
            reportUnsupported(leases.get(0));
        }
        return protection;
    }

    private void reportUnsupported(Lease lease) {
        String problem = "The lock " + lease.resource().name() + " cannot fence its transaction. That needs PostgreSQL,"
                + " MariaDB or MySQL, or H2 as the application's only DataSource, and a transaction manager that exposes"
                + " its connection. Check the fencing token yourself, and set fenced = false.";
        if (!isDefault) {
            throw new IllegalStateException(problem);
        }
        if (hasWarned.compareAndSet(false, true)) {
            log.warn("{} This is logged once.", problem);
        }
    }

    // ---- a transaction inside a lock

    /** Runs before the entities are re-read. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    /**
     * Stores the tokens early if entities are about to be re-read, so that the transaction need not read them again.
     */
    @Override
    public void beforeWork(Lease lease) {
        List<Lease> leases = ThreadTransaction.innermost() == null ? leasesToFence(null) : List.of();
        LoadedEntities loaded = leases.isEmpty() ? null : entities.get().orElse(null);
        if (loaded != null && loaded.exist()) {
            raised.set(new Raised(store.get().raise(leases), true));
        }
    }

    void beforeBegin(DefaultTransactionStatus status) {
        if (status.isReadOnly() || !(status.getTransaction() instanceof JdbcTransactionObjectSupport)) {
            return;
        }
        List<Lease> leases = leasesToFence(ThreadTransaction.innermost());
        Raised earlier = raised.get();
        if (!leases.isEmpty() && (earlier == null || !earlier.leases().containsAll(leases))) {
            raised.set(new Raised(store.get().raise(leases), false));
        }
    }

    void afterBegin(ThreadTransaction transaction) {
        List<Lease> leases = transaction.isReadOnly() ? List.of() : leasesToFence(transaction.outer());
        if (leases.isEmpty()) {
            return;
        }
        Raised ahead = raised.get();
        raised.remove();
        List<Lease> remaining = new ArrayList<>(leases);
        List<Lease> checked = ahead == null
                ? List.of()
                : leases.stream().filter(ahead.leases()::contains).toList();
        if (!checked.isEmpty() && store.get().checkAtCommit(transaction, checked)) {
            TransactionFence.of(transaction).addChecked(checked);
            remaining.removeAll(checked);
        }
        if (!remaining.isEmpty()) {
            Protection protection = lock(transaction, remaining);
            // Not every driver can tell that the transaction has not read yet
            TransactionFence.of(transaction)
                    .addLocked(remaining, protection == Protection.SNAPSHOT_UNKNOWN ? Protection.CURRENT : protection);
        }
        LoadedEntities loaded = entities.get().orElse(null);
        if (loaded != null && (ahead == null || !ahead.hasCurrentEntities() || !remaining.isEmpty())) {
            loaded.reread(leases.get(leases.size() - 1));
        }
    }
}
