package io.coordination.sample.purchase;

import io.coordination.annotation.AtomicOperation;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.lock.DistributedLockManager;
import io.coordination.sample.news.Reporter;
import io.coordination.sample.news.SeatNews.What;
import io.coordination.sample.sale.CheckThenAct;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** The last step of a purchase: the buyer gets the ticket. */
@Service
class Tickets {

    private final CheckThenAct seats;
    private final JdbcClient jdbc;
    private final DistributedLockManager locks;
    private final JdbcFencingGuard fence;
    private final Stories stories;
    private final Reporter news;
    private final OrderBook orders;

    Tickets(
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

    @AtomicOperation(name = "issue", rollback = "recall", durable = true)
    @Transactional
    void issue(Order order) {
        fence.check(locks.current().orElseThrow());
        PurchaseRefusedException.unlessDone(seats.sell(order.seatId(), order.buyer(), order.id()));
        if (order.trouble() == Trouble.OUT_OF_PAPER) {
            throw new PurchaseRefusedException(
                    HttpStatus.SERVICE_UNAVAILABLE,
                    "The printer is out of paper. Your money was paid back, the seat is free again.");
        }
        orders.move(order.id(), OrderState.ISSUED);
        stories.ran(order, "ticket issued");
        news.report(order.id(), order.seatId(), What.SOLD);
    }

    /** The last step needs a rollback too: the time may be up, or the instance may die, before the purchase has succeeded. */
    @Transactional
    void recall(Order order) {
        fence.check(locks.current().orElseThrow());
        int recalled = jdbc.sql("delete from sale where purchase = :purchase")
                .param("purchase", order.id())
                .update();
        if (recalled > 0) {
            stories.undone(order, "ticket recalled");
            news.report(order.id(), order.seatId(), What.RECALLED);
        }
    }
}
