package io.coordination.spring.internal.lock;

import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseFrame;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.internal.Leases;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The transaction that Spring has bound to the calling thread. */
public final class ThreadBoundTransaction implements RunningTransaction {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    @Override
    public boolean adopt(Lease lease) {
        ThreadTransaction transaction = ThreadTransaction.current();
        if (transaction == null) {
            return false;
        }
        LeaseFrame frame = enter(lease);
        TransactionLeases all = transaction.attribute(TransactionLeases.class, unused -> new TransactionLeases());
        all.leases.add(lease);
        TransactionSynchronizationManager.registerSynchronization(
                new ReleaseSynchronization(transaction, lease, frame, all));
        log.debug(
                "The lock {} was acquired inside the transaction {} and is held until that transaction completes",
                lease.resource(),
                TransactionSynchronizationManager.getCurrentTransactionName());
        return true;
    }

    private static LeaseFrame enter(Lease lease) {
        try {
            return lease.enter();
        } catch (LeaseLostException lost) {
            lease.close();
            throw lost;
        }
    }

    private record ReleaseSynchronization(
            ThreadTransaction transaction, Lease lease, LeaseFrame frame, TransactionLeases transactionLeases)
            implements TransactionSynchronization {

        @Override
        public void beforeCommit(boolean readOnly) {
            Leases.throwIfLost(lease);
        }

        @Override
        public void afterCompletion(int status) {
            // Not before the callbacks of operations, whose rollbacks may need the lock
            transaction.withRealStatus(status, this::release);
        }

        private void release(int status) {
            try {
                frame.close();
            } catch (LeaseLostException lost) {
                if (status != STATUS_ROLLED_BACK) {
                    log.warn("The lease was lost while its transaction was being committed", lost);
                }
            } finally {
                transactionLeases.close(lease);
            }
        }
    }

    /** The leases of one transaction. All are closed before waiting for the store, so that their releases share one call. */
    private static final class TransactionLeases {

        private final List<Lease> leases = new ArrayList<>();

        private int closedCount;

        /** Closes a lease. After the last lease, waits until the store has released all of them or a release has failed. */
        void close(Lease lease) {
            lease.close();
            if (++closedCount == leases.size()) {
                Leases.closeAndWait(leases);
            }
        }
    }
}
