package io.coordination.spring.internal.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WhenBusy;
import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.RollbackContext;
import io.coordination.spring.internal.lock.OffsetTimeSource;
import io.coordination.spring.method.CallInterruptedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

@Tag("aop")
@Tag("integration")
class LockedOperationTests {

    private static final Resource SALE = Resource.of("sale", "1");

    @Test
    void lockIsHeldDuringBodyAndRollback() {
        run((app, sales, locks, executor) -> {
            assertThatThrownBy(() -> sales.sell("1", () -> {
                        assertThat(executor.current().flatMap(context -> context.lease()))
                                .map(Lease::token)
                                .contains(locks.current().orElseThrow().token());
                        sales.events().add("body " + locks.locks().size());
                        throw new IOException("failed");
                    }))
                    .hasMessage("failed");
            assertThat(sales.events()).containsExactly("body 1", "undone under sale 1");
            assertThat(locks.locks()).isEmpty();
        });
    }

    @Test
    void lockIsAcquiredOnlyWhenOperationStarts() {
        run((app, sales, locks, executor) -> {
            CompletableFuture<Void> work = new CompletableFuture<>();
            CompletableFuture<Void> first = sales.runWithoutLock(work);
            CompletableFuture<Object> second = OperationContexts.callOnOtherThread(() -> sales.sell("1", () -> "sold"));
            await().until(() -> executor.operations().size() == 2);
            assertThat(locks.locks()).isEmpty();
            work.complete(null);
            first.join();
            assertThat(second.join()).isEqualTo("sold");
        });
    }

    @Test
    void busyLockFailsOrSkipsAsConfigured() {
        run((app, sales, locks, executor) -> {
            try (Lease otherLease = locks.acquire(SALE)) {
                otherLease.ensureHeld();
                assertThat(OperationContexts.awaitFailure(
                                OperationContexts.callOnOtherThread(() -> sales.sell("1", () -> "ran"))))
                        .isInstanceOf(LockNotAcquiredException.class);
                assertThat(sales.sellOrSkip("1", () -> "ran")).isEmpty();
                assertThat(sales.sellOrSkipAsync("1", () -> "ran").join()).isEmpty();
                assertThat(sales.sellOrSkipMono("1").blockOptional(Duration.ofSeconds(30)))
                        .isEmpty();
                assertThat(sales.sellOrSkipFlux("1").collectList().block(Duration.ofSeconds(30)))
                        .isEmpty();
                assertThat(executor.operations()).isEmpty();
            }
            assertThat(sales.sellOrSkip("1", () -> "ran")).contains("ran");
            assertThat(sales.sellOrSkipAsync("1", () -> "ran").join()).contains("ran");
            assertThat(sales.sellOrSkipMono("1").block(Duration.ofSeconds(30))).isEqualTo("ran");
            assertThat(sales.sellOrSkipFlux("1").collectList().block(Duration.ofSeconds(30)))
                    .containsExactly("ran");
            assertThat(sales.events()).isEmpty();
        });
    }

    @Test
    void busyLockOfNestedCallDoesNotSkipOuterCall() {
        run((app, sales, locks, executor) -> {
            try (Lease otherLease = locks.acquire(Resource.of("sale", "2"))) {
                otherLease.ensureHeld();
                assertThat(OperationContexts.awaitFailure(OperationContexts.callOnOtherThread(() ->
                                sales.sellOrSkip("1", () -> (String) sales.sell("2", () -> "ran")))))
                        .isInstanceOf(LockNotAcquiredException.class);
            }
        });
    }

    @Test
    void interruptDuringLockWaitRestoresInterruptFlag() {
        run((app, sales, locks, executor) -> {
            try (Lease otherLease = locks.acquire(Resource.named("quiet"))) {
                otherLease.ensureHeld();
                CompletableFuture<Boolean> interruptFlag = OperationContexts.callOnOtherThread(() -> {
                    Thread.currentThread().interrupt();
                    assertThatThrownBy(sales::quiet).isInstanceOf(CallInterruptedException.class);
                    return Thread.interrupted();
                });
                assertThat(interruptFlag.join()).isTrue();
            }
        });
    }

