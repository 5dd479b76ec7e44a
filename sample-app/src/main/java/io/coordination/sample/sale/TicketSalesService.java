package io.coordination.sample.sale;

import io.coordination.annotation.WithLock;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.lock.DistributedLockManager;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Implements the same sale with and without a lock. The simulated buyers of the load test call these methods. */
@Service
class TicketSalesService {

    private final CheckThenActRepository seats;
    private final DistributedLockManager locks;
    private final JdbcFencingGuard fencingGuard;

    TicketSalesService(CheckThenActRepository seats, DistributedLockManager locks, JdbcFencingGuard fencingGuard) {
        this.seats = seats;
        this.locks = locks;
        this.fencingGuard = fencingGuard;
    }

    /** Can sell a seat twice to concurrent buyers. A transaction alone does not prevent that. */
    @Transactional
    SaleOutcome buyWithoutLock(long seatId, String buyer) {
        return seats.sell(seatId, buyer);
    }

    /** The lock is taken before the transaction begins, and released after it has ended. */
    @WithLock(name = "seat", key = "#seatId")
    @Transactional
    SaleOutcome buyWithLock(long seatId, String buyer) {
        checkFencingToken();
        return seats.sell(seatId, buyer);
    }

    @WithLock(name = "seat", key = "#seatId")
    @Transactional
    SaleOutcome reserve(long seatId, String buyer) {
        checkFencingToken();
        return seats.reserve(seatId, buyer);
    }

    @WithLock(name = "seat", key = "#seatId")
    @Transactional
    SaleOutcome release(long seatId, String buyer) {
        checkFencingToken();
        return seats.release(seatId, buyer);
    }

    /**
     * Fails if the lease is stale. A lease can expire unnoticed, for example while the machine is suspended; the
     * database then rejects the write.
     */
    private void checkFencingToken() {
        fencingGuard.check(locks.current().orElseThrow());
    }
}
