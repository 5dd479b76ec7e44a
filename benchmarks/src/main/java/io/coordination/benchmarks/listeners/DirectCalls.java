package io.coordination.benchmarks.listeners;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The upper bound for throughput: after the commit, a thread pool calls the handler in a transaction. No message is
 * stored.
 */
final class DirectCalls implements OrderDelivery, DisposableBean {

    private final Shipping shipping;
    private final TransactionTemplate transactionTemplate;
    private final ExecutorService handlerExecutor;

    DirectCalls(Shipping shipping, TransactionTemplate transactionTemplate, @Value(THREADS) int threads) {
        this.shipping = shipping;
        this.transactionTemplate = transactionTemplate;
        this.handlerExecutor = Executors.newFixedThreadPool(threads);
    }

    @Override
    public void publish(Order order) {
        AfterCommit.register(() -> handlerExecutor.execute(
                () -> transactionTemplate.executeWithoutResult(status -> shipping.ship(order))));
    }

    @Override
    public boolean hasStoredMessages() {
        return false;
    }

    @Override
    public void destroy() {
        handlerExecutor.shutdown();
    }
}
