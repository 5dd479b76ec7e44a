package io.coordination.stack.shop;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.SchedulerLock;
import io.coordination.annotation.WithLock;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import net.javacrumbs.shedlock.core.LockAssert;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * A service that uses each annotation and records what has happened on this instance. Each instance has its own jobs,
 * so that jobs run on every Spring Boot version under test.
 */
@Service
public class Shop {

    private final Set<String> events = ConcurrentHashMap.newKeySet();

    public Set<String> events() {
        return events;
    }

    @WithLock(name = "seat", key = "#seat", waitAtMost = "0s")
    public void sell(String seat) {
        events.add("sold " + seat);
    }

    @AtomicOperation(name = "charge", id = "#order.id", rollback = "refund", durable = true)
    @Transactional
    public Order charge(Order order) {
        events.add("charged " + order.summary());
        if (order.id().startsWith("declined")) {
            throw new IllegalStateException("The card is declined.");
        }
        return order;
    }

    void refund(Order order) {
        events.add("refunded " + order.summary());
    }

    @CausalListener("transient")
    public void onTransient(Order order) {
        events.add("transient " + order.summary());
    }

    @CausalListener("durable")
    public void onDurable(Order order) {
        events.add("durable " + order.summary());
    }

    @Scheduled(fixedDelay = 2_000)
    @SchedulerLock(name = "invoices-${coordination.node-id:test}")
    public void invoice() {
        events.add("job");
    }

    @Scheduled(fixedDelay = 2_000)
    @net.javacrumbs.shedlock.spring.annotation.SchedulerLock(name = "reminders-${coordination.node-id:test}")
    public void remind() {
        LockAssert.assertLocked();
        events.add("ShedLock job");
    }
}
