package io.coordination.sample.purchase;

import io.coordination.annotation.AtomicOperation;
import io.coordination.sample.news.SeatNews.Change;
import io.coordination.sample.news.SeatNewsReporter;
import io.coordination.sample.sale.CheckThenActRepository;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** The first step of a purchase: reserves the seat for the buyer. */
@Service
class Reservations {

    private final CheckThenActRepository seats;
    private final JdbcClient jdbc;
    private final Timelines timelines;
    private final SeatNewsReporter newsReporter;
    private final OrderRepository orders;

    Reservations(
            CheckThenActRepository seats,
            JdbcClient jdbc,
            Timelines timelines,
            SeatNewsReporter newsReporter,
            OrderRepository orders) {
        this.seats = seats;
        this.jdbc = jdbc;
        this.timelines = timelines;
        this.newsReporter = newsReporter;
        this.orders = orders;
    }

    @AtomicOperation(name = "reserve", rollback = "release", durable = true)
    @Transactional
    void reserve(Order order) {
        PurchaseRefusedException.throwUnlessSuccessful(
                seats.reserveForPurchase(order.id(), order.seatId(), order.buyer()));
        orders.create(order);
        timelines.recordStep(order, "seat reserved");
        newsReporter.report(order.id(), order.seatId(), Change.RESERVED);
    }

    /**
     * Releases only the reservation that this purchase made. An earlier reservation is kept, even if it belongs to the
     * same buyer.
     */
    @Transactional
    void release(Order order) {
        if (orders.findState(order.id()).isEmpty()) {
            // The reservation was never committed
            return;
        }
        int released = jdbc.sql("""
                        update seat set reserved_by = null, reserved_in = null
                        where id = :seat and reserved_in = :purchase""")
                .param("seat", order.seatId())
                .param("purchase", order.id())
                .update();
        // This step is rolled back last, so any charge has already been refunded.
        orders.cancel(order.id());
        if (released > 0) {
            timelines.recordRollback(order, "seat free again");
            newsReporter.report(order.id(), order.seatId(), Change.FREE_AGAIN);
        }
    }
}
