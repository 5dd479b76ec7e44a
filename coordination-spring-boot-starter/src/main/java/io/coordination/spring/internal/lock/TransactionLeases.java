package io.coordination.spring.internal.lock;

import io.coordination.lock.Lease;
import java.util.ArrayList;
import java.util.List;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The leases that one transaction holds. All of them are closed before waiting for the store, so that their releases
 * share one call.
 */
final class TransactionLeases implements TransactionSynchronization {

    private final List<Lease> leases = new ArrayList<>();
    private int closedCount;

    private TransactionLeases() {}

    /** Adds a lease to the calling thread's transaction. */
    static TransactionLeases register(Lease lease) {
        TransactionLeases transactionLeases =
                (TransactionLeases) TransactionSynchronizationManager.getResource(TransactionLeases.class);
        if (transactionLeases == null) {
            transactionLeases = new TransactionLeases();
            transactionLeases.resume();
            TransactionSynchronizationManager.registerSynchronization(transactionLeases);
        }
        transactionLeases.leases.add(lease);
        return transactionLeases;
    }

    /** Closes a lease. After the last lease, waits until the store has released all of them or a release has failed. */
    void close(Lease lease) {
        lease.close();
        if (++closedCount == leases.size()) {
            for (Lease closedLease : leases) {
                if (!closedLease.closeAndWait()) {
                    return;
                }
            }
        }
    }

    @Override
    public void suspend() {
        if (TransactionSynchronizationManager.getResource(TransactionLeases.class) == this) {
            TransactionSynchronizationManager.unbindResource(TransactionLeases.class);
        }
    }

    @Override
    public void resume() {
        TransactionSynchronizationManager.unbindResourceIfPossible(TransactionLeases.class);
        TransactionSynchronizationManager.bindResource(TransactionLeases.class, this);
    }

    /** Unbinds the leases here, because JTA may call {@link #afterCompletion} on another thread. */
    @Override
    public void beforeCompletion() {
        suspend();
    }

    /**
     * Unbinds the leases again, because acquiring a lock after the commit rebinds them once {@link #beforeCompletion}
     * has already run.
     */
    @Override
    public void afterCompletion(int status) {
        suspend();
    }
}
