package io.coordination.benchmarks.listeners;

import javax.sql.DataSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionTemplate;

/** Delivers orders through db-scheduler, with one task per order. */
final class ScheduledTasks implements OrderDelivery, DisposableBean {

    private final DbScheduler<Order> scheduler;

    ScheduledTasks(
            Shipping shipping,
            DataSource dataSource,
            TransactionTemplate transactionTemplate,
            @Value(THREADS) int threads) {
        scheduler = new DbScheduler<>(
                new TransactionAwareDataSourceProxy(dataSource),
                transactionTemplate,
                threads,
                Order.class,
                shipping::ship);
    }

    @Override
    public void publish(Order order) {
        scheduler.schedule(order.id(), order);
        // enableImmediateExecution would poll for the row before the commit
        AfterCommit.register(scheduler::triggerPoll);
    }

    @Override
    public boolean hasStoredMessages() {
        return scheduler.hasStoredTasks();
    }

    @Override
    public void destroy() {
        scheduler.stop();
    }
}
