package io.coordination.process;

import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LeaseState;
import io.coordination.lock.StaleTokenException;
import io.coordination.process.Line.Kind;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

/**
 * Performs and reports the work done under a lease. It never checks the lease before writing, because rejecting stale
 * writes is the guard's job.
 */
record LeaseSession(Reporter reporter, Ledger ledger, Lease lease, long requestedAt, String details) {

    void begin() {
        reporter.report(Kind.GRANTED, lease, requestedAt, details);
        lease.onLost(loss -> {
            long now = System.nanoTime();
            reporter.report(new Line(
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
        reporter.report(Kind.HELD, lease, requestedAt, details);
    }

    void write() {
        long startedAt = System.nanoTime();
        try {
            ledger.write(lease);
            reporter.report(Kind.ACCEPTED, lease, startedAt, details);
        } catch (StaleTokenException stale) {
            reporter.report(Kind.REJECTED, lease, startedAt, details);
        } catch (DataAccessException | TransactionException | LeaseLostException failure) {
            reporter.report(Kind.FAILED, lease, startedAt, details + ": " + failure);
        }
    }

    void release() {
        long startedAt = reportReleasing();
        lease.close();
        reportReleased(startedAt);
    }

    /** Reports the start of the release and returns its time. The caller must release the lease afterwards. */
    long reportReleasing() {
        long startedAt = System.nanoTime();
        reporter.report(Kind.RELEASING, lease, startedAt, details);
        return startedAt;
    }

    /** Reports that the release has completed. */
    void reportReleased(long startedAt) {
        long releasedAt = System.nanoTime();
        boolean released = lease.state() == LeaseState.RELEASED;
        reporter.report(new Line(
                Kind.RELEASED,
                lease.resource().key(),
                lease.token().value(),
                startedAt,
                releasedAt,
                released ? releasedAt + 1 : releasedAt,
                details));
    }
}
