package io.coordination.benchmarks.recovery;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WithLock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.springframework.transaction.annotation.Transactional;

/** Operations that commit a sale and never complete. Spring proxies this bean, so it must not be final. */
class OpenSales {

    private final Ledger ledger;
    private final RollbackRecorder rollbacks;

    OpenSales(Ledger ledger, RollbackRecorder rollbacks) {
        this.ledger = ledger;
        this.rollbacks = rollbacks;
    }

    @AtomicOperation(name = "open", rollback = "refund", durable = true, timeout = "10m")
    public CompletionStage<Receipt> open(Order order) {
        return sellWithoutCompleting(order);
    }

    @AtomicOperation(name = "open-with-lock", rollback = "refund", durable = true, timeout = "10m")
    @WithLock(name = "order", key = "#order.id")
    public CompletionStage<Receipt> openWithLock(Order order) {
        return sellWithoutCompleting(order);
    }

    @Transactional
    public void refund(Order order) {
        rollbacks.onRollbackStarted(order);
        ledger.refund(order);
    }

    private CompletionStage<Receipt> sellWithoutCompleting(Order order) {
        Receipt unused = ledger.sell(order);
        return new CompletableFuture<>();
    }
}
