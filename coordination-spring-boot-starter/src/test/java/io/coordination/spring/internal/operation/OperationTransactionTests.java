package io.coordination.spring.internal.operation;

import static io.coordination.spring.internal.operation.OperationContexts.callOnOtherThread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.AtomicOperation;
import io.coordination.operation.AtomicOperationExecutor;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests annotated operations that are called in a transaction. */
@Tag("aop")
@Tag("integration")
class OperationTransactionTests {

    private static final List<Named<BiConsumer<AssertableApplicationContext, Runnable>>> TRANSACTIONS = List.of(
            Named.of(
                    "@Transactional",
                    (app, work) -> app.getBean(TransactionalService.class).inTransaction(work)),
            Named.of(
                    "a new transaction within another",
                    (app, work) -> app.getBean(TransactionalService.class)
                            .inTransaction(() ->
                                    app.getBean(TransactionalService.class).inNewTransaction(work))),
            Named.of(
                    "TransactionTemplate",
                    (app, work) -> new TransactionTemplate(app.getBean(PlatformTransactionManager.class))
                            .executeWithoutResult(status -> work.run())));

    private static final List<Named<Consumer<Accounts>>> DEPOSITS = List.of(
            Named.of("a value", Accounts::deposit),
            Named.of("a stage", accounts -> accounts.depositAndReturnStage().join()),
            Named.of("a value, in its own transaction", Accounts::depositTransactionally));

    @Test
    void nextOperationWithSameKeySeesCommittedData() {
        run(app -> {
            Accounts accounts = app.getBean(Accounts.class);
            AtomicOperationExecutor operations = app.getBean(AtomicOperationExecutor.class);
            TRANSACTIONS.forEach(transaction -> DEPOSITS.forEach(named -> {
                Consumer<Accounts> deposit = named.getPayload();
                int before = accounts.amount();
                CompletableFuture<?>[] nextOperation = new CompletableFuture<?>[1];
                transaction.getPayload().accept(app, () -> {
                    deposit.accept(accounts);
                    deposit.accept(accounts);
                    nextOperation[0] = callOnOtherThread(() -> {
                        deposit.accept(accounts);
                        return "done";
                    });
                    await().until(() -> operations.counts().queued().containsValue(1));
                });
                nextOperation[0].join();
                assertThat(accounts.amount())
                        .as(transaction.getName() + ", " + named.getName())
                        .isEqualTo(before + 3);
            }));
        });
    }

    @Test
    void rollbackWaitsForTheOnlyConnectionToBeReleased() {
        run(
                app -> {
                    Accounts accounts = app.getBean(Accounts.class);
                    assertThatIllegalStateException()
                            .isThrownBy(() ->
                                    app.getBean(TransactionalService.class).inTransaction(() -> accounts.charge("1")));
                    await().untilAsserted(() -> assertThat(accounts.refunds()).hasSize(1));
                },
                "spring.datasource.hikari.maximum-pool-size=1");
    }

    private static void run(Consumer<AssertableApplicationContext> test, String... properties) {
        OperationContexts.withDatabaseAnd(Accounts.class, TransactionalService.class)
                .withPropertyValues(properties)
                .run(app -> {
                    assertThat(app).hasNotFailed();
                    JdbcTemplate jdbc = app.getBean(JdbcTemplate.class);
                    jdbc.execute("create table account (amount int)");
                    jdbc.execute("insert into account values (0)");
                    jdbc.execute("create table refund (id int auto_increment, what varchar(500))");
                    test.accept(app);
                });
    }

    static class TransactionalService {

        @Transactional
        public void inTransaction(Runnable work) {
            work.run();
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void inNewTransaction(Runnable work) {
            work.run();
        }
    }

    static class Accounts {

        private final JdbcTemplate jdbc;

        Accounts(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @AtomicOperation(key = "'account'")
        public void deposit() {
            jdbc.update("update account set amount = ?", amount() + 1);
        }

        @AtomicOperation(key = "'account'")
        @Transactional
        public void depositTransactionally() {
            deposit();
        }

        @AtomicOperation(key = "'account'")
        public CompletableFuture<String> depositAndReturnStage() {
            deposit();
            return CompletableFuture.completedFuture("done");
        }

        @AtomicOperation(rollback = "refund")
        @Transactional
        public void charge(String order) {
            throw new IllegalStateException("card declined");
        }

        @Transactional
        public void refund(String order, Throwable cause) {
            jdbc.update("insert into refund (what) values (?)", order + " because " + cause.getMessage());
        }

        int amount() {
            Integer amount = jdbc.queryForObject("select amount from account", Integer.class);
            return amount == null ? 0 : amount;
        }

        List<String> refunds() {
            return jdbc.queryForList("select what from refund order by id", String.class);
        }
    }
}
