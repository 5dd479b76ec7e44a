package io.coordination.spring.method;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.OnStoreFailure;
import io.coordination.annotation.WhenBusy;
import io.coordination.annotation.WithLock;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.LocalLeaseStore;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.LockStatus;
import io.coordination.lock.OnLost;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.spring.autoconfigure.JdbcFencingAutoConfiguration;
import io.coordination.test.FaultyStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** Tests each kind of method with several locks. */
class SeveralLocksCallTests {
    private static final Resource A = Resource.of("account", "a");
    private static final Resource B = Resource.of("account", "b");
    private static final Resource AUDIT = Resource.named("audit");

    @Test
    void blockingCallReentersKeysAndFailsIfOneIsLost() {
        run((bank, locks) -> {
            bank.blocking("b", "a", () -> {
                Lease lease = locks.current().orElseThrow();
                bank.blocking(
                        "b",
                        "c",
                        () -> assertThat(locks.current().orElseThrow().token())
                                .isEqualTo(lease.byResource().get(B).token()));
                assertThat(held(locks)).containsExactlyInAnyOrder(A, B);
            });
            assertThatExceptionOfType(LeaseLostException.class)
                    .isThrownBy(() -> bank.blocking("a", "b", () -> locks.revoke(B)));
        });
    }

    @Test
    void stageHoldsAllLocksUntilItCompletes() {
        run((bank, locks) -> {
            CompletableFuture<String> work = new CompletableFuture<>();
            CompletableFuture<String> result = bank.stage("a", "b", work);
            assertThat(held(locks)).containsExactlyInAnyOrder(A, B);
            work.complete("done");
            assertThat(result.join()).isEqualTo("done");

            CompletableFuture<String> endless = bank.stage("a", "b", new CompletableFuture<>());
            locks.revoke(A);
            assertThat(OperationContexts.failureOf(endless)).isInstanceOf(LeaseLostException.class);
        });
    }

    @Test
    void subscriptionReentersKeysOfEnclosingSubscription() {
        run((bank, locks) -> {
            Mono<Integer> count = Mono.fromSupplier(() -> held(locks).size());
            assertThat(bank.reactive("a", "b", bank.reactive("b", "c", count)).block())
                    .isEqualTo(3);
            assertThat(bank.reactive("a", "b", bank.reactiveOperation("c", "b", count))
                            .block())
                    .isEqualTo(3);
            assertThat(bank.reactiveOperation("a", "b", bank.reactive("b", "a", count))
                            .block())
                    .isEqualTo(2);
        });
    }

    @Test
    void cancelingWaitingSubscriptionReleasesAcquiredLocks() {
        run((bank, locks) -> {
            Lease other = locks.acquireAsync(B, LockOptions.defaults()).join();
            Disposable waiting = bank.reactive("a", "b", Mono.just(1)).subscribe();
            assertThat(held(locks)).containsExactlyInAnyOrder(A, B);
            waiting.dispose();
            assertThat(held(locks)).containsExactly(B);
            other.close();
        });
    }

    @Test
    void operationHoldsAllLocksDuringRollback() {
        run((bank, locks) -> {
            List<Resource> duringRollback = new CopyOnWriteArrayList<>();
            assertThatThrownBy(() -> bank.failingOperation(
                            "b",
                            "a",
                            () -> duringRollback.addAll(
                                    locks.current().orElseThrow().byResource().keySet())))
                    .hasMessage("no money");
            assertThat(duringRollback).containsExactly(A, B);
        });
    }

    @Test
    void busyLockDeterminesWhetherCallIsSkipped() {
        run((bank, locks) -> {
            Lease audit = locks.acquireAsync(AUDIT, LockOptions.defaults()).join();
            assertThat(bank.audited()).isEmpty();
            assertThat(held(locks))
                    .as("the account's minimum hold must not apply")
                    .containsExactly(AUDIT);
            audit.close();

            Lease account = locks.acquireAsync(A, LockOptions.defaults()).join();
            assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(bank::audited);
            account.close();
        });
    }

    @Test
    void strictestStoreFailurePolicyApplies() {
        FaultyStore store = new FaultyStore(new LocalLeaseStore(new SystemTimeSource()));
        store.onAcquire(FaultyStore.Fault.REQUEST_LOST);
        OperationContexts.with(Bank.class)
                .withBean(LeaseStore.class, () -> store)
                .run(app -> {
                    assertThat(app.getBean(Bank.class).proceedsWithoutBoth()).isEqualTo("ran");
                    assertThatExceptionOfType(LockNotAcquiredException.class)
                            .isThrownBy(app.getBean(Bank.class)::requiresSecondLock);
                });
    }

