package io.coordination.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.journal.Script.RollbackCall;
import io.coordination.journal.Shop.Order;
import io.coordination.journal.Shop.Receipt;
import java.util.List;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Cases in which durable operations are nested in other operations. A verdict is the journal record that marks an
 * operation as succeeded or aborted.
 */
abstract class SagaCases extends Scenario {

    private final Order parcel = new Order(order.id(), List.of("parcel"));

    private void scriptThreeSteps() {
        script.runOnce("owner runs steps", () -> {
            owner.shop.reserve(order);
            owner.shop.charge(order);
            owner.shop.ship(parcel);
        });
    }

    @OnEachDatabase
    void stepsAreRolledBackInReverseOrder(Database database) {
        useDatabase(database);
        scriptThreeSteps();
        pauseAt("owner ships", Executors.callable(() -> owner.shop.saga(order)));

        assertRolledBackInReverse("saga");
        assertThat(countTickets(order)).isOne();
    }

    @OnEachDatabase
    void stepResultsOutliveEnclosingTransaction(Database database) {
        useDatabase(database);
        scriptThreeSteps();
        pauseAt("owner ships", Executors.callable(() -> owner.shop.sagaInTransaction(order)));

        assertRolledBackInReverse("saga-in-transaction");
        assertThat(countTickets(order)).isZero();
    }

    private void assertRolledBackInReverse(String root) {
        List<RollbackCall> rollbacks = awaitRecovery();
        assertThat(rollbacks).hasSize(4);
        Receipt receipt = new Receipt(order, "owner", rollbacks.get(1).context().attemptId());
        assertThat(rollbacks)
                .extracting(
                        RollbackCall::step,
                        RollbackCall::order,
                        rollback -> rollback.context().result())
                .containsExactly(
                        tuple("ship", parcel, null),
                        tuple("charge", order, receipt),
                        tuple("reserve", order, "reserved"),
                        tuple(root, order, null));
    }

    @Test
    void outerOperationNeedNotBeDurable() {
        scriptThreeSteps();
        pauseAt("owner ships", Executors.callable(owner.shop::plainSaga));

        assertThat(awaitRecovery()).extracting(RollbackCall::step).containsExactly("ship", "charge", "reserve");
    }

    @Test
    void failureWithoutCrashRollsBackEachStepOnce() {
        scriptThreeSteps();
        script.runOnce("owner ships", Script::fail);

        assertThatThrownBy(() -> owner.shop.saga(order)).hasMessage("Failed on purpose");

        assertThat(awaitFinalRollbacks())
                .extracting(RollbackCall::step)
                .containsExactlyInAnyOrder("ship", "charge", "reserve", "saga");
        assertThat(survivor.shop.charge(order).node()).isEqualTo("survivor");
    }

    @Test
    void survivorFinishesRollbackAfterCrash() {
        scriptThreeSteps();
        script.runOnce("owner ships", Script::fail);
        script.runOnce("owner after write", () -> script.reach("owner has undone a step"));

        pauseAt("owner has undone a step", Executors.callable(() -> owner.shop.saga(order)));

        assertThat(awaitRecovery())
                .extracting(RollbackCall::node, RollbackCall::step)
                .containsExactly(
                        tuple("owner", "ship"),
                        tuple("survivor", "charge"),
                        tuple("survivor", "reserve"),
                        tuple("survivor", "saga"));
    }

    @Test
    void crashAfterVerdictRollsBackNoStep() {
        scriptThreeSteps();
        pauseAt("owner has committed", Executors.callable(() -> owner.shop.sagaInTransaction(order)));

        assertThat(awaitRecovery()).isEmpty();
        assertThat(survivor.shop.charge(order).node()).isEqualTo("owner");
    }

    @Test
    void onlyFailedStepOfSuccessfulSagaIsRolledBack() {
        script.runOnce("owner charges", Script::fail);
        script.runOnce("owner refunds", Script::fail);
        script.runOnce("owner runs steps", () -> {
            owner.shop.reserve(order);
            assertThatThrownBy(() -> owner.shop.charge(order)).hasMessage("Failed on purpose");
            owner.shop.ship(order);
        });

        owner.shop.saga(order);

        assertThat(awaitStuck(stuck -> true).steps()).containsExactly("charge");
        cluster.expireBackoffs();
        assertThat(awaitFinalRollbacks()).extracting(RollbackCall::step).containsExactly("charge", "charge");
        assertThat(survivor.shop.charge(order).node()).isEqualTo("survivor");
    }

    @OnEachDatabase
    void stepDiscardedWithSavepointIsRolledBackAfterCrash(Database database) {
        useDatabase(database);
        TransactionTemplate savepoint = owner.newTransactionTemplate();
        savepoint.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
        script.runOnce("owner runs steps", () -> {
            owner.shop.charge(order);
            savepoint.executeWithoutResult(status -> {
                owner.shop.ship(order);
                status.setRollbackOnly();
            });
        });

        pauseAt("owner has committed", Executors.callable(() -> owner.shop.sagaInTransaction(order)));

        assertThat(awaitRecovery()).extracting(RollbackCall::step).containsExactly("ship");
        assertThat(countTickets(order)).isOne();
    }

    @Test
    void crashDuringRetryRollsBackOnlyThatAttemptsSteps() {
        script.runOnce("owner runs steps", () -> {
            owner.shop.charge(order);
            scriptThreeSteps();
            Script.fail();
        });

        pauseAt("owner ships", Executors.callable(() -> owner.shop.sagaWithRetry(order)));

        assertThat(awaitRecovery())
                .extracting(RollbackCall::node, RollbackCall::step)
                .containsExactly(
                        tuple("owner", "charge"),
                        tuple("survivor", "ship"),
                        tuple("survivor", "charge"),
                        tuple("survivor", "reserve"),
                        tuple("survivor", "retried-saga"));
    }

    @Test
    void stepWithStoredResultIsNotRolledBackWithSaga() {
        Receipt receipt = survivor.shop.charge(order);
        scriptThreeSteps();

        pauseAt("owner ships", Executors.callable(() -> owner.shop.saga(order)));

        assertThat(awaitRecovery()).extracting(RollbackCall::step).containsExactly("ship", "reserve", "saga");
        assertThat(survivor.shop.charge(order)).isEqualTo(receipt);
    }
}
