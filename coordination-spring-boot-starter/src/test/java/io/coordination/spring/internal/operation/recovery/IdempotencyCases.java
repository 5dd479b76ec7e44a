package io.coordination.spring.internal.operation.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.journal.DurableOperationException;
import io.coordination.journal.DurableOperationException.Reason;
import io.coordination.operation.OperationRejectedException;
import io.coordination.spring.internal.operation.recovery.Shop.Order;
import io.coordination.spring.internal.operation.recovery.Shop.Receipt;
import java.util.List;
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
}
