package io.coordination.process;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.lock.StaleTokenException;
import io.coordination.process.Line.Kind;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

/**
 * Performs and reports the work done under a lease. It never checks the lease before writing, because rejecting stale
 * writes is the guard's job.
 */
record LeaseSession(Reporter voice, Ledger ledger, Lease lease, long requestedAt, String details) {

    void begin() {
        voice.report(Kind.GRANTED, lease, requestedAt, details);
        lease.onLost(loss -> {
            long now = System.nanoTime();
            voice.report(new Line(
                    Kind.LOST,
                    lease.resource().key(),
                    lease.token().value(),
                    now,
                    now,
                    now,
                    loss.reason().name()));
        });
    }

    void reportHeld() {
        voice.report(Kind.HELD, lease, requestedAt, details);
    }

    void write() {
        long began = System.nanoTime();
        try {
            ledger.write(lease);
            voice.report(Kind.ACCEPTED, lease, began, details);
        } catch (StaleTokenException stale) {
            voice.report(Kind.REJECTED, lease, began, details);
        } catch (DataAccessException | TransactionException failure) {
            voice.report(Kind.FAILED, lease, began, String.valueOf(failure.getMessage()));
        }
    }

    void release() {
        long began = reportReleasing();
        lease.close();
        reportReleased(began);
    }

    /** Reports the start of the release and returns its time. The caller must release the lease afterwards. */
    long reportReleasing() {
        long began = System.nanoTime();
        voice.report(Kind.RELEASING, lease, began, details);
        return began;
    }

    /** Reports that the release has completed. */
    void reportReleased(long began) {
        long at = System.nanoTime();
        boolean released = lease.state() == LeaseState.RELEASED;
        voice.report(new Line(
                Kind.RELEASED,
                lease.resource().key(),
                lease.token().value(),
                began,
                at,
                released ? at + 1 : at,
                details));
    }
}