    @Test
    void monoSeesItsLeaseAndCanReenter() {
        run((app, sales, locks, executor) -> {
            assertThat(sales.sellReactively(
                                    "1",
                                    () -> Mono.deferContextual(context -> {
                                        assertThat(context.get(Lease.class).resource())
                                                .isEqualTo(SALE);
                                        return app.getBean(LockingService.class).reenter("1");
                                    }))
                            .block(Duration.ofSeconds(30)))
                    .isEqualTo("re-entered");
            assertThat(locks.locks()).isEmpty();
        });
    }

    @Test
    void lockedMonoCanNestOperationsWithSameLock() {
        run((app, sales, locks, executor) -> {
            assertThat(sales.sellReactively("1", () -> sales.sellOrSkipMono("1"))
                            .block(Duration.ofSeconds(30)))
                    .isEqualTo("ran");
            assertThat(app.getBean(LockingService.class)
                            .runLockedMono("1", () -> sales.sellOrSkipMono("1"))
                            .block(Duration.ofSeconds(30)))
                    .isEqualTo("ran");
            assertThat(locks.locks()).isEmpty();
        });
    }

    @Test
    void lostLeaseCancelsOperationAndPreventsCommit() {
        OperationContexts.withDatabaseAnd(OffsetTimeSource.class, Sales.class).run(app -> {
            Sales sales = createSales(app);
            OffsetTimeSource time = app.getBean(OffsetTimeSource.class);
            DistributedLockManager locks = app.getBean(DistributedLockManager.class);
            assertThatThrownBy(() -> sales.sellInTransaction(
                            () -> time.expire(locks.current().orElseThrow())))
                    .isInstanceOf(LeaseLostException.class);
            assertThat(sales.soldCount()).isZero();
            // The caller is notified immediately. The rollback runs on another thread, and the lock is released
            // afterward.
            await().untilAsserted(() -> {
                assertThat(sales.events()).containsExactly("undone under sale");
                assertThat(locks.locks()).isEmpty();
            });
        });
    }

    @Test
    void lockIsHeldUntilEnclosingTransactionCompletes() {
        OperationContexts.withDatabaseAnd(Sales.class).run(app -> {
            Sales sales = createSales(app);
            DistributedLockManager locks = app.getBean(DistributedLockManager.class);
            transactionTemplate(app).executeWithoutResult(status -> {
                sales.sellInTransaction(() -> {});
                assertThat(locks.locks()).hasSize(1);
                assertThat(locks.current()).map(Lease::resource).contains(Resource.named("sale"));
                assertThat(app.getBean(AtomicOperationExecutor.class).operations())
                        .isEmpty();
                sales.sellInTransaction(() -> {});
            });
            assertThat(locks.locks()).isEmpty();
            assertThat(locks.current()).isEmpty();
            assertThat(sales.soldCount()).isEqualTo(2);
        });
    }

    @Test
    void transactionWithLostLeaseIsNotCommitted() {
        OperationContexts.withDatabaseAnd(OffsetTimeSource.class, Sales.class).run(app -> {
            Sales sales = createSales(app);
            OffsetTimeSource time = app.getBean(OffsetTimeSource.class);
            DistributedLockManager locks = app.getBean(DistributedLockManager.class);
            assertThatThrownBy(() -> transactionTemplate(app).executeWithoutResult(status -> {
                        sales.sellInTransaction(() -> {});
                        time.expire(locks.current().orElseThrow());
                    }))
                    .isInstanceOf(LeaseLostException.class);
            assertThat(sales.soldCount()).isZero();
        });
    }

