package io.coordination.sample.purchase;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.http.HttpStatus;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.stereotype.Component;

/** Simulates an external payment provider. */
@Component
class PaymentProvider implements DisposableBean {

    /** The duration of a slow payment, which exceeds the timeout of a purchase. */
    private static final Duration SLOW_PAYMENT_DELAY = Duration.ofSeconds(8);

    private final ExecutorService executor =
            Executors.newFixedThreadPool(2, new CustomizableThreadFactory("payment-provider-"));
    private final Executor delayedExecutor =
            CompletableFuture.delayedExecutor(SLOW_PAYMENT_DELAY.toMillis(), TimeUnit.MILLISECONDS, executor);

    /** Completes when the card is charged, and fails if it is declined. Ignores cancellation. */
    CompletableFuture<Void> charge(Fault fault) {
        return switch (fault) {
            case CARD_DECLINED ->
                CompletableFuture.failedFuture(new PurchaseRefusedException(
                        HttpStatus.PAYMENT_REQUIRED,
                        "The card was declined. Nothing was charged, and the seat is free again."));
            case SLOW_PAYMENT -> CompletableFuture.runAsync(() -> {}, delayedExecutor);
            default -> CompletableFuture.completedFuture(null);
        };
    }

    @Override
    public void destroy() throws InterruptedException {
        executor.shutdownNow();
        executor.awaitTermination(1, TimeUnit.SECONDS);
    }
}
