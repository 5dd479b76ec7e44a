package io.coordination.benchmarks.recovery;

import io.coordination.benchmarks.listeners.AfterCommit;
import io.coordination.benchmarks.listeners.DbScheduler;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** db-scheduler with one task for each sale. It stores no result, so the caller waits for a future in memory. */
final class ScheduledSales implements Seller, DisposableBean {

    private final Map<Long, CompletableFuture<Receipt>> pendingReceipts = new ConcurrentHashMap<>();
    private final DbScheduler<Order> scheduler;

    ScheduledSales(
            Ledger ledger, DataSource applicationDataSource, CompetitorPool pool, TransactionTemplate transaction) {
        DataSource dataSource = new TransactionAwareDataSourceProxy(applicationDataSource) {
            @Override
            public Connection getConnection() throws SQLException {
                return TransactionSynchronizationManager.isActualTransactionActive()
                        ? super.getConnection()
                        : pool.dataSource().getConnection();
            }
        };
        scheduler = new DbScheduler<>(dataSource, transaction, Shop.MAXIMUM_THREADS, Order.class, order -> {
            Receipt receipt = ledger.sell(order);
            AfterCommit.register(() ->
                    Objects.requireNonNull(pendingReceipts.remove(order.id())).complete(receipt));
        });
    }

    @Override
    public Receipt sell(Order order) throws InterruptedException, ExecutionException, TimeoutException {
        CompletableFuture<Receipt> receipt = new CompletableFuture<>();
        pendingReceipts.put(order.id(), receipt);
        scheduler.schedule(order.id(), order);
        scheduler.triggerPoll();
        return receipt.get(1, TimeUnit.MINUTES);
    }

    @Override
    public void verify(long sales, Order lastOrder) {
        if (scheduler.hasStoredTasks()) {
            throw new IllegalStateException("db-scheduler must have deleted all tasks, but some remain.");
        }
    }

    @Override
    public void destroy() {
        scheduler.stop();
    }
}
