package io.coordination.r2dbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessageRefusedException;
import io.coordination.causal.Subscriber;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseLostException;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.spring.message.ReactiveMessages;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

/** Verifies that the lock encloses a reactive transaction, regardless of how the transaction is started. */
@Timeout(60)
class TransactionTests {

    private static final Postgres DATABASE = Postgres.create("transactions");

    private static ConfigurableApplicationContext bank;
    private static Accounts accounts;
    private static DistributedLockManager locks;

    private final String id = UUID.randomUUID().toString();
    private final Resource resource = Resource.of("account", id);

    @BeforeAll
    static void start() {
        bank = Bank.withUrl(DATABASE.r2dbcUrl()).run();
        accounts = bank.getBean(Accounts.class);
        locks = bank.getBean(DistributedLockManager.class);
    }

    @AfterAll
    static void stop() {
        bank.close();
    }

    @BeforeEach
    void openAccount() {
        DATABASE.openAccount(id);
    }

    @AfterEach
    void awaitCleanState() {
        await().until(this::isFree);
        awaitEndOfTransactions();
    }

    @ParameterizedTest
    @ValueSource(strings = {"same method", "flux", "inner method", "operator", "operation", "outer", "outer operation"})
    void transactionCommitsOnlyWhileTheLeaseIsHeld(String variant) {
        UnaryOperator<Mono<Void>> runVariant = work -> switch (variant) {
            case "same method" -> accounts.runInLockedTransaction(id, work);
            case "flux" -> accounts.runInLockedFluxTransaction(id, work).then();
            case "inner method" -> accounts.runLocked(id, accounts.runInTransaction(work));
            case "operator" -> accounts.runLocked(id, operator().transactional(work));
            case "operation" -> accounts.runAsTransactionalOperation(id, work);
            case "outer" ->
                accounts.runInTransaction(accounts.runLocked(id, work).onErrorComplete());
            default ->
                accounts.runInTransaction(accounts.runAsOperation(id, work).onErrorComplete());
        };
        runVariant.apply(accounts.incrementBalance(id)).block();
        assertThat(DATABASE.balance(id)).isEqualTo(1);

        assertThatThrownBy(runVariant.apply(accounts.incrementBalance(id).then(loseLease()))::block)
                .satisfiesAnyOf(
                        failure -> assertThat(failure).isInstanceOf(LeaseLostException.class),
                        failure -> assertThat(failure).hasCauseInstanceOf(LeaseLostException.class));
        awaitEndOfTransactions();
        assertThat(DATABASE.balance(id)).isEqualTo(1);
    }

    @Test
    void messagesAreSentOnlyAfterACommit() {
        ReactiveMessages messages = bank.getBean(ReactiveMessages.class);
        List<String> received = new CopyOnWriteArrayList<>();
        bank.getBean(CrossInstanceSynchronizer.class)
                .subscribe(Subscriber.of(
                        id, String.class, message -> received.add(message.payload() + " at " + DATABASE.balance(id))));

        Mono<Void> refused = messages.publishAfterCommit(id, "rolled back")
                .then(messages.publishAfterCommit(id, "x".repeat(100_000)));
        assertThatThrownBy(accounts.runInTransaction(refused)::block).isInstanceOf(MessageRefusedException.class);
        accounts.runInTransaction(messages.publishAfterCommit(id, "first")
                        .then(messages.publishAfterCommit(id, "second"))
                        .then(accounts.incrementBalance(id)))
                .block();
        messages.publishAfterCommit(id, "alone").block();

        await().untilAsserted(() -> assertThat(received).containsExactly("first at 1", "second at 1", "alone at 1"));
    }

    @Test
    void programmaticLeaseInTheContextIsChecked() throws InterruptedException {
        try (Lease lease = locks.acquire(resource)) {
            Mono<Void> write = accounts.runInTransaction(
                            accounts.incrementBalance(id).then(loseLease()))
                    .contextWrite(Context.of(Lease.class, lease));

            assertThatThrownBy(write::block).isInstanceOf(LeaseLostException.class);
        }
        assertThat(DATABASE.balance(id)).isZero();
    }

