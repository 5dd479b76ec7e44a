package io.coordination.sample.purchase;

import io.coordination.annotation.AtomicOperation;
import io.coordination.sample.news.SeatNews.Change;
import io.coordination.sample.news.SeatNewsReporter;
import io.coordination.sample.sale.CheckThenActRepository;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** The last step of a purchase: the buyer gets the ticket. */
@Service
class Tickets {

    private final CheckThenActRepository seats;
    private final JdbcClient jdbc;
    private final Timelines timelines;
    private final SeatNewsReporter newsReporter;
    private final OrderRepository orders;

    Tickets(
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

    @AtomicOperation(name = "issue", rollback = "recall", durable = true)
    @Transactional
    void issue(Order order) {
        PurchaseRefusedException.throwUnlessSuccessful(seats.sell(order.seatId(), order.buyer(), order.id()));
        if (order.fault() == Fault.OUT_OF_PAPER) {
            throw new PurchaseRefusedException(
                    HttpStatus.SERVICE_UNAVAILABLE,
                    "The printer is out of paper. Your payment was refunded, and the seat is free again.");
        }
        orders.updateState(order.id(), OrderState.ISSUED);
        timelines.recordStep(order, "ticket issued");
        newsReporter.report(order.id(), order.seatId(), Change.SOLD);
    }

    /**
     * The last step needs a rollback too: the purchase may time out, or the instance may die, before the purchase has
     * succeeded.
     */
    @Transactional
    void recall(Order order) {
        int recalled = jdbc.sql("delete from sale where purchase = :purchase")
                .param("purchase", order.id())
                .update();
        if (recalled > 0) {
            timelines.recordRollback(order, "ticket recalled");
            newsReporter.report(order.id(), order.seatId(), Change.RECALLED);
        }
    }
}
