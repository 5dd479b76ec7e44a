package io.coordination.sample.news;

import io.coordination.lock.DistributedLockManager;
import io.coordination.sample.instance.Instances;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Raises an event for each change that a purchase makes to its seat. */
@Component
public class SeatNewsReporter {

    private final JdbcClient jdbc;
    private final DistributedLockManager locks;
    private final Instances instances;
    private final ApplicationEventPublisher eventPublisher;

    SeatNewsReporter(
            JdbcClient jdbc,
            DistributedLockManager locks,
            Instances instances,
            ApplicationEventPublisher eventPublisher) {
        this.jdbc = jdbc;
        this.locks = locks;
        this.instances = instances;
        this.eventPublisher = eventPublisher;
    }

    /**
     * Must be called in the transaction of the purchase step, while the seat's lock is held. The news is published only
     * after the commit.
     */
    public void report(String purchase, long seatId, SeatNews.Change change) {
        String seat = jdbc.sql("select row_name || seat_number from seat where id = :seat")
                .param("seat", seatId)
                .query(String.class)
                .single();
        long token = locks.current().orElseThrow().token().value();
        eventPublisher.publishEvent(new SeatNews(seatId, seat, change, purchase, instances.self(), token));
    }
}
