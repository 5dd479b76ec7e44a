package io.coordination.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.journal.DurableOperationException.Reason;
import io.coordination.journal.Shop.Order;
import io.coordination.journal.Shop.Receipt;
import io.coordination.operation.OperationRejectedException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Test cases for several calls with the same operation id. */
abstract class IdempotencyCases extends Scenario {

    private final Order orderWithOtherSeats = new Order(order.id(), List.of("other"));

    @OnEachDatabase
    void secondCallOnAnyInstanceGetsStoredResult(Database database) {
        useDatabase(database);
        Order special = new Order(order.id(), List.of("Ä 😀 '\" \\u0041 \0"));
        Receipt receipt = owner.shop.charge(special);

        assertThat(owner.shop.charge(special)).isEqualTo(receipt);
        assertThat(survivor.shop.charge(special)).isEqualTo(receipt);
        assertThat(awaitFinalRollbacks()).isEmpty();
        assertThat(survivor.newTransactionTemplate().<Receipt>execute(status -> survivor.shop.charge(special)))
                .isEqualTo(receipt);
        assertThat(countTickets(order)).isOne();
    }

    @OnEachDatabase
    void similarIdsAreDistinct(Database database) {
        useDatabase(database);
        List<String> ids = List.of("a", "A", "a ", "ä", "\\u00e4", "😀", "😁");

        ids.forEach(id -> assertThat(
                        owner.shop.pay(new Order(id, List.of())).order().id())
                .isEqualTo(id));

        assertThat(script.count("owner charges")).isEqualTo(ids.size());
    }

    @OnEachDatabase
    void concurrentCallIsRejected(Database database) {
        useDatabase(database);
        BlockedCall<Receipt> first = blockAt(
                "owner completes", () -> owner.newTransactionTemplate().execute(status -> owner.shop.charge(order)));

        for (ShopInstance instance : List.of(owner, survivor)) {
            assertThatThrownBy(() -> instance.shop.charge(order))
                    .isInstanceOfSatisfying(
                            OperationRejectedException.class,
                            rejection -> assertThat(rejection.reason())
                                    .isEqualTo(OperationRejectedException.Reason.DUPLICATE));
        }

        first.finish();
        assertThat(awaitFinalRollbacks()).isEmpty();
        assertThat(countTickets(order)).isOne();
    }

    @Test
    void concurrentCallJoinsRunningCall() {
        BlockedCall<Receipt> first = blockAt("owner charges", () -> owner.shop.chargeOrJoin(order));
        CompletableFuture<Receipt> second = joinOnSurvivor();

        assertThat(first.finish()).isEqualTo(awaitResult(second));
        assertThat(countTickets(order)).isOne();
    }

    @Test
    void joinedCallRunsAfterCrashedCallIsRolledBack() {
        survivor.stopScans();
        blockAt("owner charges", () -> owner.shop.chargeOrJoin(order));
        CompletableFuture<Receipt> second = joinOnSurvivor();

        owner.pause();

        assertThat(awaitResult(second).node()).isEqualTo("survivor");
        assertThat(script.reached()).containsSubsequence("survivor refunds", "survivor charges");
    }

    private CompletableFuture<Receipt> joinOnSurvivor() {
        CompletableFuture<Receipt> call = runAsync(() -> survivor.shop.chargeOrJoin(order));
        Cluster.await(() -> script.count("survivor after steps") >= 2);
        assertThat(call).isNotDone();
        return call;
    }

    @Test
    void differentArgumentsAreRejectedForSameId() {
        BlockedCall<Receipt> first = blockAt("owner charges", () -> owner.shop.chargeOrJoin(order));
        assertFails(Reason.OTHER_ARGUMENTS, () -> survivor.shop.chargeOrJoin(orderWithOtherSeats));
        assertThatThrownBy(() -> owner.shop.chargeOrJoin(orderWithOtherSeats))
                .isInstanceOfAny(DurableOperationException.class, OperationRejectedException.class);

        first.finish();

        assertFails(Reason.OTHER_ARGUMENTS, () -> owner.shop.chargeOrJoin(orderWithOtherSeats));
        assertFails(Reason.OTHER_ARGUMENTS, () -> survivor.shop.chargeOrJoin(orderWithOtherSeats));
        assertThat(awaitFinalRollbacks()).isEmpty();
        assertThat(countTickets(order)).isOne();
    }

    @Test
    void idIsReusableImmediatelyAfterFailure() {
        script.runOnce("owner charges", Script::fail);
        assertThatThrownBy(() -> owner.shop.charge(order)).hasMessage("Failed on purpose");

        Receipt receipt = survivor.shop.charge(orderWithOtherSeats);

        assertThat(receipt.order()).isEqualTo(orderWithOtherSeats);
        assertThat(awaitFinalRollbacks())
                .singleElement()
                .satisfies(
                        rollback -> assertThat(rollback.context().attemptId()).isNotEqualTo(receipt.attemptId()));
    }

    @OnEachDatabase
    void resultIsRetainedWithoutArgumentsUntilExpiry(Database database) {
        useDatabase(database);
        Receipt receipt = owner.shop.charge(order);
        cluster.awaitAllOperationsClosed();
        survivor.bean(Journal.class).cleanUp();
        assertThat(survivor.shop.charge(order)).isEqualTo(receipt);
        assertThat(cluster.jdbc.queryForList("select arguments from coordination_operation", String.class))
                .containsExactly("");

        cluster.expireRetention();
        cluster.pollUntil(() -> cluster.count("coordination_operation") == 0);

        assertThat(cluster.count("coordination_operation_end")).isZero();
        assertThat(survivor.shop.charge(order).node()).isEqualTo("survivor");
    }
}