    @Test
    void transactionsUnderOneLockAreIndependent() {
        String otherId = id + "-other";
        DATABASE.openAccount(otherId);
        CompletableFuture<Void> hasWritten = new CompletableFuture<>();
        CompletableFuture<Void> hasCommitted = new CompletableFuture<>();
        Mono<Void> failing = accounts.runInTransaction(accounts.incrementBalance(otherId)
                .then(signal(hasWritten))
                .then(Mono.fromFuture(hasCommitted))
                .then(Mono.error(new IllegalStateException())));
        Mono<Void> succeeding = Mono.fromFuture(hasWritten)
                .then(accounts.runInTransaction(accounts.incrementBalance(id)))
                .then(signal(hasCommitted));

        accounts.runLocked(id, Mono.when(failing.onErrorComplete(), succeeding)).block();

        assertThat(DATABASE.balance(id)).isEqualTo(1);
        assertThat(DATABASE.balance(otherId)).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void outerTransactionKeepsTheLockUntilCompletion(boolean isOperation) {
        Mono<Long> token = Mono.deferContextual(
                context -> Mono.just(context.get(Lease.class).token().value()));
        Mono<Long> first = isOperation ? accounts.runAsOperation(id, token) : accounts.runLocked(id, token);
        Mono<Long> inNewTransaction = accounts.runInNewTransaction(accounts.runLockedWithoutWait(id, token));

        accounts.runInTransaction(first.flatMap(outerToken -> Flux.concat(
                                first, inNewTransaction, accounts.runLockedWithoutWait(id, token))
                        .doOnNext(reentered -> assertThat(reentered).isEqualTo(outerToken))
                        .then(Mono.fromRunnable(
                                () -> assertThat(locks.status(resource)).isPresent()))))
                .block();

        assertThat(isFree()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void concurrentCallsInOneTransactionAreSerialized(boolean isOperation) {
        Mono<Void> increment = isOperation
                ? accounts.runAsOperation(id, accounts.incrementBalance(id))
                : accounts.runLocked(id, accounts.incrementBalance(id));

        accounts.runInTransaction(Flux.range(0, 50).flatMap(index -> increment).then())
                .block();

        assertThat(DATABASE.balance(id)).isEqualTo(50);
    }

    @Test
    void lockIsBusyForAConcurrentCallInTheTransaction() {
        CompletableFuture<Void> hasEntered = new CompletableFuture<>();
        Mono<Void> holder = accounts.runLocked(id, signal(hasEntered).then(Mono.never()));
        Mono<Void> second = Mono.fromFuture(hasEntered).then(accounts.runLockedWithoutWait(id, Mono.empty()));

        assertThatThrownBy(accounts.runInTransaction(Mono.when(holder, second))::block)
                .isInstanceOf(LockNotAcquiredException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void cancellationRollsBackAndReleasesTheLock(boolean isOuter) {
        CompletableFuture<Void> hasWritten = new CompletableFuture<>();
        Mono<Void> write = accounts.incrementBalance(id).then(signal(hasWritten));
        Mono<Void> call = isOuter
                ? accounts.runInTransaction(accounts.runLocked(id, write).then(Mono.never()))
                : accounts.runInLockedTransaction(id, write.then(Mono.never()));
        Disposable subscription = call.subscribe();
        hasWritten.join();

        subscription.dispose();

        awaitEndOfTransactions();
        assertThat(DATABASE.balance(id)).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void cancellationJustBeforeTheCommitRollsBack(boolean isOperation) {
        CompletableFuture<Void> isCommitting = new CompletableFuture<>();
        CompletableFuture<Void> mayCommit = new CompletableFuture<>();
        Mono<Void> work = TransactionSynchronizationManager.forCurrentTransaction()
                .doOnNext(transaction -> transaction.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public Mono<Void> beforeCommit(boolean readOnly) {
                        return signal(isCommitting).then(Mono.fromFuture(mayCommit));
                    }
                }))
                .then(accounts.incrementBalance(id));
        Disposable subscription = (isOperation
                        ? accounts.sellAsFlux(id, work, () -> {}).then()
                        : accounts.runInLockedTransaction(id, work))
                .subscribe();
        isCommitting.join();

        subscription.dispose();
        await().until(this::isFree);
        mayCommit.complete(null);

        awaitEndOfTransactions();
        assertThat(DATABASE.balance(id)).isZero();
    }

    @Test
    void cancellationDuringTheCommitKeepsTheLock() throws Exception {
        pauseCommit();
        try (Connection blocker = DATABASE.jdbc().getDataSource().getConnection()) {
            blocker.createStatement().execute("select pg_advisory_lock(1)");
            Disposable subscription = accounts.runInLockedTransaction(id, accounts.incrementBalance(id))
                    .subscribe();
            await().until(() -> countSessions("wait_event = 'advisory'") == 1);

            subscription.dispose();

            assertThat(isFree()).isFalse();
        }
        await().until(this::isFree);
        assertThat(DATABASE.balance(id)).isEqualTo(1);
    }

    @Test
    void operationCannotBeCancelledDuringItsCommit() throws Exception {
        pauseCommit();
        AtomicOperationExecutor operations = bank.getBean(AtomicOperationExecutor.class);
        CompletableFuture<Void> result;
        try (Connection blocker = DATABASE.jdbc().getDataSource().getConnection()) {
            blocker.createStatement().execute("select pg_advisory_lock(1)");
            result = accounts.runAsTransactionalOperation(id, accounts.incrementBalance(id))
                    .toFuture();
            await().until(() -> countSessions("wait_event = 'advisory'") == 1);

            assertThat(operations.operations())
                    .isNotEmpty()
                    .noneMatch(running -> operations
                            .find(running.id())
                            .filter(handle -> handle.cancel("the test"))
                            .isPresent());
        }
        result.join();
        assertThat(DATABASE.balance(id)).isEqualTo(1);
    }

    @Test
    void subscriberThatCancelsDuringTheCommitGetsNoRefund() throws Exception {
        pauseCommit();
        AtomicBoolean isRefunded = new AtomicBoolean();
        try (Connection blocker = DATABASE.jdbc().getDataSource().getConnection()) {
            blocker.createStatement().execute("select pg_advisory_lock(1)");
            Disposable subscription = accounts.sellAsFlux(id, accounts.incrementBalance(id), () -> isRefunded.set(true))
                    .subscribe();
            await().until(() -> countSessions("wait_event = 'advisory'") == 1);

            subscription.dispose();

            await().until(() ->
                    bank.getBean(AtomicOperationExecutor.class).operations().isEmpty());
        }
        awaitEndOfTransactions();
        assertThat(DATABASE.balance(id)).isEqualTo(1);
        assertThat(isRefunded).isFalse();
    }

    /** Makes the commit of an update of this account wait for the advisory lock 1. */
    private void pauseCommit() {
        DATABASE.jdbc().execute("""
                create or replace function pause() returns trigger language plpgsql as
                    'begin perform pg_advisory_xact_lock(1); return null; end';
                drop trigger if exists pause on account;
                create constraint trigger pause after update on account deferrable initially deferred
                    for each row when (new.id = '%s') execute function pause()""".formatted(id));
    }

    @Test
    void detachedTransactionCommitsAfterItsMethodReturns() {
        CompletableFuture<Void> hasBegun = new CompletableFuture<>();
        CompletableFuture<Void> mayWrite = new CompletableFuture<>();
        Mono<Void> detached = accounts.runInTransaction(
                signal(hasBegun).then(Mono.fromFuture(mayWrite)).then(accounts.incrementBalance(id)));
        accounts.runLocked(id, Mono.deferContextual(context -> {
                    detached.contextWrite(context).subscribe();
                    return Mono.fromFuture(hasBegun);
                }))
                .block();

        mayWrite.complete(null);

        await().until(() -> DATABASE.balance(id) == 1);
    }

    @Test
    void fencedUpdateRejectsStaleToken() {
        accounts.setBalance(id, 5).block();
        DATABASE.jdbc().update("update account set token = ? where id = ?", Long.MAX_VALUE, id);

        assertThatThrownBy(accounts.setBalance(id, 6)::block).hasMessage("Stale token");
        assertThat(DATABASE.balance(id)).isEqualTo(5);
    }

    private static TransactionalOperator operator() {
        return TransactionalOperator.create(bank.getBean(R2dbcTransactionManager.class));
    }

    private Mono<Void> loseLease() {
        return Mono.fromRunnable(() -> assertThat(locks.revoke(resource)).isPresent());
    }

    private static Mono<Void> signal(CompletableFuture<Void> reached) {
        return Mono.fromRunnable(() -> reached.complete(null));
    }

    private boolean isFree() {
        try {
            Optional<Lease> lease =
                    locks.tryAcquire(resource, LockOptions.defaults().withWaitAtMost(Duration.ZERO));
            lease.ifPresent(Lease::closeAndWait);
            return lease.isPresent();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void awaitEndOfTransactions() {
        await().until(() -> countSessions("application_name = 'r2dbc-postgresql' and state <> 'idle'") == 0);
    }

    private static int countSessions(String condition) {
        return DATABASE.jdbc()
                .queryForObject(
                        "select count(*) from pg_stat_activity where datname = current_database() and " + condition,
                        Integer.class);
    }
}
