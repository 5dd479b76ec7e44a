package io.coordination.spring.internal.lock;

import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseFrame;
import io.coordination.lock.LeaseLostException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The transaction that Spring has bound to the calling thread. */
public final class ThreadBoundTransaction implements RunningTransaction {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    @Override
    public boolean adopt(Lease lease) {
        if (ThreadTransaction.current() == null) {
            return false;
        }
        LeaseFrame frame = enter(lease);
        TransactionSynchronizationManager.registerSynchronization(
                new ReleaseSynchronization(lease, frame, TransactionLeases.register(lease)));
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

    private record ReleaseSynchronization(Lease lease, LeaseFrame frame, TransactionLeases transactionLeases)
            implements TransactionSynchronization {

        @Override
        public void beforeCommit(boolean readOnly) {
            LostLeases.throwIfLost(lease);
        }

        @Override
        public void afterCompletion(int status) {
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
}
