package io.coordination.spring.internal.operation.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.journal.DurableOperation;
import io.coordination.journal.DurableOperationBuilder;
import io.coordination.journal.DurableOperationException.Reason;
import io.coordination.journal.Journal;
import io.coordination.journal.StuckOperation;
import io.coordination.spring.internal.operation.recovery.Script.RollbackCall;
import io.coordination.spring.internal.operation.recovery.Shop.Order;
import io.coordination.spring.internal.operation.recovery.Shop.Receipt;
import org.junit.jupiter.api.Test;

/**
 * Test cases for instances that run different application versions. Each test registers its own operation
 * programmatically, with a different definition on each instance.
 */
abstract class DeploymentCases extends Scenario {

    private final String name = "old-" + order.id();

    /** The order type of another application version. */
    record NumberedOrder(long id) {}

    private <A> DurableOperationBuilder<A, Receipt> define(
            ShopInstance instance, String operationName, Class<A> argumentType) {
        return instance.durableOperations
                .define(operationName, argumentType, Receipt.class)
                .rollback((argument, context) -> script.rollbacks.add(
                        new RollbackCall(instance.node, operationName, (Order) argument, context)));
    }

    private Receipt call(ShopInstance instance, DurableOperation<Order, Receipt> operation)
            throws InterruptedException {
        return instance.operations.execute(operation
                .of(order, context -> {
                    script.reach(instance.node + " charges");
                    return new Receipt(order, instance.node, "");
                })
                .withId(order.id()));
    }

    private void crashInOldVersion() {
        DurableOperation<Order, Receipt> oldOperation =
                define(owner, name, Order.class).register();
        pauseAt("owner charges", () -> call(owner, oldOperation));
    }

    @Test
    void unknownOperationIsKeptUntilItsNameIsRegistered() {
        crashInOldVersion();

        assertThat(awaitStuck(StuckOperation::isUnknown).problem()).contains(name, "formerNames");
        cluster.pollUntil(() -> survivor.durableOperations.status().unknown() == 1);
        cluster.expireRetention();
        survivor.bean(Journal.class).cleanUp();
        assertThat(cluster.countOpenRows()).isOne();
        define(survivor, "new-" + order.id(), Order.class).formerNames(name).register();

        assertThat(awaitRecovery())
                .extracting(RollbackCall::step, RollbackCall::order)
                .containsExactly(tuple("new-" + order.id(), order));
    }

    @Test
    void unreadableArgumentsAreLeftForAnotherInstance() {
        ShopInstance third = cluster.thirdInstance();
        define(survivor, name, NumberedOrder.class).register();
        define(third, name, Order.class).register();
        crashInOldVersion();
        assertThat(awaitStuck(StuckOperation::isUnknown).problem())
                .contains("are incompatible")
                .doesNotContain("seat-");

        third.startScans();

        assertThat(awaitRecovery())
                .extracting(RollbackCall::node, RollbackCall::order)
                .containsExactly(tuple("third", order));
    }

    @Test
    void renamedOperationGetsResultStoredUnderFormerName() throws InterruptedException {
        Receipt receipt = call(owner, define(owner, name, Order.class).register());

        assertThat(call(
                        survivor,
                        define(survivor, "new-" + order.id(), Order.class)
                                .formerNames(name)
                                .register()))
                .isEqualTo(receipt);
    }

    @Test
    void callFailsIfStoredResultHasIncompatibleType() throws InterruptedException {
        call(owner, define(owner, name, Order.class).register());
        DurableOperation<Order, Long> changedOperation =
                survivor.durableOperations.define(name, Order.class, Long.class).register();

        assertFails(
                Reason.UNREADABLE_RESULT,
                () -> survivor.operations.execute(changedOperation
                        .of(order, context -> {
                            script.reach("survivor charges");
                            return 1L;
                        })
                        .withId(order.id())));

        assertThat(script.count("survivor charges")).isZero();
        assertThat(awaitFinalRollbacks()).isEmpty();
    }
}
