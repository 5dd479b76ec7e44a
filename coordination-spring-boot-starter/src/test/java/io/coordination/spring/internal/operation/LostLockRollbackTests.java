package io.coordination.spring.internal.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.Resource;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.spring.internal.transaction.Shop.Access;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class LostLockRollbackTests {

    static class Checkout {

        private final List<String> events = new CopyOnWriteArrayList<>();

        @AtomicOperation(name = "checkout", rollback = "refund", durable = true)
        @WithLock(name = "product")
        public void buy(long order) {
            events.add("charge " + order);
            if (order == 0) {
                awaitInterrupt();
            }
        }

        private static void awaitInterrupt() {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException interrupted) {
                throw new IllegalStateException("The lock is lost.", interrupted);
            }
        }

        public void refund(long order) {
            events.add("refund " + order);
        }

        public List<String> events() {
            return events;
        }
    }

    @Test
    void callersThatWaitForLockAreServedAfterRollback() {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (Shop shop = Shop.start(
                Server.POSTGRESQL.createDatabase(),
                Access.JDBC,
                List.of(Checkout.class),
                "coordination.operations.concurrency=8")) {
            Checkout checkout = shop.bean(Checkout.class);
            DistributedLockManager locks = shop.bean(DistributedLockManager.class);
            Resource product = Resource.named("product");
            CompletableFuture<?> first = CompletableFuture.runAsync(() -> checkout.buy(0), threads);
            Shop.await(() -> checkout.events().contains("charge 0"));
            List<CompletableFuture<Void>> waiting = Stream.of(1, 2)
                    .map(order -> CompletableFuture.runAsync(() -> checkout.buy(order), threads))
                    .toList();
            Shop.await(() -> locks.status(product).orElseThrow().waiting() == 2);

            assertThat(locks.revoke(product)).isPresent();

            waiting.forEach(CompletableFuture::join);
            assertThatThrownBy(first::join).hasCauseInstanceOf(LeaseLostException.class);
            assertThat(checkout.events()).startsWith("charge 0", "refund 0").contains("charge 1", "charge 2");
        } finally {
            threads.shutdownNow();
        }
    }
}
