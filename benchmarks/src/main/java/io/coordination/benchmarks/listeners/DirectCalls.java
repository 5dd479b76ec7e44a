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
final class DirectCalls implements Contender, DisposableBean {

    private final Shipping shipping;
    private final TransactionTemplate transaction;
    private final ExecutorService handlers;

    DirectCalls(Shipping shipping, TransactionTemplate transaction, @Value(THREADS) int threads) {
        this.shipping = shipping;
        this.transaction = transaction;
        this.handlers = Executors.newFixedThreadPool(threads);
    }

    @Override
    public void publish(Order order) {
        AfterCommit.run(() -> handlers.execute(() -> transaction.executeWithoutResult(status -> shipping.ship(order))));
    }

    @Override
    public boolean hasRows() {
        return false;
    }

    @Override
    public void destroy() {
        handlers.shutdown();
    }
}
