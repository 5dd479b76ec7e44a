package io.coordination.sample.sale;

import io.coordination.annotation.WithLock;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Implements the same sale with and without a lock. The simulated buyers of the load test call these methods. */
@Service
class TicketSalesService {

    private final CheckThenActRepository seats;

    TicketSalesService(CheckThenActRepository seats) {
        this.seats = seats;
    }

    /** Can sell a seat twice to concurrent buyers. A transaction alone does not prevent that. */
    @Transactional
    SaleOutcome buyWithoutLock(long seatId, String buyer) {
        return seats.sell(seatId, buyer);
    }

    /** The lock is taken before the transaction begins, and released after it has ended. The commit is fenced. */
    @WithLock(name = "seat", key = "#seatId")
    @Transactional
    SaleOutcome buyWithLock(long seatId, String buyer) {
        return seats.sell(seatId, buyer);
    }

    @WithLock(name = "seat", key = "#seatId")
    @Transactional
    SaleOutcome reserve(long seatId, String buyer) {
        return seats.reserve(seatId, buyer);
    }

    @WithLock(name = "seat", key = "#seatId")
    @Transactional
    SaleOutcome release(long seatId, String buyer) {
        return seats.release(seatId, buyer);
    }
}
