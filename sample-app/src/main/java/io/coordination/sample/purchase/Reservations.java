package io.coordination.sample.purchase;

import io.coordination.annotation.AtomicOperation;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.lock.DistributedLockManager;
import io.coordination.sample.news.Reporter;
import io.coordination.sample.news.SeatNews.What;
import io.coordination.sample.sale.CheckThenAct;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** The first step of a purchase: nobody else gets the seat meanwhile. */
@Service
class Reservations {

    private final CheckThenAct seats;
    private final JdbcClient jdbc;
    private final DistributedLockManager locks;
    private final JdbcFencingGuard fence;
    private final Stories stories;
    private final Reporter news;
    private final OrderBook orders;

    Reservations(
            CheckThenAct seats,
            JdbcClient jdbc,
            DistributedLockManager locks,
            JdbcFencingGuard fence,
            Stories stories,
            Reporter news,
            OrderBook orders) {
        this.seats = seats;
        this.jdbc = jdbc;
        this.locks = locks;
        this.fence = fence;
        this.stories = stories;
        this.news = news;
        this.orders = orders;
    }

    @AtomicOperation(name = "reserve", rollback = "release", durable = true)
    @Transactional
    void reserve(Order order) {
        fence.check(locks.current().orElseThrow());
        PurchaseRefusedException.unlessDone(seats.reserveIn(order.id(), order.seatId(), order.buyer()));
        orders.begin(order);
        stories.ran(order, "seat reserved");
        news.report(order.id(), order.seatId(), What.RESERVED);
    }

    /** Touches no reservation but the one of this purchase: not an earlier one of the buyer, and not somebody else's. */
    @Transactional
    void release(Order order) {
        if (orders.state(order.id()).isEmpty()) {
            // The transaction of reserve was not committed
            return;
        }
        fence.check(locks.current().orElseThrow());
        int released = jdbc.sql("""
                        update seat set reserved_by = null, reserved_until = null, reserved_in = null
                        where id = :seat and reserved_in = :purchase""")
                .param("seat", order.seatId())
                .param("purchase", order.id())
                .update();
        // It is undone last: whatever was paid is paid back by now.
        orders.giveUp(order.id());
        if (released > 0) {
            stories.undone(order, "seat free again");
            news.report(order.id(), order.seatId(), What.FREE_AGAIN);
        }
    }
}
