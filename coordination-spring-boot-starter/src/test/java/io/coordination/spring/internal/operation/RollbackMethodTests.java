package io.coordination.spring.internal.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.AtomicOperation;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.RollbackContext;
import io.coordination.operation.RollbackContext.Reason;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;

@Tag("integration")
class RollbackMethodTests {

    @Test
    void rollbackReceivesArgumentsAndReason() {
        OperationContexts.with(Checkout.class).run(app -> {
            Checkout checkout = app.getBean(Checkout.class);
            assertThatThrownBy(() -> checkout.failWithArgumentRollback("a", 1)).hasMessage("failed a");
            assertThatThrownBy(() -> checkout.failWithContextRollback("b", 2)).hasMessage("failed b");
            assertThatThrownBy(() -> checkout.failWithCauseRollback("c", 3)).hasMessage("failed c");
            assertThatThrownBy(() -> checkout.withContextOnly("d", 4)).hasMessage("failed d");
            assertThatThrownBy(() -> checkout.failWithNoArgRollback("e", 5)).hasMessage("failed e");
            assertThat(checkout.events())
                    .containsExactly("a1", "b2 FAILED 1", "c3 failed c", "Checkout.withContextOnly", "nothing");
        });
    }

    @Test
    void successfulMethodIsNotRolledBack() {
        OperationContexts.with(Checkout.class).run(app -> {
            assertThat(app.getBean(Checkout.class).succeed("a")).isEqualTo("a");
            assertThat(app.getBean(Checkout.class).events()).isEmpty();
        });
    }

    @Test
    void failingRollbackIsRetriedAndDoesNotHideOriginalFailure() {
        OperationContexts.with(Checkout.class).run(app -> {
            Checkout checkout = app.getBean(Checkout.class);
            assertThatThrownBy(() -> checkout.failWithRetriedRollback("a")).hasMessage("failed a");
            assertThat(checkout.events()).containsExactly("attempt 1", "attempt 2");
            assertThatThrownBy(() -> checkout.failWithFailingRollback("b"))
                    .hasMessage("failed b")
                    .satisfies(failure -> assertThat(failure.getSuppressed())
                            .anySatisfy(suppressed -> assertThat(suppressed).hasMessageContaining("cannot undo b")));
        });
    }

    @Test
    void asynchronousRollbackIsAwaited() {
        OperationContexts.with(Checkout.class).run(app -> {
            Checkout checkout = app.getBean(Checkout.class);
            assertThatThrownBy(() -> checkout.failWithStageRollback("a")).hasMessage("failed a");
            assertThatThrownBy(() -> checkout.failWithMonoRollback("b")).hasMessage("failed b");
            assertThatThrownBy(() -> checkout.failWithFailedStageRollback("c"))
                    .satisfies(failure -> assertThat(failure.getSuppressed())
                            .anySatisfy(suppressed -> assertThat(suppressed).hasMessageContaining("stage of c")));
            assertThat(checkout.events()).containsExactly("stage of a", "mono of b");
        });
    }

    @Test
    void nestedOperationsAreRolledBackInReverseOrder() {
        OperationContexts.with(Checkout.class, Order.class).run(app -> {
            assertThatThrownBy(() -> app.getBean(Order.class).runPartsThenFail("1", "2"))
                    .hasMessage("order failed");
            assertThat(app.getBean(Checkout.class).events())
                    .containsExactly("order", "2 OUTER_FAILED 2", "1 OUTER_FAILED 1");
            assertThat(app.getBean(AtomicOperationExecutor.class).operations()).isEmpty();
        });
    }

    @Test
    void rollbackRunsInItsOwnTransaction() {
        OperationContexts.withDatabaseAnd(Account.class).run(app -> {
            app.getBean(JdbcTemplate.class).execute("create table entry (text varchar(80))");
            Account account = app.getBean(Account.class);
            assertThatThrownBy(() -> account.transfer("x")).hasMessage("failed x");
            assertThat(account.entries()).containsExactly("undone x in undo");
            assertThatThrownBy(() -> account.transferWithPrivateRollback("y")).hasMessage("failed y");
            assertThat(account.entries()).containsExactly("undone x in undo", "undone y in null");
            assertThatThrownBy(() -> account.transferWithInheritedRollback("z")).hasMessage("failed z");
            assertThat(account.entries()).last().isEqualTo("undone z in undoInSuperclass");
        });
    }