    @Test
    void eachLockUsesTheSettingsOfItsName() {
        OperationContexts.with(Bank.class)
                .withPropertyValues("coordination.locks.names.audit.lease=1h")
                .run(app -> {
                    Map<Resource, Duration> remaining =
                            app.getBean(Bank.class).audited().orElseThrow();
                    assertThat(remaining.get(A)).isLessThan(Duration.ofMinutes(1));
                    assertThat(remaining.get(AUDIT)).isGreaterThan(Duration.ofMinutes(1));
                });
    }

    @Test
    void outerTransactionDoesNotCommitIfOneLockIsLost() {
        OperationContexts.withDatabaseAnd(Bank.class).run(app -> {
            DistributedLockManager locks = app.getBean(DistributedLockManager.class);
            JdbcTemplate jdbc = app.getBean(JdbcTemplate.class);
            jdbc.execute("create table entry (id int)");

            assertThatExceptionOfType(LeaseLostException.class)
                    .isThrownBy(() -> app.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
                        app.getBean(Bank.class).blocking("a", "b", () -> jdbc.update("insert into entry values (1)"));
                        assertThat(held(locks)).containsExactlyInAnyOrder(A, B);
                        locks.revoke(B);
                    }));

            assertThat(jdbc.queryForList("select id from entry")).isEmpty();
            assertThat(locks.locks()).isEmpty();
            assertThat(locks.current()).isEmpty();
        });
    }

    @Test
    void guardChecksEachKeyOfCurrentLease() {
        OperationContexts.withDatabaseAnd(Bank.class)
                .withConfiguration(AutoConfigurations.of(JdbcFencingAutoConfiguration.class))
                .run(app -> {
                    DistributedLockManager locks = app.getBean(DistributedLockManager.class);
                    JdbcFencingGuard guard = app.getBean(JdbcFencingGuard.class);
                    for (Resource stale : List.of(A, B)) {
                        assertThatExceptionOfType(StaleTokenException.class)
                                .isThrownBy(() -> app.getBean(Bank.class).blocking("a", "b", () -> {
                                    Lease lease = locks.current().orElseThrow();
                                    guard.shutOut(
                                            stale, lease.byResource().get(stale).token());
                                    app.getBean(TransactionTemplate.class)
                                            .executeWithoutResult(status -> guard.check(lease));
                                }))
                                .withMessageContaining(stale.toString());
                    }
                });
    }

    private static List<Resource> held(DistributedLockManager locks) {
        return locks.locks().stream()
                .filter(lock -> lock.held() != null)
                .map(LockStatus::resource)
                .toList();
    }

    private static void run(BiConsumer<Bank, DistributedLockManager> check) {
        OperationContexts.with(Bank.class).run(app -> {
            DistributedLockManager locks = app.getBean(DistributedLockManager.class);
            check.accept(app.getBean(Bank.class), locks);
            assertThat(locks.whenIdle()).succeedsWithin(Duration.ofSeconds(20));
        });
    }

    static class Bank {
        private final DistributedLockManager locks;

        Bank(DistributedLockManager locks) {
            this.locks = locks;
        }

        @WithLock(name = "account", key = "{#from, #to}")
        public void blocking(String from, String to, Runnable body) {
            body.run();
        }

        @WithLock(name = "account", key = "#from")
        @WithLock(name = "account", key = "#to", onLost = OnLost.INTERRUPT)
        public CompletableFuture<String> stage(String from, String to, CompletableFuture<String> work) {
            return work;
        }

        @WithLock(name = "account", key = "{#from, #to}")
        public Mono<Integer> reactive(String from, String to, Mono<Integer> work) {
            return work;
        }

        @AtomicOperation
        @WithLock(name = "account", key = "{#from, #to}")
        public Mono<Integer> reactiveOperation(String from, String to, Mono<Integer> work) {
            return work;
        }

        @AtomicOperation(rollback = "undo")
        @WithLock(name = "account", key = "{#from, #to}")
        public void failingOperation(String from, String to, Runnable rollback) {
            throw new IllegalStateException("no money");
        }

        public void undo(String from, String to, Runnable rollback) {
            rollback.run();
        }

        @WithLock(name = "account", key = "'a'", minimumHold = "1h")
        @WithLock(name = "audit", waitAtMost = "0s", whenBusy = WhenBusy.SKIP)
        public Optional<Map<Resource, Duration>> audited() {
            return Optional.of(locks.current().orElseThrow().byResource().values().stream()
                    .collect(Collectors.toMap(Lease::resource, Lease::remaining)));
        }

        @WithLock(name = "first", waitAtMost = "0s", onStoreFailure = OnStoreFailure.PROCEED)
        @WithLock(name = "second", onStoreFailure = OnStoreFailure.PROCEED)
        public String proceedsWithoutBoth() {
            return "ran";
        }

        @WithLock(name = "first", waitAtMost = "0s", onStoreFailure = OnStoreFailure.PROCEED)
        @WithLock("second")
        public void requiresSecondLock() {}
    }
}
