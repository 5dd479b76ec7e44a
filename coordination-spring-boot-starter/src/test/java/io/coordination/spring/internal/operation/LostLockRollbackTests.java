package io.coordination.spring.internal.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WithLock;
import io.coordination.journal.DurableOperationException;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.lock.internal.LeaseOwner;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.spring.internal.transaction.Shop.Access;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class LostLockRollbackTests {

    private static final Resource PRODUCT = Resource.named("product");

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

    static class Stubborn {

        private final CompletableFuture<Runnable> nextWork = new CompletableFuture<>();

        @AtomicOperation(name = "stubborn", rollback = "undo", durable = true, interrupt = false)
        @WithLock(name = "product")
        public void buy() {
            nextWork.join().run();
        }

        public void undo() {}

        public CompletableFuture<Runnable> nextWork() {
            return nextWork;
        }
    }

    /** Runs the check while an operation has lost its lock, but is still in its body. */
    private static void checkAfterLoss(ThrowingConsumer<Shop> check) {
        try (Shop shop = Shop.start(Server.POSTGRESQL.createDatabase(), Access.JDBC, List.of(Stubborn.class))) {
            Stubborn stubborn = shop.bean(Stubborn.class);
            CompletableFuture<?> first = CompletableFuture.runAsync(stubborn::buy, Thread.ofPlatform()::start);
            Shop.await(() -> stubborn.nextWork().getNumberOfDependents() == 1);
            assertThat(shop.bean(DistributedLockManager.class).revoke(PRODUCT)).isPresent();

            check.accept(shop);

            assertThatThrownBy(first::join).hasCauseInstanceOf(LeaseLostException.class);
        }
    }

    @Test
    void deadlockOfNextHolderWithTheOperationIsBroken() {
        checkAfterLoss(shop -> {
            DistributedLockManager locks = shop.bean(DistributedLockManager.class);
            Resource stock = Resource.named("stock");
            Runnable takeStock = () -> assertThatNoException().isThrownBy(() -> locks.run(stock, _ -> {}));

            assertThatThrownBy(() -> locks.run(stock, _ -> {
                        shop.bean(Stubborn.class).nextWork().complete(takeStock);
                        // The wait that would time out first is the victim
                        locks.run(PRODUCT, LockOptions.defaults().withWaitAtMost(Duration.ofSeconds(10)), _ -> {});
                    }))
                    .isInstanceOf(DurableOperationException.class)
                    .hasMessageContainingAll("waits for this caller", "holds \"stock\" and waits for \"product\"");
        });
    }

    @Test
    void nextHolderLeavesTheLockToTheOperationUntilThatHasEnded() {
        checkAfterLoss(shop -> {
            DistributedLockManager locks = shop.bean(DistributedLockManager.class);
            CompletableFuture<LeaseOwner> waiter = new CompletableFuture<>();
            FutureTask<String> next = new FutureTask<>(() -> {
                waiter.complete(LeaseOwner.ofThread());
                return locks.call(PRODUCT, _ -> "served");
            });
            Thread.ofPlatform().start(next);

            Shop.await(() -> !waiter.join().waits().isEmpty() && locks.locks().isEmpty());
            assertThat(next).isNotDone();
            shop.bean(Stubborn.class).nextWork().complete(() -> {});

            assertThat(next.get()).isEqualTo("served");
        });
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
            CompletableFuture<?> first = CompletableFuture.runAsync(() -> checkout.buy(0), threads);
            Shop.await(() -> checkout.events().contains("charge 0"));
            List<CompletableFuture<Void>> waiting = Stream.of(1, 2)
                    .map(order -> CompletableFuture.runAsync(() -> checkout.buy(order), threads))
                    .toList();
            Shop.await(() -> locks.status(PRODUCT).orElseThrow().waiting() == 2);

            assertThat(locks.revoke(PRODUCT)).isPresent();

            waiting.forEach(CompletableFuture::join);
            assertThatThrownBy(first::join).hasCauseInstanceOf(LeaseLostException.class);
            assertThat(checkout.events()).startsWith("charge 0", "refund 0").contains("charge 1", "charge 2");
        } finally {
            threads.shutdownNow();
        }
    }
}