    @Test
    void jdkProxyAdvisesRollbackOnlyIfDeclaredOnInterface() {
        ApplicationContextRunner withJdkProxies = OperationContexts.withDatabaseAnd(Ledger.class)
                .withPropertyValues("spring.aop.proxy-target-class=false");
        withJdkProxies.run(app -> {
            LedgerService ledger = app.getBean(LedgerService.class);
            assertThat(AopUtils.isJdkDynamicProxy(ledger)).isTrue();
            assertThatThrownBy(ledger::writeWithInterfaceRollback).hasMessage("failed");
            assertThatThrownBy(ledger::writeWithClassRollback).hasMessage("failed");
            assertThat(ledger.events()).containsExactly("in a transaction: true", "in a transaction: false");
        });
    }

    @Test
    void finalRollbackMethodRunsOnTarget() {
        OperationContexts.with(Checkout.class).run(app -> {
            Checkout checkout = app.getBean(Checkout.class);
            assertThatThrownBy(() -> checkout.failWithFinalRollback("a")).hasMessage("failed a");
            assertThat(checkout.events()).containsExactly("final a");
        });
    }

    static class Checkout {

        private final List<String> events = new ArrayList<>();

        List<String> events() {
            return events;
        }

        @AtomicOperation(rollback = "undoArguments")
        void failWithArgumentRollback(String id, int amount) throws IOException {
            throw new IOException("failed " + id);
        }

        void undoArguments(String id, int amount) {
            events.add(id + amount);
        }

        @AtomicOperation(rollback = "undoContext")
        void failWithContextRollback(String id, int amount) throws IOException {
            throw new IOException("failed " + id);
        }

        void undoContext(String id, int amount, RollbackContext context) {
            events.add(id + amount + " " + context.reason() + " " + context.attempt());
        }

        @AtomicOperation(rollback = "undoCause")
        void failWithCauseRollback(String id, int amount) throws IOException {
            throw new IOException("failed " + id);
        }

        void undoCause(String id, Number amount, Throwable cause) {
            events.add(id + amount + " " + cause.getMessage());
        }

        @AtomicOperation(rollback = "undoContextOnly")
        void withContextOnly(String id, int amount) throws IOException {
            throw new IOException("failed " + id);
        }

        private void undoContextOnly(RollbackContext context) {
            events.add(context.name());
        }

        @AtomicOperation(rollback = "undoNothing")
        void failWithNoArgRollback(String id, int amount) throws IOException {
            throw new IOException("failed " + id);
        }

        private String undoNothing() {
            events.add("nothing");
            return "ignored";
        }

        @AtomicOperation(rollback = "undoNothing")
        String succeed(String id) {
            return id;
        }

        @AtomicOperation(rollback = "undoSecondTime")
        void failWithRetriedRollback(String id) throws IOException {
            throw new IOException("failed " + id);
        }

        void undoSecondTime(RollbackContext context) {
            events.add("attempt " + context.attempt());
            if (context.attempt() < 2) {
                throw new IllegalStateException("not yet");
            }
        }

        @AtomicOperation(rollback = "cannotUndo", rollbackAttempts = 1)
        void failWithFailingRollback(String id) throws IOException {
            throw new IOException("failed " + id);
        }

        void cannotUndo(String id) throws IOException {
            throw new IOException("cannot undo " + id);
        }

        @AtomicOperation(rollback = "undoByStage")
        void failWithStageRollback(String id) throws IOException {
            throw new IOException("failed " + id);
        }

        CompletionStage<Void> undoByStage(String id) {
            return CompletableFuture.runAsync(() -> events.add("stage of " + id));
        }

