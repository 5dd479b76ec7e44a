package io.coordination.benchmarks.listeners;

import javax.sql.DataSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionTemplate;

/** Delivers orders through db-scheduler, with one task per order. */
final class ScheduledTasks implements Contender, DisposableBean {

    private final DbScheduler<Order> scheduler;

    ScheduledTasks(
            Shipping shipping, DataSource dataSource, TransactionTemplate transaction, @Value(THREADS) int threads) {
        scheduler = new DbScheduler<>(
                new TransactionAwareDataSourceProxy(dataSource), transaction, threads, Order.class, shipping::ship);
    }

    @Override
    public void publish(Order order) {
        scheduler.schedule(order.id(), order);
        // enableImmediateExecution would poll for the row before the commit
        AfterCommit.run(scheduler::wake);
    }

    @Override
    public boolean hasRows() {
        return scheduler.hasRows();
    }

    @Override
    public void destroy() {
        scheduler.stop();
    }
}
