package io.coordination.spring.internal.lock;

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
import io.coordination.spring.internal.operation.OperationContexts;
import io.coordination.test.FaultyStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** Tests each kind of method with several locks. */
@Tag("integration")
class SeveralLocksCallTests {
    private static final Resource ACCOUNT_A = Resource.of("account", "a");
    private static final Resource ACCOUNT_B = Resource.of("account", "b");
    private static final Resource AUDIT = Resource.named("audit");

    @Test
    void blockingCallReentersLocksAndFailsIfOneIsLost() {
        run((bank, locks) -> {
            bank.transfer("b", "a", () -> {
                Lease lease = locks.current().orElseThrow();
                bank.transfer(
                        "b",
                        "c",
                        () -> assertThat(locks.current().orElseThrow().token())
                                .isEqualTo(lease.byResource().get(ACCOUNT_B).token()));
                assertThat(heldResources(locks)).containsExactlyInAnyOrder(ACCOUNT_A, ACCOUNT_B);
            });
            assertThatExceptionOfType(LeaseLostException.class)
                    .isThrownBy(() -> bank.transfer("a", "b", () -> locks.revoke(ACCOUNT_B)));
        });
    }

    @Test
    void stageHoldsAllLocksUntilItCompletes() {
        run((bank, locks) -> {
            CompletableFuture<String> work = new CompletableFuture<>();
            CompletableFuture<String> result = bank.transferAsync("a", "b", work);
            assertThat(heldResources(locks)).containsExactlyInAnyOrder(ACCOUNT_A, ACCOUNT_B);
            work.complete("done");
            assertThat(result.join()).isEqualTo("done");

            CompletableFuture<String> neverCompleting = bank.transferAsync("a", "b", new CompletableFuture<>());
            locks.revoke(ACCOUNT_A);
            assertThat(OperationContexts.awaitFailure(neverCompleting)).isInstanceOf(LeaseLostException.class);
        });
    }

    @Test
    void subscriptionReentersLocksOfEnclosingSubscription() {
        run((bank, locks) -> {
            Mono<Integer> count = Mono.fromSupplier(() -> heldResources(locks).size());
            assertThat(bank.transferReactive("a", "b", bank.transferReactive("b", "c", count))
                            .block())
                    .isEqualTo(3);
            assertThat(bank.transferReactive("a", "b", bank.transferReactiveOperation("c", "b", count))
                            .block())
                    .isEqualTo(3);
            assertThat(bank.transferReactiveOperation("a", "b", bank.transferReactive("b", "a", count))
                            .block())
                    .isEqualTo(2);
        });
    }

    @Test
    void cancelingWaitingSubscriptionReleasesAcquiredLocks() {
        run((bank, locks) -> {
            Lease otherLease =
                    locks.acquireAsync(ACCOUNT_B, LockOptions.defaults()).join();
            Disposable waiting = bank.transferReactive("a", "b", Mono.just(1)).subscribe();
            assertThat(heldResources(locks)).containsExactlyInAnyOrder(ACCOUNT_A, ACCOUNT_B);
            waiting.dispose();
            assertThat(heldResources(locks)).containsExactly(ACCOUNT_B);
            otherLease.close();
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
            assertThat(duringRollback).containsExactly(ACCOUNT_A, ACCOUNT_B);
        });
    }

    @Test
    void busyLockDeterminesWhetherCallIsSkipped() {
        run((bank, locks) -> {
            Lease audit = locks.acquireAsync(AUDIT, LockOptions.defaults()).join();
            assertThat(bank.runAudit()).isEmpty();
            assertThat(heldResources(locks))
                    .as("the account's minimum hold must not apply")
                    .containsExactly(AUDIT);
            audit.close();

            Lease account =
                    locks.acquireAsync(ACCOUNT_A, LockOptions.defaults()).join();
            assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(bank::runAudit);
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
                    assertThat(app.getBean(Bank.class).runWithOptionalLocks()).isEqualTo("ran");
                    assertThatExceptionOfType(LockNotAcquiredException.class)
                            .isThrownBy(app.getBean(Bank.class)::runWithMandatorySecondLock);
                });
    }

    @Test
    void eachLockUsesTheSettingsOfItsName() {
        OperationContexts.with(Bank.class)
                .withPropertyValues("coordination.locks.names.audit.lease=1h")
                .run(app -> {
                    Map<Resource, Duration> remaining =
                            app.getBean(Bank.class).runAudit().orElseThrow();
                    assertThat(remaining.get(ACCOUNT_A)).isLessThan(Duration.ofMinutes(1));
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
                        app.getBean(Bank.class).transfer("a", "b", () -> jdbc.update("insert into entry values (1)"));
                        assertThat(heldResources(locks)).containsExactlyInAnyOrder(ACCOUNT_A, ACCOUNT_B);
                        locks.revoke(ACCOUNT_B);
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
                    for (Resource staleResource : List.of(ACCOUNT_A, ACCOUNT_B)) {
                        assertThatExceptionOfType(StaleTokenException.class)
                                .isThrownBy(() -> app.getBean(Bank.class).transfer("a", "b", () -> {
                                    Lease lease = locks.current().orElseThrow();
                                    guard.shutOut(
                                            staleResource,
                                            lease.byResource()
                                                    .get(staleResource)
                                                    .token());
                                    app.getBean(TransactionTemplate.class)
                                            .executeWithoutResult(status -> guard.check(lease));
                                }))
                                .withMessageContaining(staleResource.toString());
                    }
                });
    }

    private static List<Resource> heldResources(DistributedLockManager locks) {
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
        public void transfer(String from, String to, Runnable body) {
            body.run();
        }

        @WithLock(name = "account", key = "#from")
        @WithLock(name = "account", key = "#to", onLost = OnLost.INTERRUPT)
        public CompletableFuture<String> transferAsync(String from, String to, CompletableFuture<String> work) {
            return work;
        }

        @WithLock(name = "account", key = "{#from, #to}")
        public Mono<Integer> transferReactive(String from, String to, Mono<Integer> work) {
            return work;
        }

        @AtomicOperation
        @WithLock(name = "account", key = "{#from, #to}")
        public Mono<Integer> transferReactiveOperation(String from, String to, Mono<Integer> work) {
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
        public Optional<Map<Resource, Duration>> runAudit() {
            return Optional.of(locks.current().orElseThrow().byResource().values().stream()
                    .collect(Collectors.toMap(Lease::resource, Lease::remaining)));
        }

        @WithLock(name = "first", waitAtMost = "0s", onStoreFailure = OnStoreFailure.PROCEED)
        @WithLock(name = "second", onStoreFailure = OnStoreFailure.PROCEED)
        public String runWithOptionalLocks() {
            return "ran";
        }

        @WithLock(name = "first", waitAtMost = "0s", onStoreFailure = OnStoreFailure.PROCEED)
        @WithLock("second")
        public void runWithMandatorySecondLock() {}
    }
}