        @AtomicOperation(rollback = "undoByMono")
        void failWithMonoRollback(String id) throws IOException {
            throw new IOException("failed " + id);
        }

        Mono<Void> undoByMono(String id) {
            return Mono.fromRunnable(() -> events.add("mono of " + id));
        }

        @AtomicOperation(rollback = "undoByFailedStage", rollbackAttempts = 1)
        void failWithFailedStageRollback(String id) throws IOException {
            throw new IOException("failed " + id);
        }

        CompletionStage<Void> undoByFailedStage(String id) {
            return CompletableFuture.failedFuture(new IOException("stage of " + id));
        }

        @AtomicOperation(rollback = "undoFinal")
        void failWithFinalRollback(String id) throws IOException {
            throw new IOException("failed " + id);
        }

        final void undoFinal(String id) {
            events.add("final " + id);
        }

        @AtomicOperation(id = "#id", rollback = "undoPart")
        String runPart(String id) {
            return id;
        }

        void undoPart(String id, RollbackContext context) {
            events.add(id + " " + context.reason() + " " + context.result());
        }
    }

    static class Order {

        private final Checkout checkout;

        Order(Checkout checkout) {
            this.checkout = checkout;
        }

        @AtomicOperation(rollback = "undo")
        void runPartsThenFail(String first, String second) {
            checkout.runPart(first);
            checkout.runPart(second);
            throw new IllegalStateException("order failed");
        }

        void undo() {
            checkout.events().add("order");
        }
    }

    static class BaseAccount {

        final JdbcTemplate jdbc;

        BaseAccount(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @Transactional
        protected void undoInSuperclass(String id) {
            record("undone " + id);
        }

        /** Records the text together with the name of the method whose transaction is active. */
        void record(String text) {
            String transaction = TransactionSynchronizationManager.getCurrentTransactionName();
            String method = transaction == null ? null : transaction.substring(transaction.lastIndexOf('.') + 1);
            jdbc.update("insert into entry values (?)", text + " in " + method);
        }
    }

    static class Account extends BaseAccount {

        Account(JdbcTemplate jdbc) {
            super(jdbc);
        }

        @AtomicOperation(rollback = "undo")
        @Transactional
        public void transfer(String id) {
            record("done " + id);
            throw new IllegalStateException("failed " + id);
        }

        @Transactional
        void undo(String id, RollbackContext context) {
            assertThat(context.reason()).isEqualTo(Reason.FAILED);
            record("undone " + id);
        }

        @AtomicOperation(rollback = "undoPrivately")
        @Transactional
        public void transferWithPrivateRollback(String id) {
            record("done " + id);
            throw new IllegalStateException("failed " + id);
        }

        private void undoPrivately(String id) {
            record("undone " + id);
        }

        @AtomicOperation(rollback = "undoInSuperclass")
        @Transactional
        public void transferWithInheritedRollback(String id) {
            record("done " + id);
            throw new IllegalStateException("failed " + id);
        }

        List<String> entries() {
            return jdbc.queryForList("select text from entry order by text", String.class);
        }
    }

    // Public, as required for a JDK proxy
    public interface LedgerService {

        void writeWithInterfaceRollback();

        void writeWithClassRollback();

        void undoByInterface();

        List<String> events();
    }

    static class Ledger implements LedgerService {

        private final List<String> events = new ArrayList<>();

        @Override
        @AtomicOperation(rollback = "undoByInterface")
        public void writeWithInterfaceRollback() {
            throw new IllegalStateException("failed");
        }

        @Override
        @AtomicOperation(rollback = "undoByClass")
        public void writeWithClassRollback() {
            throw new IllegalStateException("failed");
        }

        @Override
        @Transactional
        public void undoByInterface() {
            record();
        }

        @Transactional
        public void undoByClass() {
            record();
        }

        @Override
        public List<String> events() {
            return events;
        }

        private void record() {
            events.add("in a transaction: " + TransactionSynchronizationManager.isActualTransactionActive());
        }
    }
}
