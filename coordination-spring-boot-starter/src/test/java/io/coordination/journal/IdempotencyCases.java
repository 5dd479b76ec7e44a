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

    private final Order otherSeats = new Order(order.id(), List.of("other"));

    @OnEachDatabase
    void secondCallOnAnyInstanceGetsStoredResult(Database database) {
        use(database);
        Order special = new Order(order.id(), List.of("Ä 😀 '\" \\u0041 \0"));
        Receipt receipt = owner.shop.charge(special);

        assertThat(owner.shop.charge(special)).isEqualTo(receipt);
        assertThat(survivor.shop.charge(special)).isEqualTo(receipt);
        assertThat(finalRollbacks()).isEmpty();
        assertThat(survivor.transaction().<Receipt>execute(status -> survivor.shop.charge(special)))
                .isEqualTo(receipt);
        assertThat(tickets(order)).isOne();
    }

    @OnEachDatabase
    void similarIdsAreDistinct(Database database) {
        use(database);
        List<String> ids = List.of("a", "A", "a ", "ä", "\\u00e4", "😀", "😁");

        ids.forEach(id -> assertThat(
                        owner.shop.pay(new Order(id, List.of())).order().id())
                .isEqualTo(id));

        assertThat(script.count("owner charges")).isEqualTo(ids.size());
    }

    @OnEachDatabase
    void concurrentCallIsRejected(Database database) {
        use(database);
        BlockedCall<Receipt> first =
                holdAt("owner completes", () -> owner.transaction().execute(status -> owner.shop.charge(order)));

        for (Instance instance : List.of(owner, survivor)) {
            assertThatThrownBy(() -> instance.shop.charge(order))
                    .isInstanceOfSatisfying(
                            OperationRejectedException.class,
                            refusal -> assertThat(refusal.reason())
                                    .isEqualTo(OperationRejectedException.Reason.DUPLICATE));
        }

        first.finish();
        assertThat(finalRollbacks()).isEmpty();
        assertThat(tickets(order)).isOne();
    }

    @Test
    void concurrentCallJoins() {
        BlockedCall<Receipt> first = holdAt("owner charges", () -> owner.shop.chargeOrJoin(order));
        CompletableFuture<Receipt> second = joinOnSurvivor();

        assertThat(first.finish()).isEqualTo(resultOf(second));
        assertThat(tickets(order)).isOne();
    }

    @Test
    void joinedCallRunsAfterCrashedCallIsRolledBack() {
        survivor.stopScans();
        holdAt("owner charges", () -> owner.shop.chargeOrJoin(order));
        CompletableFuture<Receipt> second = joinOnSurvivor();

        owner.pause();

        assertThat(resultOf(second).node()).isEqualTo("survivor");
        assertThat(script.reached()).containsSubsequence("survivor refunds", "survivor charges");
    }

    private CompletableFuture<Receipt> joinOnSurvivor() {
        CompletableFuture<Receipt> call = async(() -> survivor.shop.chargeOrJoin(order));
        Cluster.await(() -> script.count("survivor after steps") >= 2);
        assertThat(call).isNotDone();
        return call;
    }

    @Test
    void differentArgumentsAreRefusedForSameId() {
        BlockedCall<Receipt> first = holdAt("owner charges", () -> owner.shop.chargeOrJoin(order));
        assertFails(Reason.OTHER_ARGUMENTS, () -> survivor.shop.chargeOrJoin(otherSeats));
        assertThatThrownBy(() -> owner.shop.chargeOrJoin(otherSeats))
                .isInstanceOfAny(DurableOperationException.class, OperationRejectedException.class);

        first.finish();

        assertFails(Reason.OTHER_ARGUMENTS, () -> owner.shop.chargeOrJoin(otherSeats));
        assertFails(Reason.OTHER_ARGUMENTS, () -> survivor.shop.chargeOrJoin(otherSeats));
        assertThat(finalRollbacks()).isEmpty();
        assertThat(tickets(order)).isOne();
    }

    @Test
    void idIsReusableImmediatelyAfterFailure() {
        script.once("owner charges", Script::fail);
        assertThatThrownBy(() -> owner.shop.charge(order)).hasMessage("Failed on purpose");

        Receipt receipt = survivor.shop.charge(otherSeats);

        assertThat(receipt.order()).isEqualTo(otherSeats);
        assertThat(finalRollbacks())
                .singleElement()
                .satisfies(undo -> assertThat(undo.context().attemptId()).isNotEqualTo(receipt.attemptId()));
    }

    @OnEachDatabase
    void resultIsRetainedWithoutArgumentsUntilExpiry(Database database) {
        use(database);
        Receipt receipt = owner.shop.charge(order);
        cluster.awaitAllClosed();
        survivor.bean(Journal.class).cleanUp();
        assertThat(survivor.shop.charge(order)).isEqualTo(receipt);
        assertThat(cluster.jdbc.queryForList("select arguments from coordination_operation", String.class))
                .containsExactly("");

        cluster.endRetention();
        cluster.pollUntil(() -> cluster.count("coordination_operation") == 0);

        assertThat(cluster.count("coordination_operation_end")).isZero();
        assertThat(survivor.shop.charge(order).node()).isEqualTo("survivor");
    }
}
