package io.coordination.spring.internal.operation.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.spring.internal.operation.recovery.Script.RollbackCall;
import io.coordination.spring.internal.operation.recovery.Shop.Order;
import io.coordination.spring.internal.operation.recovery.Shop.Receipt;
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

    @Test
    void stepResultsOutliveEnclosingTransaction() {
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
    void crashAfterVerdictRollsBackNoStep() {
        scriptThreeSteps();
        pauseAt("owner has committed", Executors.callable(() -> owner.shop.sagaInTransaction(order)));

        assertThat(awaitRecovery()).isEmpty();
        assertThat(survivor.shop.charge(order).node()).isEqualTo("owner");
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
}
