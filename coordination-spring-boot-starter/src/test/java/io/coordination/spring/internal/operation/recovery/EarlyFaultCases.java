package io.coordination.spring.internal.operation.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.journal.DurableOperationException.Reason;
import io.coordination.lock.Resource;
import io.coordination.operation.BodyOutcome;
import io.coordination.spring.internal.operation.recovery.Script.Gate;
import io.coordination.spring.internal.operation.recovery.Script.RollbackCall;
import io.coordination.spring.internal.operation.recovery.Shop.Order;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Test cases for faults that occur before the body of an operation has returned. */
abstract class EarlyFaultCases extends Scenario {

    @OnEachDatabase
    void crashInBodyIsRolledBackWithoutResult(Database database) {
        useDatabase(database);
        pauseAt("owner charges", () -> owner.shop.charge(order));

        assertThat(awaitRecovery()).singleElement().satisfies(rollback -> {
            assertThat(rollback.node()).isEqualTo("survivor");
            assertThat(rollback.order()).isEqualTo(order);
            assertThat(rollback.context().id()).isEqualTo("charge:" + order.id());
            assertThat(rollback.context().body()).isEqualTo(BodyOutcome.UNKNOWN);
            assertThat(rollback.context().result()).isNull();
        });
        assertThat(countTickets(order)).isZero();
    }

    @Test
    void rollbackAfterCrashGetsOriginalArguments() {
        Order mutableOrder = new Order(order.id(), new ArrayList<>(order.seats()));
        script.runOnce("owner charges", mutableOrder.seats()::clear);

        pauseAt("owner before end", () -> owner.shop.pay(mutableOrder));

        assertThat(awaitRecovery()).extracting(RollbackCall::order).containsExactly(order);
    }

    @Test
    void oversizedArgumentsAreRejectedBeforeBodyRuns() {
        Order large = new Order(order.id(), List.of("x".repeat(70_000)));

        assertFails(Reason.NOT_STORABLE, () -> owner.shop.charge(large));

        assertThat(script.count("owner charges")).isZero();
        assertThat(cluster.count("coordination_operation")).isZero();
    }

    @Test
    void operationsWorkWhileCallersHoldAllConnections() {
        Gate inTransaction = script.holdAll("caller has a connection");
        script.runOnce("owner charges", Script::fail);
        List<Order> orders = Stream.generate(Scenario::newOrder)
                .limit(ShopInstance.POOL_SIZE)
                .toList();
        Gate beforeCommit = script.holdAll("owner completes");
        orders.forEach(nextOrder ->
                runAsync(() -> owner.newTransactionTemplate().execute(status -> {
                    script.reach("caller has a connection");
                    return owner.shop.charge(nextOrder);
                })));
        Cluster.await(() -> script.count("caller has a connection") == orders.size());

        inTransaction.open();
        Cluster.await(() -> script.count("owner completes") == orders.size());
        beforeCommit.open();

        cluster.awaitAllOperationsClosed();
        assertThat(script.rollbacks).hasSize(1);
        assertThat(orders)
                .allMatch(nextOrder ->
                        countTickets(nextOrder) + rollbacks(nextOrder).size() == 1);
    }

    @OnEachDatabase
    void onlyOneInstanceRunsBodyForSameId(Database database) {
        useDatabase(database);
        List<Order> orders = Stream.generate(Scenario::newOrder).limit(20).toList();
        List<Gate> gates = List.of(script.holdAll("owner before begin"), script.holdAll("survivor before begin"));
        var ownerCalls = orders.stream()
                .map(nextOrder -> runAsync(() -> owner.shop.chargeOrJoin(nextOrder)))
                .toList();
        var survivorCalls = orders.stream()
                .map(nextOrder -> runAsync(() -> survivor.shop.chargeOrJoin(nextOrder)))
                .toList();
        Cluster.await(
                () -> script.count("owner before begin") + script.count("survivor before begin") == 2 * orders.size());

        gates.forEach(Gate::open);

        assertThat(ownerCalls.stream().map(Scenario::awaitResult).toList())
                .isEqualTo(survivorCalls.stream().map(Scenario::awaitResult).toList());
        assertThat(script.count("owner charges") + script.count("survivor charges"))
                .isEqualTo(orders.size());
        cluster.awaitAllOperationsClosed();
        assertThat(script.rollbacks).isEmpty();
    }

    @Test
    void specialCharactersReachRollbackUnchanged() {
        String special = "Ä 😀 '\" \\u0041 \\ %_ ? $1 ";
        Order orderWithLock = new Order(special + "\n", List.of(special));
        Order orderWithId = new Order(special, List.of(special + "\0\t\n", ""));
        blockAt("owner charges", () -> owner.shop.chargeUnderLock(orderWithLock));
        pauseAt("owner charges", () -> owner.shop.charge(orderWithId));

        awaitRecovery();

        assertThat(rollbacks(orderWithId))
                .extracting(RollbackCall::order, rollback -> rollback.context().id())
                .containsExactly(tuple(orderWithId, "charge:" + special));
        assertThat(rollbacks(orderWithLock))
                .extracting(
                        RollbackCall::order,
                        rollback -> rollback.context().lease().resource())
                .containsExactly(tuple(orderWithLock, Resource.of("seat", special)));
    }
}
