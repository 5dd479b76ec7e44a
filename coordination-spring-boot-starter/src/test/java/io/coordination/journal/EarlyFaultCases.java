package io.coordination.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.journal.DurableOperationException.Reason;
import io.coordination.journal.Script.Gate;
import io.coordination.journal.Script.RollbackCall;
import io.coordination.journal.Shop.Order;
import io.coordination.lock.Resource;
import io.coordination.operation.BodyOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Test cases for faults that occur before the body of an operation has returned. */
abstract class EarlyFaultCases extends Scenario {

    @ParameterizedTest
    @ValueSource(strings = {"owner before begin", "owner after begin"})
    void bodyDoesNotRunWithoutConfirmedIntent(String point) {
        script.once(point, Script::fail);

        assertFails(Reason.JOURNAL_UNAVAILABLE, () -> owner.shop.charge(order));

        owner.pollNow();
        cluster.awaitAllClosed();
        assertThat(script.count("owner charges")).isZero();
        assertThat(survivor.shop.charge(order).node()).isEqualTo("survivor");
    }

    @Test
    void crashBeforeBodyIsRolledBack() {
        pauseAt("owner after begin", () -> owner.shop.charge(order));

        assertThat(awaitRecovery())
                .extracting(RollbackCall::node, RollbackCall::order)
                .containsExactly(tuple("survivor", order));
        assertThat(script.count("owner charges")).isZero();
    }

    @OnEachDatabase
    void crashInBodyIsRolledBackWithoutResult(Database database) {
        use(database);
        pauseAt("owner charges", () -> owner.shop.charge(order));

        assertThat(awaitRecovery()).singleElement().satisfies(undo -> {
            assertThat(undo.node()).isEqualTo("survivor");
            assertThat(undo.order()).isEqualTo(order);
            assertThat(undo.context().id()).isEqualTo("charge:" + order.id());
            assertThat(undo.context().body()).isEqualTo(BodyOutcome.FAILED);
            assertThat(undo.context().result()).isNull();
        });
        assertThat(tickets(order)).isZero();
    }

    @Test
    void rollbackAfterCrashGetsOriginalArguments() {
        Order mutableOrder = new Order(order.id(), new ArrayList<>(order.seats()));
        script.once("owner charges", mutableOrder.seats()::clear);

        pauseAt("owner before end", () -> owner.shop.pay(mutableOrder));

        assertThat(awaitRecovery()).extracting(RollbackCall::order).containsExactly(order);
    }

    @Test
    void oversizedArgumentsAreRefusedBeforeBody() {
        Order large = new Order(order.id(), List.of("x".repeat(70_000)));

        assertFails(Reason.NOT_STORABLE, () -> owner.shop.charge(large));

        assertThat(script.count("owner charges")).isZero();
        assertThat(cluster.count("coordination_operation")).isZero();
    }

    @Test
    void operationsWorkWhileCallersHoldAllConnections() {
        Gate inTransaction = script.holdAll("caller has a connection");
        script.once("owner charges", Script::fail);
        List<Order> orders =
                Stream.generate(Scenario::newOrder).limit(Instance.POOL_SIZE).toList();
        Gate beforeCommit = script.holdAll("owner completes");
        orders.forEach(nextOrder -> async(() -> owner.transaction().execute(status -> {
            script.reach("caller has a connection");
            return owner.shop.charge(nextOrder);
        })));
        Cluster.await(() -> script.count("caller has a connection") == orders.size());

        inTransaction.open();
        Cluster.await(() -> script.count("owner completes") == orders.size());
        beforeCommit.open();

        cluster.awaitAllClosed();
        assertThat(script.rollbacks).hasSize(1);
        assertThat(orders)
                .allMatch(nextOrder -> tickets(nextOrder) + rollbacks(nextOrder).size() == 1);
    }

    @OnEachDatabase
    void onlyOneInstanceRunsBodyForSameId(Database database) {
        use(database);
        List<Order> orders = Stream.generate(Scenario::newOrder).limit(20).toList();
        List<Gate> gates = List.of(script.holdAll("owner before begin"), script.holdAll("survivor before begin"));
        var ownerCalls = orders.stream()
                .map(nextOrder -> async(() -> owner.shop.chargeOrJoin(nextOrder)))
                .toList();
        var survivorCalls = orders.stream()
                .map(nextOrder -> async(() -> survivor.shop.chargeOrJoin(nextOrder)))
                .toList();
        Cluster.await(
                () -> script.count("owner before begin") + script.count("survivor before begin") == 2 * orders.size());

        gates.forEach(Gate::open);

        assertThat(ownerCalls.stream().map(Scenario::resultOf).toList())
                .isEqualTo(survivorCalls.stream().map(Scenario::resultOf).toList());
        assertThat(script.count("owner charges") + script.count("survivor charges"))
                .isEqualTo(orders.size());
        cluster.awaitAllClosed();
        assertThat(script.rollbacks).isEmpty();
    }

    @OnEachDatabase
    void specialCharactersReachRollbackUnchanged(Database database) {
        use(database);
        String special = "Ä 😀 '\" \\u0041 \\ %_ ? $1 ";
        Order locked = new Order(special + "\n", List.of(special));
        Order identified = new Order(special, List.of(special + "\0\t\n", ""));
        holdAt("owner charges", () -> owner.shop.chargeUnderLock(locked));
        pauseAt("owner charges", () -> owner.shop.charge(identified));

        awaitRecovery();

        assertThat(rollbacks(identified))
                .extracting(RollbackCall::order, undo -> undo.context().id())
                .containsExactly(tuple(identified, "charge:" + special));
        assertThat(rollbacks(locked))
                .extracting(RollbackCall::order, undo -> undo.context().lease().resource())
                .containsExactly(tuple(locked, Resource.of("seat", special)));
    }
}