    private interface Scenario {
        void run(
                AssertableApplicationContext app,
                Sales sales,
                DistributedLockManager locks,
                AtomicOperationExecutor executor)
                throws Exception;
    }

    private static void run(Scenario scenario) {
        OperationContexts.withDatabaseAnd(Sales.class, LockingService.class)
                .withPropertyValues(OperationContexts.ONE_SLOT)
                .run(app -> scenario.run(
                        app,
                        app.getBean(Sales.class),
                        app.getBean(DistributedLockManager.class),
                        app.getBean(AtomicOperationExecutor.class)));
    }

    private static Sales createSales(AssertableApplicationContext app) {
        assertThat(app).hasNotFailed();
        app.getBean(JdbcTemplate.class).execute("create table sale (id int auto_increment primary key)");
        return app.getBean(Sales.class);
    }

    private static TransactionTemplate transactionTemplate(AssertableApplicationContext app) {
        return new TransactionTemplate(app.getBean(PlatformTransactionManager.class));
    }

    static class LockingService {

        @WithLock(name = "sale", key = "#id")
        Mono<String> runLockedMono(String id, Supplier<Mono<String>> body) {
            return body.get();
        }

        @WithLock(name = "sale", key = "#id", waitAtMost = "0s")
        Mono<String> reenter(String id) {
            return Mono.just("re-entered");
        }
    }

    static class Sales {

        private final JdbcTemplate jdbc;
        private final List<String> events = new CopyOnWriteArrayList<>(new ArrayList<>());

        Sales(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        List<String> events() {
            return events;
        }

        @AtomicOperation(rollback = "undo")
        @WithLock(name = "sale", key = "#id", waitAtMost = "0s")
        Object sell(String id, Callable<?> body) throws Exception {
            return body.call();
        }

        void undo(RollbackContext context) {
            Resource resource = context.lease() == null ? null : context.lease().resource();
            events.add(
                    resource == null
                            ? "undone without a lock"
                            : ("undone under " + resource.name() + " " + resource.key()).trim());
        }

        @AtomicOperation
        CompletableFuture<Void> runWithoutLock(CompletableFuture<Void> work) {
            return work;
        }

        @AtomicOperation(rollback = "undo")
        @WithLock(name = "sale", key = "#id", waitAtMost = "0s", whenBusy = WhenBusy.SKIP)
        Optional<String> sellOrSkip(String id, Callable<String> body) throws Exception {
            return Optional.of(body.call());
        }

        @AtomicOperation(rollback = "undo")
        @WithLock(name = "sale", key = "#id", waitAtMost = "0s", whenBusy = WhenBusy.SKIP)
        CompletableFuture<Optional<String>> sellOrSkipAsync(String id, Supplier<String> body) {
            return CompletableFuture.completedFuture(Optional.of(body.get()));
        }

        @AtomicOperation(rollback = "undo")
        @WithLock(name = "sale", key = "#id", waitAtMost = "0s", whenBusy = WhenBusy.SKIP)
        Mono<String> sellOrSkipMono(String id) {
            return Mono.just("ran");
        }

        @AtomicOperation(rollback = "undo")
        @WithLock(name = "sale", key = "#id", waitAtMost = "0s", whenBusy = WhenBusy.SKIP)
        Flux<String> sellOrSkipFlux(String id) {
            return Flux.just("ran");
        }

        @AtomicOperation
        @WithLock("quiet")
        void quiet() {}

        @AtomicOperation
        @WithLock(name = "sale", key = "#id")
        Mono<String> sellReactively(String id, Supplier<Mono<String>> body) {
            return body.get();
        }

        @AtomicOperation(rollback = "undo")
        @WithLock("sale")
        @Transactional
        public void sellInTransaction(Runnable afterInsert) {
            jdbc.update("insert into sale default values");
            afterInsert.run();
        }

        Integer soldCount() {
            return jdbc.queryForObject("select count(*) from sale", Integer.class);
        }
    }
}
