package io.coordination.spring.method;

import io.coordination.lock.Lease;
import java.util.ArrayList;
import java.util.List;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The leases that one transaction keeps. All are closed before it waits for the store, so that their releases share a call. */
final class TransactionLeases implements TransactionSynchronization {

    private final List<Lease> leases = new ArrayList<>();
    private int closed;

    private TransactionLeases() {}

    /** Adds a lease to those of the calling thread's transaction. */
    static TransactionLeases joinedBy(Lease lease) {
        TransactionLeases all =
                (TransactionLeases) TransactionSynchronizationManager.getResource(TransactionLeases.class);
        if (all == null) {
            all = new TransactionLeases();
            all.resume();
            TransactionSynchronizationManager.registerSynchronization(all);
        }
        all.leases.add(lease);
        return all;
    }

    /** After the last one, waits until the store has released them, or has failed to. */
    void close(Lease lease) {
        lease.close();
        if (++closed == leases.size()) {
            for (Lease each : leases) {
                if (!each.closeAndWait()) {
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

    /** JTA may call {@link #afterCompletion} on another thread. */
    @Override
    public void beforeCompletion() {
        suspend();
    }

    /** A lock that is taken after the commit binds its leases after {@link #beforeCompletion}. */
    @Override
    public void afterCompletion(int status) {
        suspend();
    }
}
